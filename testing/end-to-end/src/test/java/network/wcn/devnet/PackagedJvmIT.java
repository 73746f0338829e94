package network.wcn.devnet;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import network.wcn.bench.compare.Machines;
import network.wcn.bench.compare.Workspace;
import network.wcn.bench.load.Callers;
import network.wcn.bench.load.JavaClient;
import network.wcn.bench.load.LoadClient;
import network.wcn.bench.load.LoadSettings;
import network.wcn.bench.load.LoadStatistics;
import network.wcn.client.ClientConfig;
import network.wcn.client.WcnClient;
import network.wcn.domain.identity.Namespace;
import network.wcn.harness.Extended;
import network.wcn.harness.Seeds;
import network.wcn.tck.process.TestPorts;
import network.wcn.tck.process.TestTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies the answers of servers that run as packaged, with G1 and the optimizing compiler (C2).
 * Other tests use neither. The load goes on until C2 has compiled the hot paths, and then for a
 * fixed number of operations.
 */
@Extended
class PackagedJvmIT {
  /** Each machine costs 15 s of CPU time before the load begins. */
  private static final int MACHINES = TestTier.size(1, 3);

  private static final int CALLERS = 64;
  private static final int ROUND_OPERATIONS = 5_000;
  private static final int PIPELINED_KEYS = 500;
  private static final int COMPILED_ROUNDS = TestTier.size(25, 100);

  /** Ends the test if a package never gets hot, for example because it was renamed. */
  private static final int MAX_WARM_UP_ROUNDS = 100;

  /** The first gateway's port, relative to the base port of {@code wcn network init}. */
  private static final int GATEWAY_OFFSET = 41;

  /**
   * The packages on the way of a read and a write, from the socket to the storage engine. A single
   * method would not do: it gets no code of its own if C2 has inlined it into its callers first.
   */
  private static final List<String> HOT_PACKAGES =
      List.of(
          "gateway.resp",
          "adapter.quic",
          "wire.storage",
          "app.node.service.coordination",
          "domain.replication.coordination",
          "app.db.service.request",
          "app.db.service.commit",
          "adapter.rocksdb");

  private final int basePort = TestPorts.reserve(TestPorts.MAX_COUNT);
  private final List<ProcessHandle> servers = new ArrayList<>();
  private final LoadStatistics statistics = new LoadStatistics();
  private int round;

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void optimizedServersGiveRightAnswers(@TempDir Path directory) throws Exception {
    try (TestPackages packages = new TestPackages(directory.resolve("packages"));
        Workspace place = new Workspace(directory)) {
      ClientConfig config = startNetwork(packages, place, directory.resolve("network"));
      WcnClient library =
          WcnClient.builder().config(config).connectTimeout(Duration.ofMinutes(2)).connect();
      try (LoadClient client = new JavaClient(library, library.records())) {
        Callers callers = callers(config);
        callers.fill(client, statistics, /* withRecords= */ true, /* withMap= */ true);

        for (List<String> cold = HOT_PACKAGES; !cold.isEmpty(); cold = notOptimized(place)) {
          assertThat(round)
              .as("rounds without C2 code for %s", cold)
              .isLessThan(MAX_WARM_UP_ROUNDS);
          runRound(callers, client);
        }
        System.out.println("C2 had compiled the hot packages after round " + round);
        for (int i = 0; i < COMPILED_ROUNDS; i++) {
          runRound(callers, client);
        }

        assertThat(callers.verify(client).wrongAnswers()).isEmpty();
        assertThat(servers).allMatch(ProcessHandle::isAlive);
      }
    }
  }

  private ClientConfig startNetwork(TestPackages packages, Workspace place, Path network)
      throws Exception {
    List<String> hosts = IntStream.range(0, MACHINES).mapToObj(Machines::host).toList();
    String _ =
        place.run(
            packages.command(
                "wcn",
                "wcn",
                "network",
                "init",
                "--gateway",
                "--host=" + String.join(",", hosts),
                "--out=" + network,
                "--base-port=" + basePort));
    for (String host : hosts) {
      ProcessBuilder server =
          packages.command("wcn-server", "wcn-server", "--dir=" + network.resolve(host));
      servers.add(place.startServer(host, server));
    }
    place.await(
        packages.command("wcn", "wcn", "network", "status", "--wait", "--dir=" + network), servers);
    String _ = place.awaitPort(hosts.getFirst(), basePort + GATEWAY_OFFSET, servers);
    return ClientConfig.read(network.resolve("client.json"));
  }

  private static Callers callers(ClientConfig config) {
    LoadSettings settings =
        new LoadSettings(
            /* records= */ 5,
            /* fields= */ 5,
            /* pageFields= */ 3,
            /* valueBytes= */ 101,
            /* readPercent= */ 50,
            /* mapPercent= */ 30,
            /* isVerified= */ true,
            Seeds.first(1));
    Namespace namespace = Namespace.ofKey(config.namespaceKey().orElseThrow().publicKey());
    return new Callers(CALLERS, namespace, settings);
  }

  /** A busy machine may fail an operation. The callers then accept either outcome. */
  private void runRound(Callers callers, LoadClient client) throws Exception {
    round++;
    long servedBefore = statistics.servedCount();
    AtomicInteger left = new AtomicInteger(ROUND_OPERATIONS);
    callers.run(CALLERS, client, statistics, Optional.empty(), () -> left.getAndDecrement() > 0);
    assertThat(statistics.wrongAnswers()).isEmpty();
    assertThat(statistics.servedCount() - servedBefore)
        .as(statistics.problems())
        .isGreaterThan(ROUND_OPERATIONS / 2);
    await().ignoreExceptionsInstanceOf(ErrorReplyException.class).until(this::checkGateway);
  }

  private static final class ErrorReplyException extends IOException {
    private static final long serialVersionUID = 1;

    ErrorReplyException(String reply) {
      super(reply);
    }
  }

  /** Writes values of many lengths through the first gateway, and reads them back. */
  private boolean checkGateway() throws IOException {
    StringBuilder requests = new StringBuilder();
    List<String> expected = new ArrayList<>();
    for (int key = 0; key < PIPELINED_KEYS; key++) {
      String value = (round + "-" + key + ".").repeat(1 + key % 20);
      requests.append("SET key%1$d %2$s\r\nGET key%1$d\r\n".formatted(key, value));
      expected.addAll(List.of("+OK", "$" + value.length(), value));
    }
    try (Socket gateway = new Socket(InetAddress.getLoopbackAddress(), basePort + GATEWAY_OFFSET)) {
      gateway.setSoTimeout(120_000);
      gateway.getOutputStream().write(requests.toString().getBytes(US_ASCII));
      gateway.shutdownOutput();
      List<String> replies =
          new String(gateway.getInputStream().readAllBytes(), US_ASCII).lines().toList();
      for (String reply : replies) {
        if (reply.startsWith("-")) {
          throw new ErrorReplyException(reply);
        }
      }
      assertThat(replies).isEqualTo(expected);
      return true;
    }
  }

  /** Returns the hot packages that have no code from C2 (tier 4) yet on the first machine. */
  private List<String> notOptimized(Workspace place) throws Exception {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    String pid = Long.toString(servers.getFirst().pid());
    // Each line has a number, the tier, a state and the method.
    String code = place.run(new ProcessBuilder(jcmd, pid, "Compiler.codelist"));
    return HOT_PACKAGES.stream()
        .filter(name -> !code.contains(" 4 0 network.wcn." + name + "."))
        .toList();
  }
}
