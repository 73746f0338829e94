package network.wcn.devnet;

import static network.wcn.harness.Waiting.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import network.wcn.app.base.http.HttpReply;
import network.wcn.app.base.metrics.PrometheusText;
import network.wcn.bench.compare.Machines;
import network.wcn.bench.compare.Workspace;
import network.wcn.tck.process.TestPorts;

/** The servers of a benchmark of relays, each a process with the options of the packages. */
final class RelayStage implements AutoCloseable {

  private final Workspace place;

  /** A relay, whose metrics are on the next port. */
  record Running(int port, ProcessHandle process) {
    String url() {
      return "ws://127.0.0.1:" + port;
    }

    double metric(String name) {
      return new PrometheusText(Devnet.page(port + 1, "/metrics").orElseThrow().body().toUtf8())
          .values(name)
          .sum();
    }
  }

  RelayStage(Path directory) throws IOException {
    this.place = new Workspace(directory);
  }

  /** Starts three of {@code wcn server}, and returns the variables of their client. */
  Map<String, String> startMachines() throws IOException, InterruptedException {
    Machines machines = Machines.start(place, 3, TestPorts.reserve(TestPorts.MAX_COUNT));
    return Map.of("WCN_CONFIG", machines.clientFile().toString());
  }

  Running startRelay(Map<String, String> variables) throws IOException {
    int port = TestPorts.reserve(2);
    ProcessBuilder relay = place.wcn("relay");
    relay.environment().put("EVENT_LOOPS", "1");
    relay.environment().putAll(variables);
    relay
        .environment()
        .putAll(
            Map.of(
                "RELAY_PORT",
                String.valueOf(port),
                "METRICS_SERVER_PORT",
                String.valueOf(port + 1),
                "RELAY_MAX_REQUESTS_PER_SEC",
                "100000",
                "RELAY_MAX_SUBSCRIPTIONS",
                "100000"));
    ProcessHandle process = place.startServer("relay-" + port, relay);
    await("a relay is not ready")
        .atMost(Duration.ofMinutes(2))
        .until(() -> Devnet.page(port + 1, "/health/ready").filter(HttpReply::isOk).isPresent());
    return new Running(port, process);
  }

  @Override
  public void close() {
    place.close();
  }
}
