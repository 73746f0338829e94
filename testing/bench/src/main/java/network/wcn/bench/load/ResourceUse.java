package network.wcn.bench.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.port.storage.engine.FileTree;

/**
 * Measures the CPU time and network packets that servers use during a benchmark.
 *
 * @param cpu CPU time by process number
 * @param packets UDP packets that this machine has sent, 0 where that is not known
 */
public record ResourceUse(Map<Long, Duration> cpu, long packets) {
  private static final Path COUNTERS = Path.of("/proc/net/snmp");

  public ResourceUse {
    cpu = Map.copyOf(cpu);
  }

  /** Looks at processes now. */
  public static ResourceUse of(List<ProcessHandle> processes) {
    Map<Long, Duration> cpu = new HashMap<>();
    for (ProcessHandle process : processes) {
      process.info().totalCpuDuration().ifPresent(time -> cpu.put(process.pid(), time));
    }
    return new ResourceUse(cpu, sentPackets());
  }

  /**
   * Looks at the threads of Java's compilers in these processes now; one that has ended is left
   * out.
   */
  public static ResourceUse ofCompilers(List<ProcessHandle> processes) throws IOException {
    Map<Long, Duration> cpu = new HashMap<>();
    for (ProcessHandle process : processes) {
      Path threads = Path.of("/proc", Long.toString(process.pid()), "task");
      for (String id : FileTree.namesIn(threads)) {
        compilerCpu(threads.resolve(id)).ifPresent(time -> cpu.put(Long.valueOf(id), time));
      }
    }
    return new ResourceUse(cpu, 0);
  }

  private static Optional<Duration> compilerCpu(Path thread) {
    try {
      if (!Files.readString(thread.resolve("comm")).contains("CompilerThre")) {
        return Optional.empty();
      }
      String nanos = Files.readString(thread.resolve("schedstat")).split(" ", -1)[0];
      return Optional.of(Duration.ofNanos(Long.parseLong(nanos)));
    } catch (IOException _) {
      return Optional.empty(); // The thread has ended.
    }
  }

  /** Returns what was used since; a process that has ended meanwhile does not count. */
  public double cpuMicrosSince(ResourceUse before) {
    return cpu.entrySet().stream()
        .map(now -> now.getValue().minus(before.cpu.getOrDefault(now.getKey(), Duration.ZERO)))
        .mapToDouble(used -> used.toNanos() / 1e3)
        .sum();
  }

  /** Linux has a line of names and one of numbers for each protocol. */
  private static long sentPackets() {
    try {
      List<String[]> udp =
          Files.readAllLines(COUNTERS).stream()
              .filter(line -> line.startsWith("Udp:"))
              .map(line -> line.split(" ", -1))
              .toList();
      return Long.parseLong(udp.get(1)[List.of(udp.get(0)).indexOf("OutDatagrams")]);
    } catch (IOException _) {
      return 0;
    }
  }
}
