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
              0,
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
              0,
              "KeyCoordination",
              "!LogStatus.areSettled(statuses)",
              "false"),
          bug(
              "aCompareAndSetIgnoresAnOpenUpdate",
              1,
              "CompareAndSetCoordination",
              "LogStatus.areSettled(keyLogStatuses)",
              "true"),
          bug("differingViewsAreNotRead", 0, "KeyViewMerge", "distinct.size() == 1", "true"),
          bug(
                  "aWriteAfterAClearIsBackdated",
                  1,
                  "KeyDecision",
                  "Math.max(currentMicros, rangeFloor.micros())",
                  "currentMicros")
              .under(Hazard.RANGE_WRITES),
          bug(
                  "aReadOvertakesALocalUpdate",
                  112,
                  "SimulatedDatabase",
                  "pendingUpdates.contains(request.selection().key())",
                  "pendingUpdates.size() < 0")
              .in(SimulationSettings.DEFAULT.withOperators(1)),
          bug(
                  "aLegacyTtlIsIgnored",
                  0,
                  "MapDraft",
                  "applies ? legacyTtls.ofMap()",
                  "false ? legacyTtls.ofMap()")
              .under(Hazard.OLDER_HASHES),
          bug("aRangeWriteIsNeverSwept", 65, "MapSweep", "!sweep.version.isNone()", "false")
              .under(Hazard.RANGE_WRITES));

  private KeyBugs() {}

  private static SeededBug bug(String name, int seed, String file, String line, String broken) {
    return new SeededBug(
        name, seed, file, line, broken, SimulationSettings.DEFAULT, World.Kind.KEYS);
  }
}
