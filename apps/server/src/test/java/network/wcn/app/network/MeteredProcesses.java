package network.wcn.app.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Starts programs with the packages' JVM options, and samples their CPU time and peak memory. */
final class MeteredProcesses implements AutoCloseable {
  private static final Path PACKAGING = Path.of("../../packaging");
  private static final Pattern PEAK = Pattern.compile("VmHWM:\\s*(\\d+) kB");

  private final int memoryMebibytes;
  private final Map<Process, Duration> cpuTimes = new HashMap<>();
  private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
  private Duration reportedCpuTime = Duration.ZERO;
  private long peakMebibytes;

  /** The CPU time of all processes, and the largest resident size of any. */
  record Use(Duration cpuTime, long peakMebibytes) {}

  MeteredProcesses(int memoryMebibytes) {
    this.memoryMebibytes = memoryMebibytes;
    var _ = sampler.scheduleWithFixedDelay(this::sample, 0, 200, TimeUnit.MILLISECONDS);
  }

  Process server(Path folder, Path log) throws IOException {
    return start(
        List.of(options("server"), options("tuning"), options("machine")),
        network.wcn.app.server.Main.class,
        "--dir " + folder,
        log);
  }

  Process bulkCommand(String words, Path log) throws IOException {
    return start(
        List.of(options("command"), "-XX:TieredStopAtLevel=4"),
        network.wcn.cli.Main.class,
        words,
        log);
  }

  private static String options(String name) {
    return "@" + PACKAGING.resolve(name + ".options");
  }

  private synchronized Process start(List<String> options, Class<?> main, String words, Path log)
      throws IOException {
    List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
    command.addAll(options);
    if (memoryMebibytes < 2048) {
      command.add("-XX:+UseSerialGC"); // As Java chooses in a container of that size.
    }
    command.addAll(
        List.of(
            "-XX:MaxRAM=" + memoryMebibytes + "m",
            "-cp",
            System.getProperty("java.class.path"),
            main.getName()));
    command.addAll(List.of(words.split(" ", -1)));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    // As in the launchers.
    builder
        .environment()
        .putAll(Map.of("MALLOC_MMAP_THRESHOLD_", "1048576", "MALLOC_TRIM_THRESHOLD_", "2097152"));
    Process process = builder.start();
    cpuTimes.put(process, Duration.ZERO);
    return process;
  }

  private synchronized void sample() {
    for (Process process : cpuTimes.keySet().stream().filter(Process::isAlive).toList()) {
      process.info().totalCpuDuration().ifPresent(time -> cpuTimes.put(process, time));
      Path files = Path.of("/proc", Long.toString(process.pid()));
      try {
        Matcher peak = PEAK.matcher(Files.readString(files.resolve("status")));
        if (peak.find()) {
          peakMebibytes = Math.max(peakMebibytes, Long.parseLong(peak.group(1)) >> 10);
        }
        Files.writeString(files.resolve("clear_refs"), "5"); // Resets the peak.
      } catch (IOException _) {
        // It has just ended.
      }
    }
  }

  /** Returns what was used since the last call. */
  synchronized Use takeUse() {
    sample();
    Duration total = cpuTimes.values().stream().reduce(Duration.ZERO, Duration::plus);
    Use use = new Use(total.minus(reportedCpuTime), peakMebibytes);
    reportedCpuTime = total;
    peakMebibytes = 0;
    return use;
  }

  @Override
  public void close() {
    sampler.close();
    cpuTimes.keySet().forEach(process -> process.destroyForcibly().onExit().join());
  }
}
