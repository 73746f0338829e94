package network.wcn.devnet;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures how much memory and how many open files servers hold after a garbage collection.
 *
 * @param heapMib Java objects
 * @param residentMib all memory of the processes, with buffers and native libraries
 * @param openFiles with sockets
 */
public record ServerMemory(long heapMib, long residentMib, long openFiles) {
  private static final Pattern HEAP = Pattern.compile("\nTotal +\\d+ +(\\d+)");
  private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s*(\\d+) kB");

  /** Collects the garbage of processes, and measures them then. */
  public static ServerMemory of(List<ProcessHandle> servers)
      throws IOException, InterruptedException {
    long heapBytes = 0;
    long residentKib = 0;
    long files = 0;
    for (ProcessHandle server : servers) {
      heapBytes += sum(HEAP, liveObjects(server));
      Path process = Path.of("/proc", Long.toString(server.pid()));
      residentKib += sum(RESIDENT, Files.readString(process.resolve("status")));
      try (Stream<Path> open = Files.list(process.resolve("fd"))) {
        files += open.count();
      }
    }
    return new ServerMemory(heapBytes >> 20, residentKib >> 10, files);
  }

  /** Collects a process's garbage, and returns a table of what is left. */
  private static String liveObjects(ProcessHandle server) throws IOException, InterruptedException {
    Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    Process process =
        new ProcessBuilder(jcmd.toString(), Long.toString(server.pid()), "GC.class_histogram")
            .redirectErrorStream(true)
            .start();
    String answer = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int _ = process.waitFor();
    return answer;
  }

  private static long sum(Pattern number, String text) {
    return number.matcher(text).results().mapToLong(found -> Long.parseLong(found.group(1))).sum();
  }

  /**
   * Returns whether this is at most a tenth more than {@code before}; a fifth for all memory, since
   * Java keeps what its heap once took.
   */
  public boolean isLike(ServerMemory before) {
    return heapMib <= 1.1 * before.heapMib
        && residentMib <= 1.2 * before.residentMib
        && openFiles <= 1.1 * before.openFiles;
  }

  @Override
  public String toString() {
    return "%d MiB heap, %d MiB in all, %d open files".formatted(heapMib, residentMib, openFiles);
  }
}
