package network.wcn.app.network;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.network.folder.Instructions;
import network.wcn.app.network.plan.HostSpec;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.Machine.Stage;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.Site;
import network.wcn.app.network.running.RunningNetwork;
import network.wcn.cli.contract.VoterTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code wcn network move}: gives machines other addresses or names. They keep their data. */
@Command(
    name = "move",
    description = {
      "Changes the addresses or host names of machines. They keep their data.",
      "List all machines that have moved in a single command."
    })
final class MoveCommand implements Callable<Integer> {
  @Mixin private ChangeOptions options = new ChangeOptions();

  @Parameters(
      arity = "1..*",
      paramLabel = "OLD=NEW",
      description = "A machine as shown by wcn network status, and its new IPv4 address or name.")
  private Map<String, String> given = new LinkedHashMap<>();

  private final Map<String, Site> moves = new LinkedHashMap<>();

  @Override
  public Integer call() throws IOException {
    given.forEach(
        (old, next) -> moves.put(hostOf(old), options.checked(() -> Site.of(hostOf(next)))));
    moves.forEach((old, next) -> {
      next.loopbackWarning().ifPresent(options::warn);
      if (!next.host().equals(old) && moves.containsKey(next.host())) {
        throw options.wrongUsage(
            next.host() + " is both an old and a new address; give the machines names instead");
      }
    });
    options.runLocked(() -> {
      NetworkPlan local = options.directory().read();
      return moves.size() == 1 && local.machines().size() > 1
          ? options.runConnected(this::moveOne)
          : moveMany(local);
    });
    return ExitStatus.DONE;
  }

  private String hostOf(String text) {
    HostSpec spec = options.checked(() -> HostSpec.parse(text));
    if (!spec.region().isEmpty()) {
      throw options.wrongUsage("move cannot change a machine's region; use add and remove instead");
    }
    return spec.host();
  }

  /**
   * Moves one machine. Running voters never update a member's address, so its voter joins as a new
   * member with a new key, and the other voters need no restart.
   */
  private String moveOne(NetworkPlan before, RunningNetwork network) throws IOException {
    NetworkPlan plan = withMovesApplied(before, Machine.Keys::withNewVoter);
    renameFolders(before);
    return finish(
        plan,
        network,
        new Instructions(options.directory()).restart(plan, plan.inStage(Stage.REPLACING)));
  }

  /**
   * Moves several machines, or the only one. The voters may have no majority until they have
   * restarted with each other's new addresses.
   */
  private String moveMany(NetworkPlan local) throws IOException {
    NetworkPlan plan = withMovesApplied(local, UnaryOperator.identity());
    renameFolders(local);
    options.directory().save(plan);
    if (local.machines().getFirst().isOnLoopback() && !plan.machines().getFirst().isOnLoopback()) {
      options.instruct(new Instructions(options.directory()).describeMoveOffLoopback(plan));
    }
    options.instruct(new Instructions(options.directory()).restart(plan, plan.remainingMachines()));
    options.await(() ->
        VoterTable.ask(plan.voters()).hasMajority()
            ? Optional.empty()
            : Optional.of("the voters have no majority at their new addresses"));
    return options.runConnected(
        (networkPlan, network) -> finish(withSitesOf(plan, networkPlan), network, List.of()));
  }

  /**
   * Copies the new addresses from the local plan into the network's plan. Machines are matched by
   * account, since the local plan may have gone through a mistyped address that the network never
   * saw.
   */
  private static NetworkPlan withSitesOf(NetworkPlan local, NetworkPlan networkPlan) {
    NetworkPlan plan = networkPlan;
    for (Machine moved : local.inStage(Stage.REPLACING)) {
      Machine machine =
          networkPlan
              .findByAccount(moved.account().id())
              .orElseThrow(() ->
                  new CommandException(moved.host() + " has been removed; run wcn network pull"));
      plan = plan.withSiteAndKeys(machine, moved.site(), machine.keys());
    }
    return plan;
  }

  private NetworkPlan withMovesApplied(NetworkPlan before, UnaryOperator<Machine.Keys> keys) {
    NetworkPlan plan = before;
    for (Map.Entry<String, Site> move : moves.entrySet()) {
      Site site = move.getValue();
      Machine machine =
          before
              .find(move.getKey())
              .or(() -> before.find(site.host()))
              .orElseGet(() -> before.machine(move.getKey()));
      machine.requireNotJoiningOrLeaving();
      if (!machine.site().dialled().equals(site.dialled()) || !machine.host().equals(site.host())) {
        plan = plan.withSiteAndKeys(machine, site, keys.apply(machine.keys()));
      }
    }
    NetworkPlan result = plan;
    for (Site site : moves.values()) {
      NetworkPlan _ = options.checked(() -> result.requireNoConflict(site.host()));
    }
    return result;
  }

  private void renameFolders(NetworkPlan before) throws IOException {
    for (Map.Entry<String, Site> move : moves.entrySet()) {
      Optional<Machine> machine = before.find(move.getKey());
      if (machine.isPresent()) {
        options.directory().renameFolder(machine.get(), move.getValue().host());
      }
    }
  }

  private String finish(NetworkPlan plan, RunningNetwork network, List<String> instructions)
      throws IOException {
    network.saveMachines(plan);
    new Rollout(plan, network, options)
        .finishReplacing(plan.inStage(Stage.REPLACING), instructions);
    return "The machines are "
        + NetworkPlan.hosts(network.plan().machines())
        + "."
        + Instructions.CLIENT_FILES_CHANGED;
  }
}
