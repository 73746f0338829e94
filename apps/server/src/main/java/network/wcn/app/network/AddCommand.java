package network.wcn.app.network;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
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
import network.wcn.app.network.running.VoterChange;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code wcn network add}: gives new machines their keys, and their share of the data. */
@Command(
    name = "add",
    description = {
      "Adds machines.",
      "Writes a directory for each new machine, waits until the machines are running,"
          + " and migrates their share of the data to them.",
      "The number of replicas and voters grows to three with the third machine, and to five with the fifth."
    })
final class AddCommand implements Callable<Integer> {
  @Mixin private ChangeOptions options = new ChangeOptions();

  @Parameters(
      arity = "1..*",
      paramLabel = "HOST[=REGION]",
      description = "A machine's IPv4 address or name.")
  private List<String> hosts = List.of();

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "Replication factor after the change, 3 or 5.")
  private Optional<Integer> replicas = Optional.empty();

  @Override
  public Integer call() throws IOException {
    List<HostSpec> specs = options.checked(() -> hosts.stream().map(HostSpec::parse).toList());
    options.run((plan, network) -> add(specs, plan, network));
    return ExitStatus.DONE;
  }

  private String add(List<HostSpec> specs, NetworkPlan before, RunningNetwork network)
      throws IOException {
    NetworkPlan plan = options.checked(() -> withAdded(specs, before)).withVotersChosen();
    if (plan.remainingMachines().size() == 2) {
      throw options.wrongUsage("two machines tolerate no failure; add two or more at once");
    }
    List<Machine> leaving = plan.inStage(Stage.REMOVING);
    if (!leaving.isEmpty()) {
      throw new CommandException(
          "first finish wcn network remove for " + NetworkPlan.hosts(leaving));
    }
    replicas.ifPresent(
        count -> ChangeOptions.requireReplicas(options, count, plan.machines().size()));
    NetworkDirectory directory = options.directory();
    List<Machine> adding = plan.inStage(Stage.ADDING);
    for (Machine machine : adding) {
      if (before.find(machine.host()).isEmpty()) {
        directory.requireNoConflict(machine);
        network.requireUnlisted(machine);
      }
    }
    network.saveMachines(plan);

    Rollout rollout = new Rollout(plan, network, options);
    rollout.registerMachines();
    VoterChange voters = rollout.beginVoterChange();
    Instructions instructions = new Instructions(directory);
    List<Machine> unreachable =
        MachineHealth.of(adding).stream()
            .filter(health -> !health.isReachable())
            .map(MachineHealth::machine)
            .toList();
    if (!unreachable.isEmpty()) {
      options.instruct(instructions.start(plan, unreachable));
    }
    options.instruct(instructions.describeVoterChanges(before, plan));
    rollout.awaitReady(adding);
    options.await(voters::step);
    int count = rollout.moveData(replicas);
    network.saveMachines(plan.withFinished(Stage.ADDING));
    return "The network has " + network.plan().describeSize(count) + ".";
  }

  /**
   * Returns the plan with these hosts added. Adding a machine that is being removed cancels its
   * removal.
   */
  private static NetworkPlan withAdded(List<HostSpec> specs, NetworkPlan before) {
    NetworkPlan plan = before;
    for (HostSpec spec : specs) {
      Optional<Machine> known = plan.find(spec.host());
      if (known.isEmpty()) {
        plan = plan.withNewMachine(spec, plan.usualBasePort(), Stage.ADDING);
      } else if (!spec.region().isEmpty() && !spec.region().equals(known.get().labels().region())) {
        throw new IllegalArgumentException(
            spec.host()
                + " is already in the network, in a region other than "
                + spec.region()
                + "; remove it first");
      } else if (!known.get().isStaying()) {
        plan = plan.withStage(List.of(known.get()), Stage.ADDING);
      }
    }
    return plan;
  }
}
