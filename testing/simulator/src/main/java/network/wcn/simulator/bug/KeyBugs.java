package network.wcn.simulator.bug;

import java.util.List;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.world.World;

/** Lists the {@link SeededBugs} of atomic keys. */
final class KeyBugs {
  static final List<SeededBug> ALL =
      List.of(
          bug(
              "aPromiseForAKeyIsNotKept",
              1,
              "KeyAcceptor",
              "when !promised.isAfter(ballot)",
              "when !ballot.isNone()"),
          bug(
              "anUncommittedUpdateIsDropped",
              0,
              "KeyCoordination",
              "!isCommitted(votes, promises)",
              "false"),
          bug("aRetriedUpdateIsDecidedAgain", 0, "KeyDecision", "earlier.isPresent()", "false"),
          bug(
              "anUpdateIgnoresAnOpenCompareAndSet",
              19,
              "KeyCoordination",
              "!LogStatus.areSettled(statuses)",
              "false"),
          bug(
              "aCompareAndSetIgnoresAnOpenUpdate",
              3,
              "CompareAndSetCoordination",
              "LogStatus.areSettled(keyLogStatuses)",
              "true"),
          bug("differingViewsAreNotRead", 1, "KeyViewMerge", "distinct.size() == 1", "true"),
          bug(
                  "aWriteAfterAClearIsBackdated",
                  0,
                  "KeyDecision",
                  "Math.max(currentMicros, rangeFloor.micros())",
                  "currentMicros")
              .under(Hazard.RANGE_WRITES),
          bug(
                  "aReadOvertakesALocalUpdate",
                  257,
                  "SimulatedDatabase",
                  "pendingUpdates.contains(request.selection().key())",
                  "pendingUpdates.size() < 0")
              .in(SimulationSettings.DEFAULT.withOperators(1)),
          bug(
                  "aLegacyTtlIsIgnored",
                  2,
                  "MapDraft",
                  "applies ? legacyTtls.ofMap()",
                  "false ? legacyTtls.ofMap()")
              .under(Hazard.OLDER_HASHES),
          bug("aRangeWriteIsNeverSwept", 49, "MapSweep", "!sweep.version.isNone()", "false")
              .under(Hazard.RANGE_WRITES));

  private KeyBugs() {}

  private static SeededBug bug(String name, int seed, String file, String line, String broken) {
    return new SeededBug(
        name, seed, file, line, broken, SimulationSettings.DEFAULT, World.Kind.KEYS);
  }
}
