package network.wcn.simulator.bug;

import java.util.List;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.world.World;

/** Lists the {@link SeededBugs} of compare-and-set and key listings. */
final class CompareAndSetBugs {
  static final List<SeededBug> ALL =
      List.of(
          bug("aPromiseIsNotKept", 0, "KeyAcceptor", "promised.isAfter(accept.ballot())", "false"),
          bug(
              "oneBallotIsPromisedTwice",
              1,
              "KeyAcceptor",
              "request.ballot().isAfter(promised)",
              "!promised.isAfter(request.ballot())"),
          bug("anyAcceptedLogIsTaken", 1, "BallotRound", "Collections.max(", "Collections.min("),
          bug("aRetryIsDecidedAgain", 0, "RecordUpdate", "earlier.isPresent()", "false"),
          bug(
              "aChosenWriteIsNotCommitted",
              0,
              "KeyCoordination",
              "if (!isCommitted) {",
              "if (false) {"),
          bug(
              "differingRecordsAreNotRead",
              2,
              "KeyViewMerge",
              "view.named().get(index).equals(named.get(index))",
              "true"),
          bug(
              "aRefusalIsNotLogged",
              0,
              "RecordUpdate",
              "return new Proposal(\n        isFinal",
              "return new Proposal(true"),
          bug(
              "oneReplicaMakesAKeySure",
              3,
              "ListCoordination",
              "byName.putIfAbsent(key.unsure(), key.unsure());",
              "byName.put(key.unsure(), key);"),
          bug(
              "aListingHearsAMinority",
              88,
              "ListCoordination",
              "keyspace.replicaCount() / 2",
              "keyspace.replicaCount() - 1"),
          bug("aTurnIsIgnored", 0, "Turn", "holdMillis > 0 &&", "false &&"));

  private CompareAndSetBugs() {}

  private static SeededBug bug(String name, int seed, String file, String line, String broken) {
    return new SeededBug(
        name, seed, file, line, broken, SimulationSettings.DEFAULT, World.Kind.COMPARE_AND_SET);
  }
}
