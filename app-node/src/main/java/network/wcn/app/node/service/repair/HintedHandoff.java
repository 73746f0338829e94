package network.wcn.app.node.service.repair;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import network.wcn.app.node.service.membership.OperatorLink;
import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.repair.HintQueue;
import network.wcn.domain.repair.HintQueue.Hint;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.storage.StorageCodec;

/**
 * Runs a node's {@link HintQueue}: buffers the writes that its database has not answered or has put
 * off, and replays them once the database answers a check-in again. No method blocks. Thread-safe.
 */
public final class HintedHandoff implements OperatorLink.Interceptor {
  private static final int BATCH_SIZE = 64;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** The approximate heap size of the objects that wrap a request. */
  private static final int OVERHEAD_BYTES = 128;

  private static final Bytes DONE =
      StorageCodec.encodeResponse(StorageResponse.of(Answer.Done.INSTANCE));

  private record Write(RpcMethod method, Bytes request) {}

  private final OperatorLink database;
  private final Ticker ticker;
  private final Metrics.Counter delivered;
  private final Metrics.Counter dropped;

  @GuardedBy("this")
  private final HintQueue<Write> queue;

  @GuardedBy("this")
  private boolean isDelivering;

  private volatile boolean areHintsNeeded;

  /**
   * Creates the buffer. Hints are replayed through {@code database}, which must not use this
   * interceptor.
   */
  public HintedHandoff(OperatorLink database, long maxBytes, Ticker ticker, Metrics metrics) {
    this.database = database;
    this.ticker = ticker;
    this.delivered = metrics.counter("wcn_node_hints_delivered");
    this.dropped = metrics.counter("wcn_node_hints_dropped");
    this.queue = new HintQueue<>(maxBytes, dropped::increment);
    metrics.gauge("wcn_node_hints", this::count);
  }

  private synchronized int count() {
    return queue.count();
  }

  @Override
  public OperatorLink.Listener intercept(
      RpcMethod method, Payload request, OperatorLink.Listener caller) {
    if (!areHintsNeeded || !StorageMethod.WRITES.contains(method)) {
      return caller;
    }
    long sentNanos = ticker.nanos();
    return new OperatorLink.Listener() {
      @Override
      public void answered(Payload response) {
        if (isPutOff(method, response)) {
          keep();
        }
        caller.answered(response);
      }

      @Override
      public void failed(ReplicaReply.Reason reason) {
        keep();
        caller.failed(reason);
      }

      private void keep() {
        Bytes encoded = request.encoded();
        enqueue(
            new Hint<>(
                new Write(method, encoded), OVERHEAD_BYTES + (long) encoded.size(), sentNanos));
      }
    };
  }

  private static boolean isPutOff(RpcMethod method, Payload response) {
    Bytes encoded = response.encoded();
    try {
      return !encoded.startsWith(DONE)
          && HintQueue.isTemporary(StorageCodec.decodeResponse(method, encoded));
    } catch (MalformedMessageException _) {
      return false; // The coordinator reports it.
    }
  }

  private synchronized void enqueue(Hint<Write> hint) {
    queue.add(hint);
  }

  /** Handles the result of a check-in, and starts the replay if the database is back. */
  public void onCheckIn(RepairReply reply) {
    if (reply instanceof RepairReply.Failed) {
      return;
    }
    areHintsNeeded = HintQueue.isNeeded(reply);
    if (HintQueue.mayDeliver(reply) && beginDelivery()) {
      deliverBatch();
    }
  }

  private synchronized boolean beginDelivery() {
    boolean wasIdle = !isDelivering;
    isDelivering = true;
    return wasIdle;
  }

  private synchronized List<Hint<Write>> nextBatch() {
    List<Hint<Write>> batch = queue.take(BATCH_SIZE, ticker.nanos());
    isDelivering = !batch.isEmpty();
    return batch;
  }

  private void deliverBatch() {
    List<Hint<Write>> hints = nextBatch();
    Batch batch = new Batch(hints.size());
    hints.forEach(batch::send);
  }

  private synchronized void endDelivery() {
    isDelivering = false;
  }

  /**
   * Hints being replayed together. When all are answered, the next batch starts; after a failure,
   * the replay waits for the next check-in.
   */
  private final class Batch {
    private final AtomicInteger pending;
    private volatile boolean hasFailed;

    Batch(int size) {
      this.pending = new AtomicInteger(size);
    }

    void send(Hint<Write> hint) {
      database.call(
          hint.write().method(),
          hint.write().request(),
          Deadline.after(ticker, TIMEOUT),
          new OperatorLink.Listener() {
            @Override
            public void answered(Payload response) {
              if (isPutOff(hint.write().method(), response)) {
                failed(ReplicaReply.Reason.BROKEN);
                return;
              }
              (response.encoded().startsWith(DONE) ? delivered : dropped).increment();
              onCallEnded();
            }

            @Override
            public void failed(ReplicaReply.Reason reason) {
              hasFailed = true;
              enqueue(hint);
              onCallEnded();
            }
          });
    }

    private void onCallEnded() {
      if (pending.decrementAndGet() > 0) {
        return;
      }
      if (hasFailed) {
        endDelivery();
      } else {
        Thread.startVirtualThread(HintedHandoff.this::deliverBatch);
      }
    }
  }
}
