package network.wcn.simulator.bug;

import java.util.List;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.world.World;

/** Lists the {@link SeededBugs} of compare-and-set and key listings. */
final class CompareAndSetBugs {
  static final List<SeededBug> ALL =
      List.of(
          bug("aPromiseIsNotKept", 0, "Acceptor", "? promised.isAfter(ballot)", "? false"),
          bug(
              "oneBallotIsPromisedTwice",
              2,
              "Acceptor",
              "!ballot.isAfter(promised)",
              "promised.isAfter(ballot)"),
          bug(
              "anyAcceptedLogIsTaken",
              0,
              "BallotRound",
              ".reduce(StoredRecord::merge)",
              ".findFirst()"),
          bug("aRetryIsDecidedAgain", 0, "DecisionLog", "earlier.id == request.id()", "false"),
          bug(
              "aChosenWriteIsNotCommitted",
              0,
              "CompareAndSetCoordination",
              "uncommitted.isEmpty()",
              "true"),
          bug(
              "differingRecordsAreNotRead",
              11,
              "CompareAndSetCoordination",
              ".count() == 1",
              ".count() >= 1"),
          bug(
              "aRefusalIsNotLogged",
              1,
              "DecisionLog",
              "!expected.isNone() && currentVersion.isAfter(expected)",
              "true"),
          bug("anOldWriteStaysInTheLog", 98, "DecisionLog", ".withoutOldWrite(now)", ""),
          bug(
              "oneReplicaMakesAKeySure",
              1,
              "ListCoordination",
              "byName.putIfAbsent(key.unsure(), key.unsure());",
              "byName.put(key.unsure(), key);"),
          bug(
              "aListingHearsAMinority",
              6,
              "ListCoordination",
              "keyspace.replicaCount() / 2",
              "keyspace.replicaCount() - 1"),
          bug(
              "anIncrementBuildsOnATtlChange",
              0,
              "DecisionLog",
              "observed.keepsTwoVersions()",
              "false"),
          bug("aTurnIsIgnored", 0, "Turn", "holdMillis > 0 &&", "false &&"));

  private CompareAndSetBugs() {}

  private static SeededBug bug(String name, int seed, String file, String line, String broken) {
    return new SeededBug(
        name, seed, file, line, broken, SimulationSettings.DEFAULT, World.Kind.COMPARE_AND_SET);
  }
}
