package network.wcn.app.network;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.TopLevelCommand;
import network.wcn.app.base.command.Waiting;
import network.wcn.app.base.input.InputException;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.network.health.PageReader;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.running.NetworkDoctor;
import network.wcn.app.network.running.NetworkStatus;
import network.wcn.app.network.running.RunningNetwork;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.app.node.service.repair.ManualRepair;
import network.wcn.domain.api.Api;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn network}: creates, grows and repairs a private network. */
@Command(
    name = "network",
    description = "Creates, grows, backs up and repairs a private network of wcn server machines.",
    subcommands = {
      InitCommand.class,
      AddCommand.class,
      RemoveCommand.class,
      ReplaceCommand.class,
      MoveCommand.class,
      RotateCommand.class,
      FinalizeCommand.class,
      PullCommand.class,
      BackupCommand.class,
      RestoreCommand.class,
      AccessCommands.Grant.class,
      AccessCommands.Revoke.class,
      UsageCommand.class,
      QuotaCommand.class,
      KeySpaceCommand.class
    },
    footer = {
      "",
      "If a command is interrupted, run it again to resume.",
      "Exit status: 0 success, 1 failed or refused, 2 usage error."
    })
public final class NetworkCommand extends CommandGroup implements TopLevelCommand {
  @Command(
      name = "status",
      description = {
        "Shows all machines, and what needs attention. It waits at most 10 s for an answer.",
        "Exits with status 1 unless every machine and voter is ready and has caught up."
      })
  int status(
      @Mixin DirectoryOptions options,
      @Option(
              names = "--wait",
              description = "Wait until all machines and voters are ready and have caught up.")
          boolean isAwaited) {
    NetworkPlan plan = options.directory().read();
    NetworkStatus status;
    do {
      if (isAwaited) {
        Waiting.until(options, () -> NetworkStatus.reasonNotReady(plan));
      }
      status =
          options.during("Asking the machines", () -> NetworkStatus.ask(plan, PageReader.DEFAULT));
    } while (isAwaited && !status.isReady());
    if (status.isReady()) {
      endBootstrap(options);
    }
    options.answer(String.join("\n", status.lines()), status.json());
    return status.isHealthy() ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  private static void endBootstrap(DirectoryOptions options) {
    try {
      if (options.directory().endBootstrap()) {
        options.warn(
            "apply kubernetes.yaml again, so that pods with empty volumes cannot bootstrap a second network");
      }
    } catch (IOException | InputException e) {
      options.warn(
          "delete RAFT_GENESIS from each voter.env, so that a copy cannot bootstrap a second"
              + " network. This command could not do so: "
              + InputException.causeOf(e));
    }
  }

  @Command(
      name = "doctor",
      description = "Checks every machine, its clock, and every path between machines.")
  int doctor(@Mixin DirectoryOptions options) {
    NetworkPlan plan = options.directory().read();
    return options.during("Asking the machines", () -> NetworkDoctor.examine(plan)).show(options);
  }

  @Command(
      name = "repair",
      description = {
        "Repairs all replicas now.",
        "Every machine compares its records with the others at full speed, and fetches the writes that it has missed. Machines also do this after every restart or partition, and every 12 hours."
      })
  int repair(@Mixin DirectoryOptions options) {
    try (RunningNetwork network = options.connect();
        RpcTransport transport = network.openAsNode()) {
      NodeAddresses addresses = new NodeAddresses(Optional.empty());
      addresses.follow(network.view());
      Map<String, RpcLink> links = new HashMap<>();
      for (Machine machine : network.plan().machines()) {
        links.put(
            machine.host(),
            transport.dial(addresses.secondary(machine.node(), Api.REPLICA), ClusterLinks.BULK));
      }
      return new ManualRepair(links).run(options);
    }
  }

  @Override
  protected Optional<CommandException> explain(Exception failure) {
    return failure instanceof IOException files
        ? Optional.of(
            new CommandException(
                "cannot write the network's directory: " + InputException.describe(files), files))
        : Optional.empty();
  }
}
