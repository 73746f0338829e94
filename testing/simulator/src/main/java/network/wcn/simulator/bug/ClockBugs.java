package network.wcn.simulator.bug;

import java.util.List;
import network.wcn.simulator.ClockSimulation;
import network.wcn.simulator.world.World;

/** Lists the {@link SeededBugs} that only show after a clock correction. */
final class ClockBugs {
  static final List<SeededBug> ALL =
      List.of(
          bug(
              "futureVersionsAreErased",
              1,
              "Retention",
              "if (expires(header)) {",
              "if (header.version().unixSeconds() > nowUnixSeconds + 360) { return Verdict.REMOVE; } if (expires(header)) {"),
          bug(
              "ignoredWritesAreAcknowledged",
              1,
              "FutureVersions",
              "return isFuture",
              "return false && isFuture"),
          bug(
              "theHighestVersionHidesSmallCorrections",
              1,
              "FutureVersions",
              "!isAhead(bound.get(), nowUnixSeconds)",
              "!isFarAhead(bound.get(), nowUnixSeconds)"),
          bug(
              "smallCorrectionsGoUnnoticed",
              1,
              "FutureVersions",
              "latestUnixSeconds > nowUnixSeconds + SKEW_SECONDS",
              "false"),
          bug(
              "aRetryOverwritesALaterWrite",
              1,
              "Overwrite",
              "other.id().equals(id) || isReplacedBy(other.id(), now)",
              "false"),
          bug(
              "futureRequestsStayInTheLog",
              1,
              "KeyLog",
              "FutureVersions.isFarAhead(horizon, now)",
              "false"),
          bug(
              "aSecondClockCorrectionSuppressesWrites",
              28,
              "Overwrite",
              "!FutureVersions.isAhead(other.time(), nowUnixSeconds)",
              "true"));

  private ClockBugs() {}

  private static SeededBug bug(String name, int seed, String file, String line, String broken) {
    return new SeededBug(
        name, seed, file, line, broken, ClockSimulation.SETTINGS, World.Kind.WITH_CLOCK_JUMPS);
  }
}
