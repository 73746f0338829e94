package network.wcn.app.node.shell;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.SettingsOutput;
import network.wcn.app.base.command.TopLevelCommand;
import network.wcn.app.base.doctor.AwaitedReplicas;
import network.wcn.app.base.doctor.Checkup;
import network.wcn.app.base.doctor.MachineChecks;
import network.wcn.app.base.doctor.SupportBundle;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.http.HttpPage;
import network.wcn.app.base.http.HttpReply;
import network.wcn.app.base.lifecycle.CommonSettings;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.app.node.service.repair.ManualRepair;
import network.wcn.app.node.service.status.NodeDoctor;
import network.wcn.app.node.service.transfer.TransferException;
import network.wcn.app.node.service.usage.UsageTable;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.app.node.wiring.NodeComponent;
import network.wcn.domain.api.Api;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code wcn node}: the commands of a node, such as rebuilding its database. */
@Command(
    name = "node",
    description = "Checks, configures and repairs a node.",
    subcommands = {RebuildCommand.class, FinalizeCommand.class, LockdownCommand.class},
    footer = {
      "",
      "Settings come from the server's environment variables (SECRET_KEY, DATABASE_PEER_ID, ...).",
      "Log lines go to standard error; LOG_LEVEL=off silences them.",
      "",
      "Exit status: 0 success, 1 failure, 2 usage error, 78 invalid settings."
    })
public final class NodeCommand extends CommandGroup implements TopLevelCommand {
  private static final int CORES = 4;
  private static final int MEMORY_GIGABYTES = 8;

  private final Map<String, String> variables;

  public NodeCommand() {
    this(System.getenv());
  }

  public NodeCommand(Map<String, String> variables) {
    this.variables = Map.copyOf(variables);
  }

  public static int execute(String... arguments) {
    return CommandShell.of(new NodeCommand()).setCommandName("wcn node").execute(arguments);
  }

  @Command(name = "config", description = "Shows and checks the settings, without secrets.")
  int config(@Mixin SettingsOutput output) {
    Environment in = new Environment(variables);
    NodeSettings.read(in);
    return output.show(in);
  }

  @Command(
      name = "doctor",
      description = {
        "Checks the machine, settings, ports, chain, database and connectivity to other"
            + " operators. Reports OK, WARN or FAIL for each check, with advice.",
        "Exits with status 1 if any check fails."
      })
  int doctor(@Mixin Output output) {
    Environment in = new Environment(variables);
    return examine(in, NodeSettings.read(in)).show(output);
  }

  @Command(
      name = "repair",
      description = {
        "Fetches all writes that the operator's database has missed.",
        "Compares it with every other replica at full speed. A node must be running. Nodes also do this after every restart or partition, and every 12 hours."
      })
  int repair(@Mixin Output output) {
    NodeSettings settings = NodeSettings.from(variables);
    try (RpcTransport transport = NodeComponent.of(settings).transports().get();
        RpcLink database =
            transport.dial(settings.database().secondary(Api.DATABASE), ClusterLinks.BULK)) {
      return new ManualRepair(Map.of("database", database)).run(output);
    }
  }

  @Command(
      name = "usage",
      description =
          "Shows the records, bytes and operations of each namespace in the network. The node must be running on this machine.")
  void usage(@Mixin Output output) throws IOException {
    int port = NodeSettings.from(variables).common().metricsPort();
    HttpReply page =
        output
            .during(
                "Asking the nodes",
                () -> HttpPage.getLocal(port, UsageTable.PATH, Duration.ofSeconds(10)))
            .filter(HttpReply::isOk)
            .orElseThrow(() ->
                new CommandException(
                    "no node reports usage on TCP port %d; start the node, or restart it after an upgrade"
                        .formatted(port)));
    UsageTable.show(page.parseJson(), output);
  }

  @Command(
      name = "support-bundle",
      description =
          "Writes an archive for troubleshooting, with the settings (without secrets),"
              + " doctor results, metrics, status and recent log lines.")
  void supportBundle(@Mixin SupportBundle bundle) {
    Environment in = new Environment(variables);
    NodeSettings settings = NodeSettings.read(in);
    bundle.write(in, settings.common().metricsPort(), examine(in, settings));
  }

  private static Checkup examine(Environment in, NodeSettings settings) {
    Checkup checkup = new Checkup();
    MachineChecks machineChecks = new MachineChecks(checkup);
    machineChecks.checkMachine(CORES, MEMORY_GIGABYTES);
    if (machineChecks.checkSettings(in)) {
      CommonSettings server = settings.common();
      boolean isRunning =
          machineChecks.checkPorts(
              server.metricsPort(), server.primaryPort(), server.secondaryPort());
      NodeDoctor doctor = new NodeDoctor(NodeComponent.of(settings));
      doctor.examine(checkup, isRunning);
      doctor.examineRunningNode(checkup, AwaitedReplicas.RELEASE);
    }
    return checkup;
  }

  Map<String, String> variables() {
    return variables;
  }

  @Override
  protected Optional<CommandException> explain(Exception failure) {
    return switch (failure) {
      case StartException e when e.getCause() != null ->
          Optional.of(new CommandException(e.getMessage() + ": " + e.getCause().getMessage(), e));
      case StartException e -> Optional.of(new CommandException(String.valueOf(e.getMessage()), e));
      case TransferException e ->
          Optional.of(new CommandException(String.valueOf(e.getMessage()), e));
      default -> Optional.empty();
    };
  }
}
