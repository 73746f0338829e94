package network.wcn.tck.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Assumptions;

/**
 * Watches a writer's system calls with {@code strace}, to check that it syncs each batch before it
 * acknowledges it.
 *
 * <p>A batch passes if a file of the store is written and then synced, or is written through {@code
 * O_SYNC} or {@code O_DSYNC}. Writes to a memory map are invisible, so a batch also passes with
 * {@code msync}, or with a sync and no visible write. Other files, such as a text log, may stay
 * unsynced.
 */
final class SyncCheck {
  /** Identifies the store's files in the trace, however strace escapes the rest of their path. */
  static final String STORE = "wcn-sync-check";

  private static final int BATCHES = 20;
  private static final String CALLS = "/^(open(at)?|p?write(64|v|v2)?|f(data)?sync|msync)$";
  private static final String FILE = "(?<descriptor>\\d+<(?<path>[^>]*/" + STORE + "/[^>]*)>)";
  private static final Pattern OPEN = Pattern.compile("open(at)?\\(.* = " + FILE);
  private static final Pattern WRITE = Pattern.compile("write\\w*\\(" + FILE);
  private static final Pattern SYNC = Pattern.compile("f(data)?sync\\(" + FILE);
  private static final Pattern MAP_SYNC = Pattern.compile("msync\\(.*MS_SYNC");
  private static final Pattern ACKNOWLEDGEMENT = Pattern.compile("write\\(1<.*napplied (\\d+)");

  private final Set<String> synchronousDescriptors = new HashSet<>();
  private final Set<String> written = new TreeSet<>();
  private final Set<String> durable = new HashSet<>();
  private boolean hasSynced;

  private SyncCheck() {}

  /** Fails unless the engine syncs, and skips the test if that cannot be observed. */
  static void run(Class<?> factory, Path directory) throws IOException, InterruptedException {
    Path trace = directory.resolve("system-calls.txt");
    try {
      ChildProcess.run(traced(new ProcessBuilder("true"), trace));
    } catch (IOException e) {
      String warning =
          "DURABILITY WAS NOT CHECKED: an engine that never calls fsync would pass these tests."
              + " Run them on Linux with strace 5.3 or newer, and with ptrace allowed. "
              + e.getMessage();
      System.err.println("\n*** " + warning + "\n");
      Assumptions.abort(warning);
    }
    ChildProcess.run(
        traced(WriterProcess.command(factory, directory.resolve(STORE), 0, BATCHES), trace));
    assertEquals(
        BATCHES,
        check(Files.readAllLines(trace, StandardCharsets.ISO_8859_1)),
        "acknowledgements in the output of strace");
  }

  /** With {@code -z}, strace prints only successful calls, each on one line when it returns. */
  private static ProcessBuilder traced(ProcessBuilder command, Path trace) {
    command
        .command()
        .addAll(
            0,
            List.of(
                "strace",
                "-fqyz",
                "--seccomp-bpf",
                "-e",
                "trace=" + CALLS,
                "-o",
                trace.toString()));
    return command;
  }

  /** Returns the number of the last batch in a trace, and fails at the first unsynced one. */
  static int check(List<String> calls) {
    SyncCheck check = new SyncCheck();
    int last = 0;
    for (String call : calls) {
      Matcher acknowledgement = ACKNOWLEDGEMENT.matcher(call);
      if (acknowledgement.find()) {
        last = Integer.parseInt(acknowledgement.group(1));
        check.endBatch(last);
      } else {
        check.observe(call);
      }
    }
    return last;
  }

  private void observe(String call) {
    Matcher found = WRITE.matcher(call);
    if (found.find()) {
      written.add(found.group("path"));
      if (synchronousDescriptors.contains(found.group("descriptor"))) {
        durable.add(found.group("path"));
      } else {
        durable.remove(found.group("path"));
      }
    } else if (found.reset().usePattern(SYNC).find()) {
      hasSynced = true;
      if (written.contains(found.group("path"))) {
        durable.add(found.group("path"));
      }
    } else if (found.reset().usePattern(OPEN).find()) {
      if (call.contains("O_SYNC") || call.contains("O_DSYNC")) {
        synchronousDescriptors.add(found.group("descriptor"));
      } else {
        synchronousDescriptors.remove(found.group("descriptor"));
      }
    } else if (MAP_SYNC.matcher(call).find()) {
      durable.add("a memory map");
    }
  }

  /** Batch 0 marks the writer's start. */
  private void endBatch(int number) {
    assertTrue(
        number == 0 || !durable.isEmpty() || (hasSynced && written.isEmpty()),
        () ->
            "Batch "
                + number
                + " was acknowledged without an fsync after its writes, so a power cut can lose it."
                + " Sync before you return, for example with FileChannel.force. Files written: "
                + written);
    written.clear();
    durable.clear();
    hasSynced = false;
  }
}
