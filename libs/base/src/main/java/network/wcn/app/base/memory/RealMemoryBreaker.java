package network.wcn.app.base.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import network.wcn.port.memory.MemoryBreaker;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects large messages while the measured heap, or heap and native memory together, are close to
 * the {@link MemoryBudget}. Measuring covers every copy of a message, whichever service holds it.
 * Small messages always pass, so heartbeats, votes and most operations are not affected.
 *
 * <p>A high reading may be garbage, so the breaker first requests a collection. It opens only if
 * that does not help, and stays open long enough that failed collections take at most a fifth of
 * the time. The gap between the two heap thresholds keeps successful collections rare.
 */
public final class RealMemoryBreaker implements MemoryBreaker {
  static final int MAX_SMALL_BYTES = 16 << 10;

  private static final Logger log = LoggerFactory.getLogger(RealMemoryBreaker.class);
  private static final double MAX_HEAP_SHARE = 0.7;
  private static final double MAX_LIVE_HEAP_SHARE = 0.6;

  /**
   * The share of the total budget that heap and native memory may use. The rest is for mapped code,
   * socket buffers and messages that are already admitted.
   */
  private static final double MAX_TOTAL_SHARE = 0.85;

  private static final int OPEN_TIME_PER_COLLECTION_TIME = 4;
  private static final Duration MIN_OPEN_TIME = Duration.ofMillis(100);
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(20);
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

  private static final RealMemoryBreaker INSTANCE =
      new RealMemoryBreaker(MemoryBudget.ofProcess(), new MemoryUse.OfProcess(), Ticker.system());

  private final MemoryBudget budget;
  private final MemoryUse use;
  private final Ticker ticker;
  private final LongAdder rejections = new LongAdder();
  private volatile Deadline openUntil;
  private volatile Deadline nextSample;

  @GuardedBy("this")
  private Deadline nextWarning;

  RealMemoryBreaker(MemoryBudget budget, MemoryUse use, Ticker ticker) {
    this.budget = budget;
    this.use = use;
    this.ticker = ticker;
    this.openUntil = new Deadline(ticker.nanos());
    this.nextSample = openUntil;
    this.nextWarning = openUntil;
  }

  /** Returns the breaker that measures this process. It takes effect once it is installed. */
  public static RealMemoryBreaker ofProcess() {
    return INSTANCE;
  }

  /** Exports the budget, its use and the number of rejected messages. */
  public void register(Metrics metrics) {
    metrics.gauge("wcn_process_memory_budget_bytes", budget::totalBytes);
    metrics.gauge("wcn_process_anonymous_memory_bytes", use::anonymousBytes);
    metrics.gauge("wcn_process_memory_rejections", rejections::sum);
  }

  @Override
  public boolean admits(long sizeBytes) {
    if (sizeBytes <= MAX_SMALL_BYTES || (isClosed() && (hasRoom() || makeRoom()))) {
      return true;
    }
    rejections.increment();
    return false;
  }

  private boolean isClosed() {
    return openUntil.hasPassed(ticker);
  }

  private boolean hasRoom() {
    return use.heapBytes() <= MAX_HEAP_SHARE * budget.heapBytes() && isWithinTotal();
  }

  /**
   * Reading the resident size from the kernel is slow, so a reading within the limit is cached
   * briefly.
   */
  private boolean isWithinTotal() {
    if (nextSample.hasPassed(ticker)) {
      if (use.anonymousBytes() > MAX_TOTAL_SHARE * budget.totalBytes()) {
        return false;
      }
      nextSample = Deadline.after(ticker, SAMPLE_INTERVAL);
    }
    return true;
  }

  private synchronized boolean makeRoom() {
    // Another thread may have collected while this one waited for the lock.
    if (!isClosed()) {
      return false;
    }
    if (hasRoom()) {
      return true;
    }
    long startNanos = ticker.nanos();
    use.collectGarbage();
    if (use.heapBytes() <= MAX_LIVE_HEAP_SHARE * budget.heapBytes() && isWithinTotal()) {
      return true;
    }
    long openNanos = OPEN_TIME_PER_COLLECTION_TIME * (ticker.nanos() - startNanos);
    openUntil = new Deadline(ticker.nanos() + Math.max(openNanos, MIN_OPEN_TIME.toNanos()));
    warn();
    return false;
  }

  @GuardedBy("this")
  private void warn() {
    if (nextWarning.hasPassed(ticker)) {
      nextWarning = Deadline.after(ticker, WARNING_INTERVAL);
      log.atWarn()
          .addKeyValue("heap_bytes", use.heapBytes())
          .addKeyValue("max_heap_bytes", budget.heapBytes())
          .addKeyValue("anonymous_bytes", use.anonymousBytes())
          .addKeyValue("budget_bytes", budget.totalBytes())
          .log("Memory is low, so large requests are rejected. Add memory if this persists");
    }
  }
}
