package network.wcn.app.base.metrics;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import network.wcn.app.base.memory.RealMemoryBreaker;
import network.wcn.port.metrics.Metrics;

/**
 * Metrics of the machine and the process: memory, CPU, network, disk.
 *
 * <p>Values that the platform does not provide are left out.
 *
 * @see "docs/reference/metrics.md"
 */
public final class SystemGauges {
  private static final Path MEMORY = Path.of("/proc/meminfo");
  private static final Path CGROUP_MEMORY = Path.of("/sys/fs/cgroup/memory.stat");
  private static final Path NETWORK = Path.of("/proc/net/dev");
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final double BYTES_PER_KIB = 1024;
  private static final int RECEIVED_BYTES_COLUMN = 0;
  private static final int SENT_BYTES_COLUMN = 8;

  private SystemGauges() {}

  public static void register(Metrics metrics) {
    registerMemory(metrics);
    registerControlGroup(metrics);
    registerNetwork(metrics);
    CoreUsage.register(metrics);
    registerProcess(metrics);
    RealMemoryBreaker.ofProcess().register(metrics);
  }

  public static void registerDisk(Metrics metrics, Path directory) {
    metrics.gauge("wcn_disk_total_space", () -> space(directory, FileStore::getTotalSpace));
    metrics.gauge("wcn_disk_available_space", () -> space(directory, FileStore::getUsableSpace));
  }

  private interface DiskFigure {
    long of(FileStore disk) throws IOException;
  }

  private static double space(Path directory, DiskFigure figure) {
    try {
      return figure.of(Files.getFileStore(directory));
    } catch (IOException _) {
      return Double.NaN;
    }
  }

  private static void registerMemory(Metrics metrics) {
    if (readLines(MEMORY).isEmpty()) {
      return;
    }
    metrics.gauge("wcn_total_memory", () -> readSizeBytes(MEMORY, "MemTotal:"));
    metrics.gauge("wcn_free_memory", () -> readSizeBytes(MEMORY, "MemFree:"));
    metrics.gauge("wcn_available_memory", () -> readSizeBytes(MEMORY, "MemAvailable:"));
    metrics.gauge(
        "wcn_used_memory",
        () -> readSizeBytes(MEMORY, "MemTotal:") - readSizeBytes(MEMORY, "MemAvailable:"));
  }

  private static void registerControlGroup(Metrics metrics) {
    for (String line : readLines(CGROUP_MEMORY)) {
      String stat = line.substring(0, Math.max(0, line.indexOf(' ')));
      metrics.gauge("wcn_memory_stat", () -> readNumber(CGROUP_MEMORY, stat, 0), "stat", stat);
    }
  }

  private static void registerNetwork(Metrics metrics) {
    for (String line : readLines(NETWORK)) {
      int colon = line.indexOf(':');
      if (colon >= 0) {
        String name = line.substring(0, colon).strip();
        String linePrefix = name + ":";
        DoubleSupplier received = () -> readNumber(NETWORK, linePrefix, RECEIVED_BYTES_COLUMN);
        DoubleSupplier sent = () -> readNumber(NETWORK, linePrefix, SENT_BYTES_COLUMN);
        metrics.gauge("wcn_network_tx_bytes_total", sent, "network", name);
        metrics.gauge("wcn_network_rx_bytes_total", received, "network", name);
      }
    }
  }

  private static void registerProcess(Metrics metrics) {
    Runtime runtime = Runtime.getRuntime();
    metrics.gauge(
        "wcn_process_heap_used_bytes", () -> runtime.totalMemory() - (double) runtime.freeMemory());
    metrics.gauge("wcn_process_heap_max_bytes", runtime::maxMemory);
    metrics.gauge("wcn_process_cpu_seconds", SystemGauges::cpuSeconds);
    if (!readLines(STATUS).isEmpty()) {
      metrics.gauge("wcn_process_resident_memory_bytes", () -> readSizeBytes(STATUS, "VmRSS:"));
      metrics.gauge("wcn_process_threads", () -> readNumber(STATUS, "Threads:", 0));
    }
  }

  private static double cpuSeconds() {
    Duration used = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    return used.toMillis() / 1000.0;
  }

  private static double readSizeBytes(Path file, String linePrefix) {
    return readNumber(file, linePrefix, 0) * BYTES_PER_KIB;
  }

  private static double readNumber(Path file, String linePrefix, int column) {
    String[] columns = columns(file, linePrefix);
    return column < columns.length ? Double.parseDouble(columns[column]) : Double.NaN;
  }

  /**
   * Returns the words that follow {@code linePrefix} on the first line that begins with it, if any.
   */
  private static String[] columns(Path file, String linePrefix) {
    return readLines(file).stream()
        .map(String::strip)
        .filter(line -> line.startsWith(linePrefix))
        .findFirst()
        .map(line -> line.substring(linePrefix.length()).strip().split("\\s+", -1))
        .orElseGet(() -> new String[0]);
  }

  /** Returns the lines of a kernel file, or an empty list if it cannot be read. */
  static List<String> readLines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException _) {
      return List.of();
    }
  }

  /** The utilization of one CPU core since the previous metrics scrape. */
  private static final class CoreUsage {
    private static final Path STATISTICS = Path.of("/proc/stat");
    private static final int IDLE_COLUMN = 3;
    private static final int IOWAIT_COLUMN = 4;

    private final String name;
    private long totalTicks;
    private long idleTicks;

    private CoreUsage(String name) {
      this.name = name;
    }

    static void register(Metrics metrics) {
      int core = 0;
      for (String line : readLines(STATISTICS)) {
        if (line.matches("cpu\\d+ .*")) {
          CoreUsage usage = new CoreUsage(line.substring(0, line.indexOf(' ') + 1));
          metrics.gauge(
              "wcn_cpu_usage_percent_per_core_gauge",
              usage::percent,
              "n_core",
              Integer.toString(core++));
        }
      }
    }

    private synchronized double percent() {
      String[] columns = columns(STATISTICS, name);
      if (columns.length <= IOWAIT_COLUMN) {
        return Double.NaN; // The core was switched off.
      }
      long lastTotal = totalTicks;
      long lastIdle = idleTicks;
      totalTicks = Stream.of(columns).mapToLong(Long::parseLong).sum();
      idleTicks = Long.parseLong(columns[IDLE_COLUMN]) + Long.parseLong(columns[IOWAIT_COLUMN]);
      return totalTicks == lastTotal
          ? 0
          : 100 - 100.0 * (idleTicks - lastIdle) / (totalTicks - lastTotal);
    }
  }
}
