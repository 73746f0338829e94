package network.wcn.cli.contract;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import network.wcn.app.base.command.Output;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command-line arguments with which the owner or a vote announces a required release. */
public final class RequiredReleaseOptions {
  private static final String NONE = "none";

  @Parameters(
      paramLabel = "RELEASE",
      description = "A release such as 0.8.0, or none to withdraw the announcement.")
  private String release = NONE;

  @Option(
      names = "--by",
      paramLabel = "DATE",
      description = "The day by whose start, in UTC, it must be installed, such as 2027-03-01.")
  private Optional<String> date = Optional.empty();

  /** Returns the announcement, or empty to withdraw it. */
  public Optional<NetworkReleases.Required> required(Output output) {
    if (release.equalsIgnoreCase(NONE)) {
      if (date.isPresent()) {
        throw output.wrongUsage("--by needs a release, not none");
      }
      return Optional.empty();
    }
    Release parsed = output.checked(() -> Release.parse(release));
    String day =
        date.orElseThrow(() -> output.wrongUsage("pass --by with a date, such as 2027-03-01"));
    NetworkReleases.Required required =
        output.checked(() -> new NetworkReleases.Required(parsed, startOf(day)));
    if (deadlineOf(required).isBefore(Instant.now())) {
      output.warn(
          day + " has begun already, so operators without this release are overdue at once");
    }
    return Optional.of(required);
  }

  private static long startOf(String day) {
    try {
      return LocalDate.parse(day).atStartOfDay().toEpochSecond(ZoneOffset.UTC);
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException("--by must be a date such as 2027-03-01, got " + day, e);
    }
  }

  public static Instant deadlineOf(NetworkReleases.Required required) {
    return Instant.ofEpochSecond(required.deadlineSeconds());
  }
}
