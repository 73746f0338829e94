package network.wcn.app.network;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.network.folder.Instructions;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.health.MachineHealth;
import network.wcn.app.network.plan.HostSpec;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.Machine.Stage;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.running.RunningNetwork;
import network.wcn.domain.keyspace.Layout;
import network.wcn.domain.membership.ContractView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code wcn network remove}: moves the data and the voter roles of machines to the remaining ones.
 */
@Command(
    name = "remove",
    description = {
      "Removes machines, after the others have copied their data.",
      "If possible, keep the machines running until the command finishes. To cancel an"
          + " unfinished add, run remove with the same hosts."
    })
final class RemoveCommand implements Callable<Integer> {
  @Mixin private ChangeOptions options = new ChangeOptions();

  @Parameters(
      arity = "1..*",
      paramLabel = "HOST",
      description = "Machine to remove, as shown by wcn network status.")
  private List<String> hosts = List.of();

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "Replication factor after the change, 3 or 5.")
  private Optional<Integer> replicas = Optional.empty();

  @Override
  public Integer call() throws IOException {
    List<HostSpec> specs = options.checked(() -> hosts.stream().map(HostSpec::parse).toList());
    options.run((plan, network) ->
        remove(specs.stream().map(spec -> plan.machine(spec.host())).toList(), plan, network));
    return ExitStatus.DONE;
  }

  private String remove(List<Machine> toRemove, NetworkPlan before, RunningNetwork network)
      throws IOException {
    NetworkPlan marked = before.withStage(toRemove, Stage.REMOVING);
    requireEnoughMachines(marked, network.view());
    if (toRemove.stream().anyMatch(Machine::isStaying)) {
      requireAllData(marked, network);
    }
    NetworkPlan plan = marked.withVotersChosen();
    NetworkDirectory directory = options.directory();
    network.saveMachines(plan);
    options.instruct(new Instructions(directory).describeVoterChanges(before, plan));

    Rollout rollout = new Rollout(plan, network, options);
    rollout.abortMigrationToLeavers();
    int count = rollout.moveData(replicas);
    options.await(rollout.beginVoterChange()::step);
    List<Machine> removed = plan.inStage(Stage.REMOVING);
    removed.forEach(network::remove);
    network.saveMachines(plan.withFinished(Stage.REMOVING));
    return "The network has %s. Stop %s, delete the files there, and delete %s here."
        .formatted(
            network.plan().describeSize(count),
            NetworkPlan.hosts(removed),
            removed.stream()
                .map(machine -> directory.filesOf(machine).toString())
                .collect(Collectors.joining(", ")));
  }

  private void requireEnoughMachines(NetworkPlan plan, ContractView view) {
    List<Machine> unfinished = plan.inStage(Stage.ADDING);
    if (!unfinished.isEmpty()) {
      throw new CommandException(
          ("wcn network add has not finished for %s. Finish it, or cancel it by passing all"
                  + " of its machines to this command")
              .formatted(NetworkPlan.hosts(unfinished)));
    }
    Layout layout = RunningNetwork.layout(view, view.keyspaceInForce());
    boolean staysSingle = layout.replicas() == 1 && plan.remainingMachines().size() == 1;
    if (plan.remainingMachines().size() < NetworkPlan.MIN_MACHINES && !staysSingle) {
      throw new CommandException(
          "a network needs three machines; add one first, or use wcn network replace for one that is lost");
    }
    var leaving = RunningNetwork.slots(view, plan.inStage(Stage.REMOVING));
    int remainingCount =
        (int) layout.slots().stream().filter(slot -> !leaving.contains(slot)).count();
    replicas.ifPresent(count -> ChangeOptions.requireReplicas(options, count, remainingCount));
    if (replicas.isEmpty() && remainingCount < layout.replicas()) {
      throw new CommandException(
          ("%d machines cannot hold %d replicas. Add one first, or pass --replicas 3: then"
                  + " only one machine may fail at a time")
              .formatted(remainingCount, layout.replicas()));
    }
  }

  private static void requireAllData(NetworkPlan plan, RunningNetwork network) {
    List<MachineHealth> failing =
        MachineHealth.of(plan.machines()).stream()
            .filter(health -> health.problem().isPresent())
            .toList();
    for (MachineHealth health : failing) {
      if (health.machine().isStaying()) {
        throw new CommandException(
            "nothing was changed: all remaining machines must be ready to take over the data. "
                + health.namedProblem().orElseThrow());
      }
    }
    List<Machine> down = failing.stream().map(MachineHealth::machine).toList();
    if (network.losesQuorumWithout(down)) {
      throw new CommandException(
          "nothing was changed: some records may be only on %s; start one of these first"
              .formatted(NetworkPlan.hosts(down)));
    }
  }
}
