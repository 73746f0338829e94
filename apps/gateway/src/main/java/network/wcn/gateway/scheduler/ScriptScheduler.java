package network.wcn.gateway.scheduler;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Ticker;

/**
 * The CPU time and memory that the scripts of one gateway share. Thread-safe.
 *
 * <p>A run has no effect until its command commits, so it can be discarded and repeated. Every
 * script therefore begins with small limits, and starts over in a later {@link Lane} if it exceeds
 * them. It waits for a <i>permit</i> in that lane while it holds nothing but its request. A script
 * with a permit reads its key, and then takes turns with the others on the script threads, which
 * use at most half of the cores.
 */
public final class ScriptScheduler {
  static final long INLINE_NANOS = 500_000;
  static final long SLICE_NANOS = 20_000_000;

  private static final long INLINE_BYTES = 960 << 10;
  private static final int SHORT_PERMITS = 64;
  private static final int LONG_PERMITS = 4;
  private static final int MAX_CORES = 4;

  /**
   * A long script waits for a permit for at most this many script timeouts. Otherwise a backlog of
   * scripts with endless loops could last for hours.
   */
  private static final int TIMEOUTS_PER_WAIT = 15;

  /**
   * The stack size of a script thread, which is enough for the deepest recursion that Lua's own
   * limits allow.
   */
  private static final long STACK_BYTES = 8 << 20;

  private static final Executor THREADS =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().name("gateway-script-", 0).daemon().stackSize(STACK_BYTES).factory());

  private final Ticker ticker;
  private final Ticker threadCpuTime;
  private final Duration timeout;
  private final long memoryBytes;
  private final FairSemaphore cores;
  private final Map<Lane, FairSemaphore> permits =
      Map.of(
          Lane.SHORT, new FairSemaphore(SHORT_PERMITS, SHORT_PERMITS),
          Lane.LONG, new FairSemaphore(LONG_PERMITS, 1),
          Lane.RUNAWAY, new FairSemaphore(1, 1),
          Lane.LARGE, new FairSemaphore(1, 1));
  private final Map<Lane, Metrics.Counter> admissions = new EnumMap<>(Lane.class);
  private final Set<CompletableFuture<Boolean>> longWaits = ConcurrentHashMap.newKeySet();
  private final Set<RunMeter> running = ConcurrentHashMap.newKeySet();
  private volatile boolean isStopping;

  /**
   * Makes a scheduler for a machine with {@code coreCount} cores.
   *
   * @param threadCpuTime measures the CPU time of the calling platform thread
   * @param timeout the CPU time limit of one run
   * @param memoryBytes two thirds are for one large script, and the rest for all others
   */
  public ScriptScheduler(
      Ticker ticker,
      Ticker threadCpuTime,
      Duration timeout,
      long memoryBytes,
      int coreCount,
      Metrics metrics) {
    this.ticker = ticker;
    this.threadCpuTime = threadCpuTime;
    this.timeout = timeout;
    this.memoryBytes = memoryBytes;
    int scriptCores = Math.clamp(coreCount / 2, 1, MAX_CORES);
    this.cores = new FairSemaphore(scriptCores, scriptCores);
    permits.forEach((lane, semaphore) -> {
      String label = lane.name().toLowerCase(Locale.ROOT);
      admissions.put(lane, metrics.counter("wcn_gateway_scheduled_scripts_total", "lane", label));
      metrics.gauge("wcn_gateway_waiting_scripts", semaphore::waitingCount, "lane", label);
    });
  }

  /** Returns the job for the scripts of one request. */
  public ScriptJob newJob(Caller caller) {
    return new ScriptJob(this, caller);
  }

  /** Stops the user's scripts that are on a script thread, and returns whether there were any. */
  public boolean kill(Bytes user) {
    List<RunMeter> own = running.stream().filter(run -> run.caller().user().equals(user)).toList();
    own.forEach(RunMeter::kill);
    return !own.isEmpty();
  }

  /**
   * Makes current and future long waits fail with a retry error, because the gateway is stopping.
   */
  public void stop() {
    isStopping = true;
    longWaits.forEach(giveUp -> giveUp.complete(true));
  }

  /** Returns whether no script holds or awaits a permit or a core. */
  public boolean isIdle() {
    return cores.isIdle() && permits.values().stream().allMatch(FairSemaphore::isIdle);
  }

  Ticker ticker() {
    return ticker;
  }

  Ticker threadCpuTime() {
    return threadCpuTime;
  }

  Duration timeout() {
    return timeout;
  }

  /** Returns the first lane with permits that allows this much memory. */
  Lane laneFor(long bytes) {
    return bytes <= maxBytes(Lane.SHORT) ? Lane.SHORT : Lane.LARGE;
  }

  long maxBytes(Lane lane) {
    return switch (lane) {
      case INLINE -> INLINE_BYTES;
      case SHORT, LONG, RUNAWAY ->
          Math.max(INLINE_BYTES, memoryBytes / 3 / (MAX_CORES + LONG_PERMITS + 1));
      case LARGE -> memoryBytes * 2 / 3;
    };
  }

  /**
   * Acquires a permit for a lane. Returns false after a timeout, or if none is free and {@code
   * mayWait} is false. In the {@code SHORT} lane, it always waits.
   */
  boolean acquire(Lane lane, Caller caller, long requestBytes, boolean mayWait) {
    if (lane == Lane.SHORT) {
      Caller _ = permitsOf(lane).request(caller, shortPermitsFor(requestBytes)).join();
    } else if (!acquireWithTimeout(lane, caller, mayWait)) {
      return false;
    }
    Objects.requireNonNull(admissions.get(lane)).increment();
    return true;
  }

  @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
  private boolean acquireWithTimeout(Lane lane, Caller caller, boolean mayWait) {
    CompletableFuture<Boolean> giveUp = new CompletableFuture<>();
    longWaits.add(giveUp);
    try {
      long maxNanos = mayWait && !isStopping ? timeout.toNanos() * TIMEOUTS_PER_WAIT : 0;
      return permitsOf(lane)
          .tryAcquire(caller, giveUp.completeOnTimeout(true, maxNanos, TimeUnit.NANOSECONDS));
    } finally {
      longWaits.remove(giveUp);
      giveUp.complete(false);
    }
  }

  void release(Lane lane, Caller caller, long requestBytes) {
    permitsOf(lane).release(caller, lane == Lane.SHORT ? shortPermitsFor(requestBytes) : 1);
  }

  /**
   * Nodes reject too many large values at once, so a large request counts as several small ones.
   */
  private int shortPermitsFor(long requestBytes) {
    return Math.clamp(requestBytes * SHORT_PERMITS / (memoryBytes / 3), 1, SHORT_PERMITS);
  }

  private FairSemaphore permitsOf(Lane lane) {
    return Objects.requireNonNull(permits.get(lane));
  }

  /** Waits for a core, and then for {@code run} on a script thread. */
  <T> T runOnScriptThread(RunMeter meter, Supplier<T> run) {
    cores.acquire(meter.caller());
    running.add(meter);
    try {
      return CompletableFuture.supplyAsync(run, THREADS).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    } finally {
      running.remove(meter);
      cores.release(meter.caller());
    }
  }

  /** Lets the scripts that wait for a core go first. */
  void endSlice(Caller caller) {
    cores.release(caller);
    cores.acquire(caller);
  }
}
