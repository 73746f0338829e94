package network.wcn.app.network.health;

import java.util.List;
import java.util.stream.Stream;
import network.wcn.adapter.raft.VoterAddress;
import network.wcn.adapter.raft.VoterHealth;
import network.wcn.adapter.raft.VoterStatus;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.cli.contract.VoterTable;

/** Explains why the voters are unhealthy, or differ from those in the plan. */
public record VoterProblems(NetworkPlan plan, VoterTable table, List<MachineHealth> machines) {
  /** Returns whether no machine can be ready, because the voters have no network yet. */
  public boolean lacksNetwork() {
    return awaitsLoading() || isBootstrapping() || awaitsImport();
  }

  private boolean awaitsLoading() {
    return !table.hasMajority()
        && machines.stream().anyMatch(health -> health.isLoading() && health.machine().isVoter());
  }

  private boolean isBootstrapping() {
    List<VoterStatus> answers =
        table.voters().stream().flatMap(voter -> voter.status().stream()).toList();
    return !table.hasMajority()
        && !answers.isEmpty()
        && answers.stream().allMatch(status -> status.candidacy().isPresent());
  }

  private boolean awaitsImport() {
    return table
        .majorityStatus()
        .filter(group -> group.network().isEmpty() && group.candidacy().isEmpty())
        .isPresent();
  }

  private boolean hasMajorityOutOfReach() {
    long healthy = machines.stream().filter(MachineHealth::reportsHealthyVoter).count();
    return !table.hasMajority() && healthy > plan.voters().size() / 2;
  }

  /** Returns the problems, the most urgent first. */
  public List<String> list() {
    if (awaitsLoading()) {
      return Stream.concat(
              MachineHealth.problems(
                  machines.stream()
                      .filter(health -> health.isLoading() || !health.isReachable())
                      .toList())
                  .stream(),
              Stream.of("wait: the network starts when the machines have loaded their records"))
          .toList();
    }
    if (isBootstrapping()) {
      return bootstrapProblems();
    }
    if (awaitsImport()) {
      return List.of(
          "the voters have no network; run wcn admin import (docs/operate/recovery.md#restore-the-voters)");
    }
    if (hasMajorityOutOfReach()) {
      // Omit the usual advice to restore the voters, because they still have a majority.
      return Stream.concat(
              Stream.of(
                  "the machines say that the voters have a majority, but no majority is reachable from here"),
              table.voters().stream().flatMap(voter -> VoterTable.adviceFor(voter).stream()))
          .toList();
    }
    return Stream.concat(table.advice().stream(), unadmittedVoters()).toList();
  }

  /**
   * Returns what the bootstrap is waiting for. The usual advice to restore the voters would be
   * wrong here.
   */
  private List<String> bootstrapProblems() {
    List<VoterHealth> unreachable =
        table.voters().stream().filter(voter -> voter.status().isEmpty()).toList();
    if (unreachable.isEmpty()) {
      return table.voters().stream()
          .flatMap(voter -> VoterTable.adviceFor(voter).stream())
          .toList();
    }
    List<VoterAddress> addresses = unreachable.stream().map(VoterHealth::address).toList();
    List<Machine> awaited =
        plan.machines().stream().filter(machine -> addresses.contains(machine.voter())).toList();
    return Stream.concat(
            Stream.of(
                "the network bootstraps once all of its initial voters are running; waiting for "
                    + NetworkPlan.hosts(awaited)),
            unreachable.stream().flatMap(voter -> VoterTable.adviceFor(voter).stream()))
        .toList();
  }

  private Stream<String> unadmittedVoters() {
    return table.hasMajority()
        ? plan.votersOutside(table.members()).stream()
            .map(machine -> machine.host() + ": its voter is not a member of the group yet")
        : Stream.empty();
  }
}
