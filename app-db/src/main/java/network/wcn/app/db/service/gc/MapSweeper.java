package network.wcn.app.db.service.gc;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.replication.handler.MapSweep;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.storage.StoreException;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the range writes in a header of format 1 to each field of its map, because GC looks at
 * one field at a time. A background thread works through the database's list of pending {@link
 * MapSweep}s. A sweep that fails stays in the list, and is retried.
 */
public final class MapSweeper implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(MapSweeper.class);

  /** TTL changes within this time share one sweep. */
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** After each page, the thread pauses for this multiple of the time that the page took. */
  private static final int PAUSE_FACTOR = 3;

  private final RecordReader store;
  private final Function<List<Merge>, Optional<Refusal>> writer;
  private final Ticker ticker;
  private final Metrics.Counter sweptFields;
  private final AtomicInteger pendingSweeps = new AtomicInteger();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread =
      Thread.ofPlatform().name("map-sweeper").daemon().unstarted(this::sweepUntilClosed);

  /** Creates the sweeper. {@code writer} stores records, or returns why it cannot. */
  public MapSweeper(
      RecordReader store,
      Function<List<Merge>, Optional<Refusal>> writer,
      Ticker ticker,
      Metrics metrics) {
    this.store = store;
    this.writer = writer;
    this.ticker = ticker;
    this.sweptFields = metrics.counter("wcn_db_swept_fields");
    metrics.gauge("wcn_db_maps_to_sweep", pendingSweeps::get);
  }

  public void start() {
    thread.start();
  }

  private void sweepUntilClosed() {
    while (sleep(INTERVAL.toNanos())) {
      sweepListed();
    }
  }

  /** Finishes all sweeps of a database that no server has open. */
  public static void sweepAll(RecordStore store) {
    for (MapSweep first : MapSweep.listedIn(store)) {
      for (Optional<MapSweep> next = Optional.of(first); next.isPresent(); ) {
        MapSweep.Page page = next.get().nextPage(store);
        var _ = store.apply(mergesOf(page));
        next = page.next();
      }
    }
  }

  private static List<Merge> mergesOf(MapSweep.Page page) {
    return page.writes().entrySet().stream()
        .map(write -> new Merge(write.getKey(), write.getValue()))
        .toList();
  }

  /** Sweeps each listed map once; blocks. */
  void sweepListed() {
    try {
      List<MapSweep> listed = MapSweep.listedIn(store);
      pendingSweeps.set(listed.size());
      for (MapSweep sweep : listed) {
        if (sweepToEnd(sweep)) {
          pendingSweeps.decrementAndGet();
        }
      }
    } catch (StoreException fault) {
      // The store reports its own faults.
      log.atDebug().setCause(fault).log("The maps to sweep could not be read");
    }
  }

  /**
   * Sweeps all pages of one map. Returns false if a write was refused, or this sweeper was closed.
   */
  private boolean sweepToEnd(MapSweep first) {
    for (Optional<MapSweep> next = Optional.of(first); next.isPresent(); ) {
      long startNanos = ticker.nanos();
      MapSweep.Page page = next.get().nextPage(store);
      List<Merge> merges = mergesOf(page);
      if (writer.apply(merges).isPresent()
          || !sleep(PAUSE_FACTOR * (ticker.nanos() - startNanos))) {
        return false;
      }
      sweptFields.add(merges.size());
      next = page.next();
    }
    return writer.apply(List.of(new Merge(first.entryKey(), first.entryTombstone()))).isEmpty();
  }

  /** Sleeps, and returns false if this sweeper is closed. */
  private boolean sleep(long nanos) {
    try {
      return !closed.await(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
