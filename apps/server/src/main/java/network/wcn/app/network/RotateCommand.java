package network.wcn.app.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import network.wcn.adapter.raft.RaftClusterContract;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.network.folder.Instructions;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.health.MachineHealth;
import network.wcn.app.network.plan.HostSpec;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.Machine.Account;
import network.wcn.app.network.plan.Machine.Stage;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.ObservedNetwork;
import network.wcn.app.network.running.RunningNetwork;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.port.cluster.CallReceipt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code wcn network rotate}: gives a machine or the owner new keys. */
@Command(
    name = "rotate",
    description = {
      "Rotates the keys of a machine or of the owner, and invalidates the old keys.",
      "A machine keeps its data, and is out of the network until it restarts from its new directory."
    })
final class RotateCommand implements Callable<Integer> {
  @Mixin private ChangeOptions options = new ChangeOptions();

  @Parameters(
      paramLabel = "HOST|owner",
      description = "A machine as shown by wcn network status, or the word owner.")
  private String name = "";

  @Override
  public Integer call() throws IOException {
    if (name.equals("owner")) {
      options.runLocked(this::rotateOwner);
    } else {
      options.run(this::rotateMachine);
    }
    return ExitStatus.DONE;
  }

  private String rotateMachine(NetworkPlan before, RunningNetwork network) throws IOException {
    Machine old = before.machine(options.checked(() -> HostSpec.parse(name)).host());
    NetworkPlan plan = old.stage() == Stage.REPLACING ? before : withRotatedKeys(before, old);
    network.saveMachines(plan);
    List<Machine> changed = List.of(plan.machine(old.host()));
    new Rollout(plan, network, options)
        .finishReplacing(changed, new Instructions(options.directory()).restart(plan, changed));
    return old.host() + " runs with new keys." + Instructions.CLIENT_FILES_CHANGED;
  }

  private static NetworkPlan withRotatedKeys(NetworkPlan plan, Machine old) {
    old.requireNotJoiningOrLeaving();
    List<Machine> others =
        plan.remainingMachines().stream().filter(other -> !other.equals(old)).toList();
    if (others.isEmpty()) {
      throw new CommandException(
          "to rotate the keys of a single machine, run wcn network backup and then restore --new-keys");
    }
    for (Machine other : others) {
      if (other.stage() == Stage.REPLACING) {
        throw new CommandException(
            "nothing was changed: first finish the change of %s, by repeating wcn network replace, move or rotate for it"
                .formatted(other.host()));
      }
    }
    List<String> problems = MachineHealth.problems(MachineHealth.of(others));
    if (!problems.isEmpty()) {
      throw new CommandException(
          "nothing was changed: all other machines have to be ready. " + problems.getFirst());
    }
    return plan.withSiteAndKeys(old, old.site(), old.keys().renewed());
  }

  /**
   * Transfers ownership to a new key. The key is saved before it takes effect, so an interrupted
   * command can resume with it.
   */
  private String rotateOwner() throws IOException {
    NetworkDirectory directory = options.directory();
    Path pending = directory.keyFile("next");
    if (!Files.exists(pending)) {
      try (RunningNetwork network = options.connect()) {
        network.synchronize();
      }
      directory.writeKey("next", Account.random());
    }
    NetworkPlan old = directory.read();
    Account next = Account.read(pending);
    NetworkPlan plan = ObservedNetwork.of(handOver(old, next), old).plan().withOwner(next);
    try (RunningNetwork network = RunningNetwork.connect(directory, plan, options::warn)) {
      network.synchronize();
    }
    Files.delete(pending);
    return "The owner is %s, with the key %s. Keep a copy, and make a new backup: earlier ones need %s."
        .formatted(
            next.id(), directory.keyFile("owner"), directory.keyFile(old.owner().id().toString()));
  }

  private static ContractView handOver(NetworkPlan old, Account next) {
    try (RaftClusterContract before = RunningNetwork.contractOf(old);
        RaftClusterContract after = RunningNetwork.contractOf(old.withOwner(next))) {
      if (!before.view().owner().equals(next.id())) {
        CallReceipt _ = before.submit(new ContractCall.TransferOwnership(next.id()));
        CallReceipt _ = after.submit(new ContractCall.AcceptOwnership());
      }
      return after.view();
    }
  }
}
