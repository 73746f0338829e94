package network.wcn.gateway.connection;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.gateway.request.Unsupported;
import network.wcn.gateway.resp.Reply;
import network.wcn.port.metrics.Metrics;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts refused commands, and logs each kind once, because many libraries hide errors. Safe for
 * use by many threads.
 */
final class Refusals {
  private static final Logger log = LoggerFactory.getLogger(Refusals.class);

  private static final String UNKNOWN = "ERR unknown command '";
  private static final Pattern UNKNOWN_NAME =
      Pattern.compile(UNKNOWN + Unsupported.LOGGABLE_NAME + "'");

  private static final int MAX_KINDS_PER_CAUSE = 128;
  private static final int MAX_LOGGED_CHARACTERS = 300;

  private final Metrics metrics;
  private final Map<Unsupported, Set<String>> logged = new ConcurrentHashMap<>();

  Refusals(Metrics metrics) {
    this.metrics = metrics;
  }

  /** Counts and logs an error if it is a refusal. */
  void record(String command, Reply.Failure error) {
    String text = error.text();
    if (text.startsWith(UNKNOWN)) {
      // Log the reply only up to the command's name, because the rest repeats the client's data.
      Matcher name = UNKNOWN_NAME.matcher(text);
      record(command, Unsupported.COMMAND, name.lookingAt() ? name.group() : "ERR unknown command");
    } else {
      Unsupported.causeOf(error)
          .ifPresent(cause ->
              record(
                  command,
                  cause,
                  text.substring(0, Math.min(text.length(), MAX_LOGGED_CHARACTERS))));
    }
  }

  private void record(String command, Unsupported cause, String reply) {
    metrics
        .counter("wcn_gateway_refusals_total", "command", command, "cause", cause.label())
        .increment();
    Set<String> kinds = logged.computeIfAbsent(cause, _ -> ConcurrentHashMap.newKeySet());
    if (kinds.size() < MAX_KINDS_PER_CAUSE && kinds.add(command + " " + reply)) {
      log.atWarn()
          .addKeyValue("command", command)
          .addKeyValue("reply", reply)
          .addKeyValue("cause", cause.reason())
          .addKeyValue("remedy", cause.remedy())
          .log("Refused a command; repeats are only counted");
    }
  }
}
