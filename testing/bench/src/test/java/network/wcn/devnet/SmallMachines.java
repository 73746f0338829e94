package network.wcn.devnet;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static network.wcn.harness.Waiting.await;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import network.wcn.app.base.http.HttpPage;
import network.wcn.app.base.http.HttpReply;
import network.wcn.app.base.metrics.PrometheusText;
import network.wcn.bench.compare.Machines;
import network.wcn.bench.compare.Workspace;
import network.wcn.client.ClientConfig;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;

/**
 * Machines with gateway and relay, started by the launcher with a budget of {@code -Dwcn.memory}
 * MiB. The kernel does not enforce that budget, so benchmarks compare it with what it reports.
 */
final class SmallMachines implements AutoCloseable {
  static final int MEMORY_MIB = Integer.getInteger("wcn.memory", 1024);

  private static final Path CHECKOUT =
      Path.of(System.getProperty("wcn.checkout", ProjectDirectory.root().toString()));
  private static final int BASE_PORT = 25_100;
  private static final int RELAY_OFFSET = 40;
  private static final int GATEWAY_OFFSET = 41;

  /** With less memory in a container, Java chooses the serial collector. */
  private static final int MIN_G1_MIB = 1792;

  private final Workspace place;
  private final Machines machines;
  private final int count;

  SmallMachines(Path directory, int count) throws IOException, InterruptedException {
    this.place = new Workspace(directory, CHECKOUT);
    this.machines = Machines.create(place, count, BASE_PORT, "--gateway", "--relay");
    this.count = count;
  }

  /** Returns when the network serves. */
  void start() throws IOException, InterruptedException {
    for (int machine = 0; machine < count; machine++) {
      startNext();
    }
    machines.awaitReady();
  }

  /** Starts another machine as soon as its directory is written. */
  void startNext() throws IOException {
    int next = processes().size();
    await().until(() -> Files.exists(folder(next).resolve("gateway.env")));
    String options =
        "-XX:MaxRAM=%dm -XX:+Use%sGC"
            .formatted(MEMORY_MIB, MEMORY_MIB < MIN_G1_MIB ? "Serial" : "G1");
    machines.startMachine(
        next,
        variables -> variables.merge("WCN_JAVA_OPTS", options, (given, own) -> own + " " + given));
  }

  Path folder(int machine) {
    return machines.folder(machine);
  }

  String run(String... words) throws IOException, InterruptedException {
    return machines.runNetworkCommand(words);
  }

  List<ProcessHandle> processes() {
    return machines.processes();
  }

  WcnClient connect() {
    return WcnClient.builder().config(ClientConfig.read(machines.clientFile())).connect();
  }

  String relayUrl() {
    return "ws://127.0.0.1:" + (BASE_PORT + RELAY_OFFSET);
  }

  /** Sends one command to the first gateway, and returns the first line of the reply. */
  String redis(Bytes... words) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), BASE_PORT + GATEWAY_OFFSET)) {
      OutputStream out = new BufferedOutputStream(socket.getOutputStream());
      out.write(("*" + words.length + "\r\n").getBytes(US_ASCII));
      for (Bytes word : words) {
        out.write(("$" + word.size() + "\r\n").getBytes(US_ASCII));
        out.write(word.unsafeArray());
        out.write("\r\n".getBytes(US_ASCII));
      }
      out.flush();
      socket.shutdownOutput();
      String start = new String(socket.getInputStream().readNBytes(200), US_ASCII);
      socket.getInputStream().transferTo(OutputStream.nullOutputStream());
      return start.lines().findFirst().orElse("connection closed");
    }
  }

  /** Returns a number from the kernel's status of a machine; sizes are in KiB. */
  long status(int machine, String name) throws IOException {
    String status =
        Files.readString(Path.of("/proc/" + processes().get(machine).pid() + "/status"));
    return Long.parseLong(
        Pattern.compile(name + ":\\s*(\\d+)")
            .matcher(status)
            .results()
            .findFirst()
            .orElseThrow(() -> new AssertionError(folder(machine) + " has ended"))
            .group(1));
  }

  double metric(int machine, String name) {
    int port = Machines.metricsPort(BASE_PORT, machine);
    HttpReply page = HttpPage.getLocal(port, "/metrics", Duration.ofMinutes(1)).orElseThrow();
    return new PrometheusText(page.body().toUtf8()).values(name).sum();
  }

  static Bytes incompressible(int sizeBytes) {
    byte[] value = new byte[sizeBytes];
    ThreadLocalRandom.current().nextBytes(value);
    return Bytes.wrap(value);
  }

  @Override
  public void close() {
    place.close();
  }
}
