package network.wcn.gateway.command;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.wcn.app.base.memory.MemoryBudget;
import network.wcn.domain.Bytes;
import network.wcn.gateway.scheduler.ScriptScheduler;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Ticker;

/** The scheduler and the caches that all scripts of one gateway share. Thread-safe. */
public final class Scripts {
  private final boolean isEnabled;
  private final ScriptScheduler scheduler;
  private final long cacheBytesPerUser;
  private final Map<Bytes, ScriptCache> caches = new ConcurrentHashMap<>();

  /**
   * The script settings.
   *
   * @param timeout the CPU time limit of one run of a script
   * @param memoryBytes a quarter is for the caches, and the rest for running scripts
   */
  public record Options(boolean isEnabled, Duration timeout, long memoryBytes) {
    public static final Options DEFAULT =
        new Options(
            /* isEnabled= */ true, Duration.ofSeconds(2), MemoryBudget.ofProcess().scriptBytes());

    long cacheBytes() {
      return memoryBytes / 4;
    }
  }

  public Scripts(Options options, int userCount, Metrics metrics) {
    this(
        options.isEnabled,
        new ScriptScheduler(
            Ticker.system(),
            () -> ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime(),
            options.timeout,
            options.memoryBytes - options.cacheBytes(),
            Runtime.getRuntime().availableProcessors(),
            metrics),
        options.cacheBytes() / userCount);
  }

  public Scripts(boolean isEnabled, ScriptScheduler scheduler, long cacheBytesPerUser) {
    this.isEnabled = isEnabled;
    this.scheduler = scheduler;
    this.cacheBytesPerUser = cacheBytesPerUser;
  }

  boolean isEnabled() {
    return isEnabled;
  }

  ScriptScheduler scheduler() {
    return scheduler;
  }

  ScriptCache cacheOf(Bytes user) {
    return caches.computeIfAbsent(user, _ -> new ScriptCache(cacheBytesPerUser));
  }
}
