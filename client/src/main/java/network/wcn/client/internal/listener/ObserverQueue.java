package network.wcn.client.internal.listener;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import network.wcn.client.AttemptObserver;
import network.wcn.client.ClientNode;
import network.wcn.client.internal.Nodes;
import network.wcn.domain.client.AttemptFailure;
import network.wcn.domain.operation.Operation;

/**
 * Calls the application's {@link AttemptObserver} on a dedicated thread, so that it cannot block
 * the transport. Queued reports take at most {@value #MAX_QUEUED_BYTES} bytes; further ones are
 * dropped.
 */
public final class ObserverQueue implements ClientListener, AutoCloseable {
  private static final Logger LOG = System.getLogger(ObserverQueue.class.getName());
  private static final int MAX_QUEUED_BYTES = 32 << 20;
  private static final int REPORT_OVERHEAD_BYTES = 256;
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);
  private static final ThreadLocal<Boolean> IS_OBSERVER_THREAD =
      ThreadLocal.withInitial(() -> false);

  private final AttemptObserver observer;
  private final Semaphore freeBytes = new Semaphore(MAX_QUEUED_BYTES);
  private final AtomicBoolean hasDropped = new AtomicBoolean();
  private final AtomicBoolean hasThrown = new AtomicBoolean();
  private final ExecutorService executor =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().name("wcn-client-observer").daemon().factory());

  public ObserverQueue(AttemptObserver observer) {
    this.observer = observer;
  }

  @Override
  public void attempted(
      ClientNode node, Operation operation, Duration took, Optional<AttemptFailure> failure) {
    int size = REPORT_OVERHEAD_BYTES + operation.key().size();
    int cost = operation instanceof Operation.Set set ? size + set.value().size() : size;
    if (!freeBytes.tryAcquire(cost)) {
      if (!hasDropped.getAndSet(true)) {
        LOG.log(Level.WARNING, "The client's observer is too slow and misses requests.");
      }
      return;
    }
    try {
      executor.execute(() -> {
        freeBytes.release(cost);
        report(() -> observer.attempted(withResolvedAddress(node), operation, took, failure));
      });
    } catch (RejectedExecutionException unused) {
      // Closed: requests that fail because of the close are not reported.
    }
  }

  private static ClientNode withResolvedAddress(ClientNode node) {
    return node.operator().isEmpty() && node.address().isUnresolved()
        ? Nodes.resolve(node).orElse(node)
        : node;
  }

  private void report(Runnable call) {
    IS_OBSERVER_THREAD.set(true);
    try {
      call.run();
    } catch (RuntimeException | AssertionError | LinkageError e) {
      if (!hasThrown.getAndSet(true)) {
        LOG.log(Level.WARNING, "The client's observer threw; this is logged only once.", e);
      }
    }
  }

  /** Waits up to a second for the queued reports, unless it is called from the observer itself. */
  @Override
  public void close() {
    executor.shutdown();
    if (IS_OBSERVER_THREAD.get()) {
      return;
    }
    try {
      boolean unused = executor.awaitTermination(DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException unused) {
      Thread.currentThread().interrupt();
    }
  }
}
