package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.domain.Bytes;
import network.wcn.harness.Extended;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts a new machine under {@code strace}, from a network backup of release 0.7.0, and kills it
 * after its first write. It uses LMDB, which unlike RocksDB syncs no directory itself.
 */
@Extended
class FirstStartIT {
  private static final int GATEWAY_PORT_OFFSET = 41;
  private static final Pattern SYNC = Pattern.compile("fsync\\(\\d+<([^>]*)>");

  /** The last path in such a call is the new name. */
  private static final Pattern NEW_NAME =
      Pattern.compile("(?:mkdir|rename|open(?=.*O_CREAT))\\w*\\(.*\"([^\"]*)\"");

  private static final List<String> REQUESTS =
      List.of(
          "GET greeting",
          "PEXPIRETIME session",
          "PEXPIRETIME cart",
          "HPEXPIRETIME cart FIELDS 2 a b",
          "SMISMEMBER tags red green",
          "TYPE team",
          "PEXPIRETIME team",
          "EXISTS gone",
          "SET written now",
          "QUIT");

  private static Path machine;
  private static List<String> replies;
  private static List<String> systemCalls;

  @BeforeAll
  static void run(@TempDir Path temporary) throws Exception {
    assumeTrue(ChildProcess.isOnPath("strace"), "needs strace");
    Path directory = temporary.toRealPath();
    int basePort = TestPorts.reserve(50);
    String _ =
        wcn(
                "network restore %1$s/backup.wcn --key-file %1$s/owner.key --key-space none --grant client,gateway,shop --rehearsal --host 127.0.0.1 --base-port %2$s --out %3$s/net",
                ReleasedKeySpaceTest.FIXTURE, basePort, directory)
            .done();
    machine = directory.resolve("net/127.0.0.1");
    Path trace = directory.resolve("trace");
    try (ChildProcess tracer = ChildProcess.start(tracedServer(trace, basePort))) {
      try {
        var _ = tracer.awaitLine(Pattern.compile("only replica"));
        await()
            .ignoreExceptions()
            .until(() -> ask(basePort).stream().noneMatch(reply -> reply.startsWith("-")));
        replies = ask(basePort);
      } finally {
        tracer.handle().children().forEach(ProcessHandle::destroyForcibly);
      }
      int _ = tracer.awaitExit();
    }
    systemCalls = Files.readAllLines(trace, StandardCharsets.ISO_8859_1);
  }

  private static ProcessBuilder tracedServer(Path trace, int basePort) throws IOException {
    Files.writeString(
        machine.resolve("gateway.env"),
        "\nGATEWAY_PORT=" + (basePort + GATEWAY_PORT_OFFSET) + "\n",
        StandardOpenOption.APPEND);
    ProcessBuilder server =
        ChildProcess.java(network.wcn.app.server.Main.class, "--dir=" + machine);
    server.environment().put("STORAGE_BACKEND", "lmdb");
    // With -z, strace prints only successful calls, each on one line when it returns.
    String calls = "trace=/^(fsync|mkdir|rename|open)";
    server
        .command()
        .addAll(
            0, List.of("strace", "-fqyz", "--seccomp-bpf", "-e", calls, "-o", trace.toString()));
    return server;
  }

  private static List<String> ask(int basePort) throws IOException {
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), basePort + GATEWAY_PORT_OFFSET)) {
      String requests = String.join("\r\n", REQUESTS) + "\r\n";
      socket.getOutputStream().write(requests.getBytes(StandardCharsets.UTF_8));
      return Bytes.wrap(socket.getInputStream().readAllBytes()).toUtf8().lines().toList();
    }
  }

  /** The backup's keys expire in the year 2100. */
  @Test
  void aBackupOf070KeepsItsSetsAndTtls() {
    assertThat(String.join(" ", replies))
        .isEqualTo(
            "$5 hello :4102444800250 :4102444800500 *2 :-1 :4102443800125 *2 :1 :1 +set"
                + " :4102444800750 :0 +OK +OK");
  }

  @Test
  void everyNameThatTheNextStartNeedsIsSyncedInItsDirectory() throws IOException {
    Set<Path> created = new TreeSet<>();
    Set<Path> unsynced = new TreeSet<>();
    for (String call : systemCalls) {
      Matcher name = NEW_NAME.matcher(call);
      Matcher sync = SYNC.matcher(call);
      if (name.find()) {
        Path path = Path.of(name.group(1));
        if (created.add(path) || call.contains("rename")) {
          unsynced.add(path);
        }
      } else if (sync.find()) {
        unsynced.removeIf(path -> Path.of(sync.group(1)).equals(path.getParent()));
      }
    }

    Path data = machine.resolve("data");
    List<Path> needed = new ArrayList<>(FileTree.filesOf(data.resolve("voter/raft")));
    needed.removeIf(file -> file.endsWith("in_use.lock"));
    needed.addAll(List.of(data.resolve("db/FORMAT"), data.resolve("db/db/data.mdb")));
    assertThat(created).containsAll(needed);
    assertThat(unsynced)
        .filteredOn(path -> needed.stream().anyMatch(file -> file.startsWith(path)))
        .isEmpty();
  }
}
