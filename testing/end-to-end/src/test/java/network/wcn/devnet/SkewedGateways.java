package network.wcn.devnet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import network.wcn.gateway.Main;
import network.wcn.tck.process.ChildProcess;

/** Gateways of a devnet whose clocks are wrong. */
final class SkewedGateways implements AutoCloseable {
  static final String AHEAD = "+0.3s";
  static final String BEHIND = "-0.3s";

  private static final Pattern SERVING = Pattern.compile("\"Serving\".*\"port\":(\\d+),\"tls\"");

  private final TestDevnet network;
  private final List<ChildProcess> gateways = new ArrayList<>();

  /** Stops the devnet's own gateway, and lets keys live without a TTL. */
  SkewedGateways(TestDevnet network) {
    this.network = network;
    network.devnet().kill(ServerName.GATEWAY);
    network.allowUnlimitedTtls();
  }

  /** Starts a gateway, and returns its port. */
  String start(String clockOffset, String... javaOptions) throws IOException, InterruptedException {
    ProcessBuilder builder = network.process(ServerName.GATEWAY, Main.class);
    builder.command().addAll(1, List.of(javaOptions));
    builder.command().addAll(0, List.of("faketime", "-m", "-f", clockOffset));
    Map<String, String> variables = builder.environment();
    variables.put("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    variables.put("FAKETIME_FORCE_MONOTONIC_FIX", "0");
    variables.put("GATEWAY_PORT", "0");
    variables.remove("METRICS_SERVER_PORT");
    gateways.add(ChildProcess.start(builder));
    return gateways.getLast().awaitLine(SERVING).group(1);
  }

  /**
   * Each gateway is a child of faketime, which must exit by itself. If it is killed, it leaves a
   * semaphore behind, and a later faketime with the same process ID cannot start.
   */
  @Override
  public void close() {
    for (ChildProcess gateway : gateways) {
      gateway.handle().children().forEach(ProcessHandle::destroyForcibly);
      ProcessHandle _ = gateway.handle().onExit().join();
      gateway.close();
    }
  }
}
