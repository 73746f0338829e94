package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import network.wcn.app.network.folder.FolderWriter;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.harness.Directories;
import network.wcn.harness.Extended;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ends real processes by {@code kill -9} after their first step, then after their second, and so
 * on, and repeats the command. {@code strace} shows each step, and holds the process there for a
 * moment.
 */
@Extended
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
@Timeout(3_600)
class KilledCommandsIT {
  private static final Pattern SYNC = Pattern.compile("\\bf(data)?sync\\(");

  /**
   * Also a request that is long enough for a signed change. Byte 23 begins TLS application data.
   */
  private static final Pattern SYNC_OR_REQUEST =
      Pattern.compile(SYNC + "|\\bwrite\\(\\d+<socket:.*\"\\\\x17.*= ([2-9]\\d\\d|\\d{4,})\\b");

  private static final Pattern READY = Pattern.compile("only replica");

  @TempDir private Path root;
  private final int basePort = TestPorts.reserve(TestPorts.MAX_COUNT);

  @BeforeAll
  static void requireStrace() {
    assumeTrue(ChildProcess.isOnPath("strace"), "needs strace");
  }

  /** Returns false if the process has ended, or has started as a server, before that step. */
  private static boolean killAfter(int step, Pattern steps, Class<?> main, String words)
      throws IOException, InterruptedException {
    String calls = steps.equals(SYNC) ? "fsync,fdatasync" : "fsync,fdatasync,write";
    ProcessBuilder command = ChildProcess.java(main, words.split(" ", -1));
    String strace =
        "strace -fqyzx --seccomp-bpf -e trace=%1$s -e inject=%1$s:delay_exit=5ms".formatted(calls);
    command.command().addAll(0, List.of(strace.split(" ", -1)));
    try (ChildProcess tracer = ChildProcess.start(command)) {
      int count = 0;
      Optional<String> line = Optional.of("");
      try {
        while (count < step && line.filter(READY.asPredicate().negate()).isPresent()) {
          line = tracer.nextLine();
          count += line.filter(steps.asPredicate()).isPresent() ? 1 : 0;
        }
      } finally {
        tracer.handle().children().forEach(ProcessHandle::destroyForcibly);
      }
      int status = tracer.awaitExit();
      assertTrue(line.isPresent() || status == 0, () -> String.join("\n", tracer.lines()));
      return count == step;
    }
  }

  private static boolean killCommandAfter(int step, String words)
      throws IOException, InterruptedException {
    return killAfter(step, SYNC_OR_REQUEST, network.wcn.cli.Main.class, words);
  }

  private void backUpAMachineWithOneRecord() throws IOException {
    Path old = root.resolve("old");
    String _ = wcn("network init --host 127.0.0.1 --base-port %d --out %s", basePort, old).done();
    try (LocalMachines machines = new LocalMachines(old)) {
      machines.start(1);
      await().until(() -> machines.client("client.json", "set key kept").status() == 0);
      String _ = machines.network("backup " + root.resolve("all.wcn")).done();
    }
  }

  /** A restore supersedes the old network's directory, so each command gets a copy of it. */
  private String restoreCommand(Path directory) throws IOException {
    Path old = Path.of(directory + "-old");
    Directories.copy(root.resolve("old"), old);
    return "network restore %s/all.wcn --key-file %s/owner/owner.key --host 127.0.0.1 --base-port %d --out %s"
        .formatted(root, old, basePort, directory);
  }

  private static void assertStartsWithTheRecord(Path directory) {
    try (LocalMachines machines = new LocalMachines(directory)) {
      machines.start(1);
      await()
          .alias(directory.toString())
          .until(() -> machines.client("client.json", "get key").out().strip(), "kept"::equals);
    }
  }

  @Test
  void aKilledRestoreIsRepeatedOrHasFinished() throws Exception {
    backUpAMachineWithOneRecord();
    int step = 1;
    for (; ; step++) {
      Path directory = root.resolve("net-" + step);
      String restore = restoreCommand(directory);
      if (!killCommandAfter(step, restore)) {
        break;
      }
      Commands.Result again = wcn(restore);

      assertTrue(again.status() == 0 || again.err().contains("holds a network"), again.err());
      assertStartsWithTheRecord(directory);
    }
    System.out.println("STEPS restore " + step);
    assertThat(step).isGreaterThan(10);
  }

  @Test
  void aRestoredMachineWhoseFirstStartIsKilledStartsWithItsRecords() throws Exception {
    backUpAMachineWithOneRecord();
    int step = 0;
    for (boolean isKilled = true; isKilled; ) {
      Path directory = root.resolve("net-" + ++step);
      String _ = wcn(restoreCommand(directory)).done();

      isKilled =
          killAfter(
              step, SYNC, network.wcn.app.server.Main.class, "--dir " + directory + "/127.0.0.1");

      System.out.println("STEPS start " + step);
      assertStartsWithTheRecord(directory);
    }
    assertThat(step).isGreaterThan(10);
  }

  /** Each round replaces the machine of the round before, which has never started. */
  @Test
  void aKilledReplaceIsRepeated() throws Exception {
    try (LocalMachines machines = new LocalMachines(root, basePort)) {
      machines.start(1, 2, 3);
      await().until(() -> machines.client("client.json", "set key kept").status() == 0);
      String _ = machines.network("status --wait").done();
      machines.lose(3);
      int last = 3;
      String replace = "";
      for (boolean isKilled = true; isKilled; last++) {
        replace = "replace 127.0.0.%d --with 127.0.0.%d".formatted(last, last + 1);
        isKilled = killCommandAfter(last - 2, "network " + replace + " --no-wait --dir " + root);

        System.out.println("STEPS replace " + (last - 2));
        assertThat(machines.network(replace + " --no-wait").done()).contains("Not done yet");
        assertMachines(last + 1, Machine.Stage.REPLACING);
      }
      assertThat(last).isGreaterThan(10);

      machines.start(last);
      for (int step = 1; killCommandAfter(step, "network " + replace + " --dir " + root); ) {
        System.out.println("STEPS finish " + step);
        step++;
      }

      assertMachines(last, Machine.Stage.MEMBER);
      String _ = machines.network("status --wait").done();
      machines.stop(1);
      assertEquals("kept", machines.client("client.json", "get key --timeout 60s").done().strip());
      String _ = machines.network("pull").done();
    }
  }

  private void assertMachines(int third, Machine.Stage stage) throws IOException {
    NetworkDirectory directory = new NetworkDirectory(root);
    NetworkPlan plan = directory.read();
    assertThat(plan.machines())
        .extracting(Machine::host)
        .containsExactly("127.0.0.1", "127.0.0.2", "127.0.0." + third);
    Machine machine = plan.machines().getLast();
    assertEquals(stage, machine.stage());
    assertTrue(FolderWriter.isFolderOf(directory.folder(machine), machine));
    assertThat(Files.readString(root.resolve("client.json")))
        .contains(machine.node().peerId().toString());
  }
}
