package network.wcn.devnet;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.metrics.PrometheusText;
import network.wcn.cli.Main;
import network.wcn.cli.file.NetworkFile;
import network.wcn.client.ClientNode;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.client.WcnClientBuilder;
import network.wcn.domain.Bytes;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.CommandRun;
import network.wcn.tck.process.TestPorts;

/**
 * Starts a network with five operators for a test, which changes it by commands, as people would.
 */
final class TestDevnet implements AutoCloseable {

  private final Path directory;
  private final Devnet devnet;

  /** Starts a new network, which keeps everything in {@code directory}. */
  TestDevnet(Path directory, String... options) {
    PackedServers.prepare();
    this.directory = directory;
    this.devnet = new Devnet(directory);
    String port =
        String.valueOf(TestPorts.reserve(TestPorts.MAX_COUNT) + DevnetApps.PORTS_BELOW_BASE);
    CommandRun _ =
        devnet(
            Stream.concat(Stream.of("--detach", "--base-port", port), Stream.of(options))
                .toArray(String[]::new));
  }

  Devnet devnet() {
    return devnet;
  }

  DevnetFile file() {
    return devnet.network().read();
  }

  /** Runs a command of {@code wcn devnet}; it must succeed. */
  CommandRun devnet(String... words) {
    return succeeded(triedDevnet(words));
  }

  /** Runs a command of {@code wcn devnet}, whatever comes of it. */
  CommandRun triedDevnet(String... words) {
    return run(Stream.of("devnet"), words, "--dir", directory.toString());
  }

  /** Runs a command as the owner; it must succeed. */
  CommandRun owner(String... command) {
    return succeeded(tried(command));
  }

  /** Runs a command as operator {@code number}, from 1 on; it must succeed. */
  CommandRun operator(int number, String... command) {
    return succeeded(
        tried(
            Stream.concat(Stream.of(command), Stream.of("--as", Integer.toString(number)))
                .toArray(String[]::new)));
  }

  /** Runs a command as the owner, whatever comes of it. */
  CommandRun tried(String... command) {
    return run(Stream.empty(), command, "--config", devnet.network().file().toString());
  }

  private static CommandRun run(Stream<String> first, String[] words, String... last) {
    return CommandRun.of(
        Main::commandLine,
        "",
        Stream.of(first, Stream.of(words), Stream.of(last))
            .flatMap(part -> part)
            .toArray(String[]::new));
  }

  private static CommandRun succeeded(CommandRun run) {
    assertEquals(ExitStatus.DONE, run.status(), run::told);
    return run;
  }

  /** Returns a process that has the variables of a server. */
  ProcessBuilder process(ServerName server, Class<?> main, String... arguments) {
    ProcessBuilder builder = ChildProcess.java(main, arguments);
    builder
        .environment()
        .putAll(new ServerCommand(directory, file()).settings(server, Program.JAVA));
    return builder;
  }

  /** Lets nodes wait less for each other when the keyspace changes. */
  void shortenWaits() {
    CommandRun _ =
        owner(
            "admin",
            "settings",
            "set",
            "--event-propagation-latency-ms",
            "1000",
            "--clock-skew-ms",
            "500",
            "--yes");
  }

  void allowUnlimitedTtls() {
    CommandRun _ = owner("admin", "settings", "set", "--max-ttl", "unlimited", "--yes");
    awaitEveryNode();
  }

  void allowVerifiedNamespaces() {
    CommandRun _ = owner("admin", "settings", "set", "--verified-namespaces", "true", "--yes");
    awaitEveryNode();
  }

  /** Returns what the contract says now. */
  JsonNode view() {
    return owner("admin", "view", "--json").json();
  }

  /** Changes which operators have servers here; the chain stays as it is. */
  void keep(List<DevnetFile.Operator> operators) {
    DevnetFile _ =
        devnet
            .network()
            .update(now ->
                new DevnetFile(
                    now.chain(), now.encryptionKey(), now.client(), operators, now.memoryMib()));
  }

  /** Waits until every node that runs serves from the contract's newest view. */
  void awaitEveryNode() {
    double newest = view().get("version").asDouble();
    DevnetFile now = file();
    for (DevnetFile.NamedServer server : now.servers()) {
      if (!server.name().isDatabase() && devnet.isRunning(server.name())) {
        await(server.name() + " does not know version " + newest)
            .until(() -> metric(server, "wcn_node_cluster_version") >= newest);
      }
    }
  }

  double metric(ServerName server, String name) {
    return metric(file().find(server), name);
  }

  /** Returns the sum of a metric over its labels; 0 while there is none. */
  static double metric(DevnetFile.NamedServer server, String name) {
    return Devnet.page(server.server().metricsPort(), "/metrics")
        .map(reply -> new PrometheusText(reply.body().toUtf8()).values(name).sum())
        .orElse(0.0);
  }

  WcnClient connect() {
    return clientBuilder().connect();
  }

  WcnClientBuilder clientBuilder() {
    Path file = devnet.network().file();
    return WcnClient.builder()
        .secretKey(DevnetFile.read(file).clientSecretKey())
        .bootstrap(NetworkFile.read(file).clientNodes().toArray(ClientNode[]::new));
  }

  Records records(WcnClient client) {
    return client.namespace(file().clientNamespaces().getFirst());
  }

  /** Writes {@code key-0} and so on, with {@code value-0} and so on. */
  static void write(Records records, int count) {
    for (int i = 0; i < count; i++) {
      records.set(Bytes.utf8("key-" + i), Bytes.utf8("value-" + i), ClientLoad.TTL);
    }
  }

  /** Returns the command lines of the network's processes, the chain's among them. */
  List<String> processes() {
    return ProcessHandle.allProcesses()
        .flatMap(process -> process.info().commandLine().stream())
        .filter(line -> line.contains(directory.toString()))
        .toList();
  }

  @Override
  public void close() {
    CommandRun _ = triedDevnet("stop");
  }
}
