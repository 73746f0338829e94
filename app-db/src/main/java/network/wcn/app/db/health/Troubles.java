package network.wcn.app.db.health;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.StoreException;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the problems that a store has now, and shows them in readiness, metrics and the log. A
 * problem ends with a test during which nothing fails. Safe for use by many threads.
 */
final class Troubles {
  /** Operators know these lines by the name of the watch. */
  private static final Logger log = LoggerFactory.getLogger(StoreHealth.class);

  private static final long TEST_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Readiness readiness;
  private final Ticker ticker;
  private final Map<Unready, Metrics.Counter> faults = new EnumMap<>(Unready.class);

  @GuardedBy("this")
  private final Set<Unready> problems = EnumSet.noneOf(Unready.class);

  @GuardedBy("this")
  private boolean hasFailedSinceTest;

  @GuardedBy("this")
  private long lastTestNanos;

  Troubles(Readiness readiness, Metrics metrics, Ticker ticker) {
    this.readiness = readiness;
    this.ticker = ticker;
    this.lastTestNanos = ticker.nanos() - TEST_INTERVAL_NANOS;
    for (StoreException.Kind kind : StoreException.Kind.values()) {
      meaningOf(kind).ifPresent(trouble -> export(trouble, metrics));
    }
  }

  /** Returns why the server is not ready after a fault of this kind, if it is not. */
  private static Optional<Unready> meaningOf(StoreException.Kind kind) {
    return switch (kind) {
      case DISK_FULL -> Optional.of(Unready.DISK_FULL);
      case READ_ONLY -> Optional.of(Unready.DISK_READ_ONLY);
      case IO -> Optional.of(Unready.DISK_FAILING);
      case CORRUPT -> Optional.of(Unready.CORRUPT);
      // Caused by the server itself, or only possible when a store is opened.
      case FOREIGN, LOCKED, CLOSED, RESTORING -> Optional.empty();
    };
  }

  private void export(Unready trouble, Metrics metrics) {
    faults.put(trouble, metrics.counter("wcn_db_store_faults", "kind", trouble.text()));
    metrics.gauge("wcn_db_store_trouble", () -> stands(trouble) ? 1 : 0, "kind", trouble.text());
  }

  synchronized boolean stands(Unready trouble) {
    return problems.contains(trouble);
  }

  /** Returns whether to test now if the problems are gone. */
  synchronized boolean beginTest(boolean isFull) {
    boolean isPointless = isFull && problems.contains(Unready.DISK_FULL);
    long now = ticker.nanos();
    if (isPointless || passing().isEmpty() || now - lastTestNanos < TEST_INTERVAL_NANOS) {
      return false;
    }
    lastTestNanos = now;
    hasFailedSinceTest = false;
    return true;
  }

  @GuardedBy("this")
  private Set<Unready> passing() {
    Set<Unready> passing = EnumSet.copyOf(problems);
    passing.remove(Unready.CORRUPT);
    return passing;
  }

  /** Forgets the failures of the running test, because the store was opened again. */
  synchronized void restartTest() {
    hasFailedSinceTest = false;
  }

  synchronized void passAll() {
    pass(EnumSet.copyOf(problems));
  }

  synchronized void finishTest(boolean works) {
    if (works && !hasFailedSinceTest) {
      pass(passing());
    }
  }

  @GuardedBy("this")
  private void pass(Set<Unready> gone) {
    problems.removeAll(gone);
    for (Unready trouble : gone) {
      readiness.set(trouble, false);
      log.atInfo().addKeyValue("trouble", trouble.text()).log("The store works again");
    }
  }

  synchronized void met(Unready trouble, StoreException fault) {
    hasFailedSinceTest = true;
    if (problems.add(trouble)) {
      readiness.set(trouble, true);
      log.atError()
          .addKeyValue("trouble", trouble.text())
          .setCause(fault)
          .log("The store is failing; the database is not ready until it recovers");
    }
  }

  void failed(StoreException fault) {
    meaningOf(fault.kind())
        .ifPresent(trouble -> {
          Optional.ofNullable(faults.get(trouble)).ifPresent(Metrics.Counter::increment);
          met(trouble, fault);
        });
  }
}
