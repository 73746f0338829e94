package network.wcn.gateway.connection;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.wcn.gateway.resp.Reply;
import network.wcn.port.metrics.Metrics;

/** Counts and times commands. Safe for use by many threads. */
final class CommandMetrics {
  private final Metrics metrics;
  private final Map<String, Metrics.Summary> durations = new ConcurrentHashMap<>();

  CommandMetrics(Metrics metrics) {
    this.metrics = metrics;
  }

  void record(String command, Reply reply, long elapsedNanos) {
    durations
        .computeIfAbsent(
            command, _ -> metrics.summary("wcn_gateway_command_seconds", "command", command))
        .observe(elapsedNanos / 1e9);
    if (reply instanceof Reply.Failure(String text)) {
      String code = text.substring(0, text.indexOf(' '));
      metrics.counter("wcn_gateway_errors_total", "command", command, "code", code).increment();
    }
  }
}
