package network.wcn.app.db.damage;

import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.app.db.settings.StorageSettings;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.StoreException;
import network.wcn.port.thread.FatalErrors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies all checksums at a limited rate, so that corruption is found while other replicas and
 * backups still have the data. The store reports what is found, as it does for any failed read.
 *
 * <p>The first scrub begins a minute after the start, so that a restart does not hide known damage.
 */
public final class Scrubber implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Scrubber.class);
  private static final long MAX_FIRST_DELAY_MILLIS = 60_000;

  private final CopyableStore store;
  private final StorageSettings settings;
  private final Metrics.Counter bytes;
  private final Metrics.Counter completed;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("scrub").daemon().factory());

  public Scrubber(CopyableStore store, StorageSettings settings, Metrics metrics) {
    this.store = store;
    this.settings = settings;
    this.bytes = metrics.counter("wcn_db_scrub_bytes");
    this.completed = metrics.counter("wcn_db_scrubs");
  }

  public void start() {
    if (settings.scrubBytesPerSecond() > 0) {
      long intervalMillis = settings.scrubInterval().toMillis();
      Future<?> _ =
          thread.scheduleWithFixedDelay(
              FatalErrors.reporting(this::scrub),
              Math.min(intervalMillis, MAX_FIRST_DELAY_MILLIS),
              intervalMillis,
              TimeUnit.MILLISECONDS);
    }
  }

  void scrub() {
    TransferPace pace = TransferPace.of(settings.scrubBytesPerSecond());
    try {
      store.scrub(size -> {
        bytes.add(size);
        if (thread.isShutdown() || !pace.await(size, () -> !thread.isShutdown())) {
          throw new StoreException(StoreException.Kind.CLOSED, "the server is stopping");
        }
      });
      completed.increment();
      log.info("The scrub found no corruption");
    } catch (StoreException fault) {
      log.atInfo().addKeyValue("reason", fault.finding()).log("The scrub ended early");
    } catch (RuntimeException bug) {
      log.error("The scrub failed unexpectedly", bug);
    }
  }

  /** Does not wait, because the disk may hang. Closing the store waits for a running read. */
  @Override
  public void close() {
    thread.shutdown();
  }
}
