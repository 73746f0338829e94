package network.wcn.app.node.service.repair;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.app.base.command.Printable;
import network.wcn.app.base.doctor.Checkup;

/**
 * Explains a node's {@link RepairPage} for status and doctor commands.
 *
 * @param repair missing if the node runs an older release, or has not answered
 */
public record RepairAdvice(JsonNode repair) {
  /** The name of the repair section in a node's {@code /status} page. */
  public static final String MEMBER = "repair";

  static final String REFERENCE = "legacy";
  static final String OVERDUE = "holds_up_gc";
  static final String REFERENCE_PEERS = "legacy_peers";
  static final String REFERENCE_DATABASE = "legacy_database";

  public static RepairAdvice of(JsonNode statusPage) {
    return new RepairAdvice(statusPage.path(MEMBER));
  }

  /** Returns the progress while the database is catching up. */
  public Optional<String> catchUpProgress() {
    if (repair.path("caught_up").asBoolean(true)) {
      return Optional.empty();
    }
    String problems =
        peers()
            .filter(peer -> peer.hasNonNull("problem"))
            .map(peer -> "; " + nameOf(peer) + ": " + Printable.line(peer.get("problem").asText()))
            .collect(Collectors.joining());
    return Optional.of(
        String.format(
            Locale.ROOT,
            "catching up on missed writes (%,d records compared, %,d fetched%s)",
            repair.path("compared_records").asLong(),
            repair.path("fetched_records").asLong(),
            problems));
  }

  /** Returns the reason, if it is unknown whether the database has missed writes. */
  public Optional<String> reasonCatchUpIsUnknown() {
    return Optional.ofNullable(repair.path("unknown_reason").textValue())
        .map(reason ->
            "it is unknown whether writes were missed, because "
                + switch (reason) {
                  case REFERENCE_DATABASE -> "the database runs the reference, or is in a switch";
                  case REFERENCE_PEERS ->
                      "too few replicas can be compared: these run the reference: "
                          + referencePeerNames();
                  default -> Printable.line(reason);
                });
  }

  private String referencePeerNames() {
    return peers()
        .filter(peer -> peer.path("state").asText().equals(REFERENCE))
        .map(RepairAdvice::nameOf)
        .collect(Collectors.joining(", "));
  }

  /** Returns advice for each replica that delays tombstone GC. */
  public List<String> adviceOnLaggingReplicas() {
    return peers()
        .filter(peer -> peer.path("state").asText().equals(OVERDUE))
        .map(peer ->
            "tombstone GC is waiting for %s, which costs about %d MB of disk space. Start that machine, or run wcn network replace or wcn network remove"
                .formatted(
                    nameOf(peer), Math.ceilDiv(repair.path("held_bytes").asLong(), 1_000_000)))
        .toList();
  }

  /** Adds the findings, whose names start with {@code prefix}. */
  public void examine(Checkup checkup, String prefix) {
    if (!repair.isMissingNode()) {
      checkup.recommend(
          prefix + "redundancy",
          catchUpProgress().or(this::reasonCatchUpIsUnknown).isEmpty(),
          catchUpProgress()
              .or(this::reasonCatchUpIsUnknown)
              .orElse("no missed writes to catch up on"),
          reasonCatchUpIsUnknown().isPresent()
              ? "keep a node running while the database restarts; see docs/deploy/mixed-networks.md#missed-writes"
              : "do not stop another replica until this one has caught up");
      adviceOnLaggingReplicas()
          .forEach(advice -> checkup.recommend(prefix + "tombstone GC", false, advice, ""));
    }
  }

  private Stream<JsonNode> peers() {
    return repair.path("peers").valueStream();
  }

  private static String nameOf(JsonNode peer) {
    return Printable.line(peer.path("name").asText(peer.path("id").asText()));
  }
}
