package network.wcn.cli.transport;

import java.time.Duration;
import picocli.CommandLine.Option;

/** Options of {@code test-server} and {@code test-client} that limit their connections. */
final class ConnectionOptions {
  @Option(
      names = {"-c", "--connection-timeout-ms"},
      description = "How long a connection may take to open (default ${DEFAULT-VALUE}).")
  private long connectionTimeout;

  @Option(
      names = {"-r", "--max-concurrent-rpcs"},
      description =
          "Maximum concurrent calls, per server or per client connection (default ${DEFAULT-VALUE}).")
  private int maxConcurrentRpcs = 10_000;

  @Option(
      names = "--max-idle-connection-timeout-ms",
      description = "Idle time after which a connection is closed (default ${DEFAULT-VALUE}).")
  private long idleTimeout = 500;

  ConnectionOptions(Duration timeout) {
    connectionTimeout = timeout.toMillis();
  }

  Duration timeout() {
    return Duration.ofMillis(connectionTimeout);
  }

  int maxConcurrentRpcs() {
    return maxConcurrentRpcs;
  }

  Duration idleTimeout() {
    return Duration.ofMillis(idleTimeout);
  }
}
