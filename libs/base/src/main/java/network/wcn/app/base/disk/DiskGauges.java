package network.wcn.app.base.disk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.DoubleSupplier;
import network.wcn.port.metrics.Metrics;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers gauges that do disk I/O, so that the metrics page still responds while the disk hangs.
 *
 * <p>A background thread reads the gauges, one at a time, and a scrape waits up to a second for
 * each reading. While a reading is stuck, all of these gauges immediately return their last values.
 */
public final class DiskGauges implements Metrics {
  private static final Logger log = LoggerFactory.getLogger(DiskGauges.class);
  private static final Duration MAX_WAIT = Duration.ofSeconds(1);

  private final Metrics metrics;
  private final Executor reader =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("disk-gauges").daemon().factory());
  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private Future<?> reading = CompletableFuture.completedFuture(null);

  public DiskGauges(Metrics metrics) {
    this.metrics = metrics;
  }

  @Override
  public Counter counter(String name, String... labels) {
    return metrics.counter(name, labels);
  }

  @Override
  public Summary summary(String name, String... labels) {
    return metrics.summary(name, labels);
  }

  @Override
  public void gauge(String name, DoubleSupplier value, String... labels) {
    metrics.gauge(name, withTimeLimit(name, value), labels);
  }

  /** Returns a supplier that reads {@code value} as these gauges do; NaN until a reading ends. */
  public DoubleSupplier withTimeLimit(String name, DoubleSupplier value) {
    AtomicReference<Double> last = new AtomicReference<>(Double.NaN);
    return () -> {
      read(name, () -> last.set(value.getAsDouble()));
      return last.get();
    };
  }

  private void read(String name, Runnable read) {
    lock.lock();
    try {
      if (reading.isDone()) {
        reading = CompletableFuture.runAsync(read, reader);
        reading.get(MAX_WAIT.toNanos(), TimeUnit.NANOSECONDS);
      }
    } catch (TimeoutException _) {
      log.atDebug().addKeyValue("gauge", name).log("Reading a metric is blocked on the disk");
    } catch (ExecutionException e) {
      throw new IllegalStateException("the gauge " + name + " failed", e.getCause());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      lock.unlock();
    }
  }
}
