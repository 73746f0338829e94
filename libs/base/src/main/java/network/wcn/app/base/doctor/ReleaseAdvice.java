package network.wcn.app.base.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;

/**
 * Derives upgrade advice from a node's status page, for the status and doctor commands.
 *
 * @param page {@code /status} or {@code /status/cluster}; it has no release information if the node
 *     is older than 0.7.0
 */
public record ReleaseAdvice(JsonNode page) {
  /** The JSON member of these pages that holds the release information. */
  public static final String MEMBER = "release";

  private static Optional<Release> releaseIn(JsonNode text) {
    try {
      return Optional.ofNullable(text.textValue()).map(Release::parse);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private NetworkReleases releases() {
    JsonNode member = page.path(MEMBER);
    try {
      return new NetworkReleases(
          releaseIn(member.path("finalized")),
          releaseIn(member.path("required"))
              .map(release ->
                  new NetworkReleases.Required(
                      release,
                      Instant.parse(member.path("required_by").asText()).getEpochSecond())));
    } catch (DateTimeException | IllegalArgumentException _) {
      return NetworkReleases.NONE;
    }
  }

  /**
   * Returns a server's release. Reference servers, recognized by the missing readiness field, use
   * another version scheme and yield empty.
   */
  private static Optional<Release> releaseOf(JsonNode server) {
    return server.has("ready") ? releaseIn(server.path("version")) : Optional.empty();
  }

  private static Stream<JsonNode> serversOf(JsonNode operator) {
    return Stream.concat(
        operator.path("nodes").valueStream(), Stream.of(operator.path("database")));
  }

  /** Returns the release that all servers of the cluster page run, if it is not finalized yet. */
  public Optional<Release> toFinalize() {
    List<Optional<Release>> running =
        page.path("operators")
            .valueStream()
            .flatMap(ReleaseAdvice::serversOf)
            .map(ReleaseAdvice::releaseOf)
            .toList();
    if (!page.has(MEMBER) || running.contains(Optional.<Release>empty())) {
      return Optional.empty();
    }
    List<Release> series =
        running.stream().flatMap(Optional::stream).map(Release::withoutPatch).distinct().toList();
    return series.size() == 1
        ? Optional.of(series.getFirst()).filter(releases()::canFinalize)
        : Optional.empty();
  }

  /** Returns what an operator of the cluster page has to do about the required release. */
  public Optional<String> upgradeOf(JsonNode operator, Instant now) {
    return serversOf(operator)
        .flatMap(server -> releaseOf(server).stream())
        .min(Release::compareTo)
        .flatMap(oldest -> upgradeFrom(oldest, now));
  }

  private Optional<String> upgradeFrom(Release installed, Instant now) {
    return releases()
        .unmetBy(installed)
        .map(required -> {
          Instant deadline = Instant.ofEpochSecond(required.deadlineSeconds());
          return "upgrade from %s: the network requires release %s %s %s"
              .formatted(
                  installed, required.release(), now.isBefore(deadline) ? "by" : "since", deadline);
        });
  }

  /** Adds a warning if the node that served the page is older than the required release. */
  public void examine(Checkup checkup, Instant now) {
    upgradeOfNode(now).ifPresent(advice -> checkup.recommend("release", false, advice, ""));
  }

  /** Returns what the node that served the page has to do about the required release. */
  public Optional<String> upgradeOfNode(Instant now) {
    return releaseIn(page.path(MEMBER).path("installed"))
        .flatMap(installed -> upgradeFrom(installed, now));
  }
}
