package network.wcn.simulator.bug;

import java.util.List;
import network.wcn.simulator.AbsenceSimulation;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.world.World;

/** Lists the {@link SeededBugs} that only show after a replica was away for a long time. */
final class AbsenceBugs {
  static final List<SeededBug> ALL =
      List.of(
          bug(
              "tombstonesArePurgedByTheClock",
              4,
              "RepairHistory",
              "Peer::settledSeconds",
              "peer -> nowUnixSeconds"),
          bug(
              "repairSkipsMissedWrites",
              3,
              "RepairSession",
              "missed.add(new RepairReply.Row(key, record))",
              "{}"),
          bug(
                  "anOverloadedPeerIsTakenForTheReference",
                  23,
                  "RepairReply",
                  "releases.isNative()",
                  "false")
              .under(Hazard.UNANSWERED_REPAIRS),
          bug("tombstonesAreKeptForEver", 1, "RepairHistory", "Peer::settledSeconds", "peer -> 0"));

  private AbsenceBugs() {}

  private static SeededBug bug(String name, int seed, String file, String line, String broken) {
    return new SeededBug(
        name, seed, file, line, broken, AbsenceSimulation.SETTINGS, World.Kind.WITH_ABSENCES);
  }
}
