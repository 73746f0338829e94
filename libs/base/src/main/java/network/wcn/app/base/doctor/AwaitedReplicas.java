package network.wcn.app.base.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import network.wcn.app.base.command.Printable;

/**
 * Says for whom a refill waits, and how to accept that they do not come back.
 *
 * @param names of the operators or machines; none if the refill waits for nobody
 * @see "docs/operate/recovery.md#recovering-from-a-full-outage"
 */
public record AwaitedReplicas(List<String> names) {
  /** The member of a node's page {@code /status} that lists them. */
  public static final String MEMBER = "refill_awaits";

  /** The command that accepts the loss, beside a database that runs as a server of its own. */
  public static final String RELEASE = "wcn db release";

  /** The same on a machine of a private network. */
  public static final String RELEASE_ON_MACHINE = "wcn-server db release";

  /** Removes control characters, since other operators have written the names. */
  public AwaitedReplicas {
    names = names.stream().map(Printable::line).toList();
  }

  /** Reads them from a page that has {@link #MEMBER}. */
  public static AwaitedReplicas of(JsonNode page) {
    return new AwaitedReplicas(
        page.path(MEMBER)
            .valueStream()
            .map(operator -> operator.path("name").asText(operator.path("id").asText()))
            .toList());
  }

  /** Returns the problem and what to do about it; nothing if the refill waits for nobody. */
  public Optional<String> advice(String releaseCommand) {
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("its database has lost data, and waits for %s, which may hold the only copy of"
                    + " some records. Start the servers that are down. To accept the loss of those"
                    + " records instead, run this on the waiting machine: %s")
                .formatted(String.join(" and ", names), releaseCommand));
  }
}
