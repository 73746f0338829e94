package network.wcn.cli.operator;

import java.util.List;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Printable;
import network.wcn.cli.contract.Change;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.contract.ContractCommandGroup;
import network.wcn.cli.contract.ContractOptions;
import network.wcn.cli.contract.ContractText;
import network.wcn.cli.contract.LabelOptions;
import network.wcn.cli.contract.MaintenanceCommand;
import network.wcn.cli.contract.MigrationDisplay;
import network.wcn.cli.contract.NodePages;
import network.wcn.cli.contract.SigningRole;
import network.wcn.cli.incentive.ClaimCommand;
import network.wcn.cli.incentive.ContestCommand;
import network.wcn.cli.incentive.DelegationCommand;
import network.wcn.cli.incentive.RecipientCommand;
import network.wcn.cli.incentive.RegistryCommands;
import network.wcn.cli.incentive.RewardsCommand;
import network.wcn.cli.incentive.StakeCommand;
import network.wcn.cli.key.KeyCommand;
import network.wcn.cli.open.AdvanceCommand;
import network.wcn.cli.open.ApplyCommand;
import network.wcn.cli.open.LeaveCommand;
import network.wcn.cli.transport.TestClientCommand;
import network.wcn.cli.transport.TestServerCommand;
import network.wcn.domain.keyspace.Labels;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code wcn operator}: shows and changes the user's own operator entry in the smart contract. */
@Command(
    name = "operator",
    description = "Manages your own operator: its nodes, clients, maintenance, stake and rewards.",
    addMethodSubcommands = false,
    footer = {
      "",
      "The operator is identified by its key, which comes from --private-key-file,"
          + " --private-key, --signer-url, WCN_NODE_OPERATOR_PRIVATE_KEY, or --as N in a devnet.",
      "Exit status: 0 success, 1 failed, refused or not confirmed, 2 usage error."
    })
public final class OperatorCommand extends ContractCommandGroup {
  private static final String NAME_HELP = "The operator's name, at most 32 bytes of UTF-8.";

  /**
   * Returns the group with only {@code subcommand}, or with all subcommands if none has that name.
   */
  public static CommandLine group(IFactory factory, String subcommand) {
    return CommandShell.group(
        new OperatorCommand(),
        factory,
        subcommand,
        InitCommand.class,
        KeyCommand.class,
        OperatorCommand.NameCommand.class,
        NodeCommand.class,
        ClientAccessCommand.class,
        MaintenanceCommand.class,
        OperatorCommand.MigrationCommand.class,
        ApplyCommand.class,
        LeaveCommand.class,
        AdvanceCommand.class,
        RewardsCommand.class,
        StakeCommand.class,
        DelegationCommand.class,
        ClaimCommand.class,
        ContestCommand.class,
        RecipientCommand.class,
        RegistryCommands.Registration.class,
        RegistryCommands.RotateKey.class,
        RegistryCommands.AcceptTransfer.class,
        RegistryCommands.Transfer.class,
        TestServerCommand.class,
        TestClientCommand.class);
  }

  @Override
  protected SigningRole signingRole() {
    return SigningRole.OPERATOR;
  }

  @Command(name = "view", description = "Prints the operator, its clients and its nodes.")
  void view(@Mixin ContractOptions contract) {
    contract.run(session -> {
      ClusterOperator self = session.self();
      contract
          .output()
          .answer(ContractText.text(self, session.view()), ContractText.json(self, session.view()));
    });
  }

  @Command(name = "rename", description = "Changes the operator's name.")
  void rename(
      @Mixin ChangeOptions contract,
      @Option(
              names = {"-n", "--name"},
              paramLabel = "NAME",
              required = true,
              description = NAME_HELP)
          String name) {
    renameTo(name, contract);
  }

  private static void renameTo(String name, ChangeOptions contract) {
    contract.change(session -> {
      NodeOperator old = session.readableSelf();
      return new Change(
          "Current name: " + Printable.line(old.name()) + "\nNew name: " + name,
          new JsonObject().put("old", old.name()).put("new", name),
          session.updateCall(old.withName(name)));
    });
  }

  @Command(
      name = "label",
      description = {
        "Changes the operator's region and organization.",
        "Without options, it uses the REGION and ORGANIZATION variables. No shard moves"
            + " until the owner starts a migration with the new labels."
      })
  void label(@Mixin ChangeOptions contract, @Mixin LabelOptions labelOptions) {
    contract.change(session -> {
      NodeOperator old = session.readableSelf();
      Labels labels =
          labelOptions.isGiven()
              ? labelOptions.applyTo(old.labels(), contract)
              : LabelOptions.ofNode(contract, old.labels());
      if (!labelOptions.isGiven() && labels.equals(Labels.NONE)) {
        throw wrongUsage("nothing to change: pass --region, --organization or both");
      }
      return Change.of(
          "",
          ContractText.json(old.labels()),
          ContractText.json(labels),
          session.updateCall(old.withLabels(labels)));
    });
  }

  @Command(
      name = "onboarding-info",
      description = {
        "Prints what the network's owner needs to add this operator. The output contains no secrets.",
        "For an existing member, the details are read from the contract. A new operator"
            + " passes --name and --node; its labels come from --region and --organization, or"
            + " else from REGION and ORGANIZATION."
      })
  void onboardingInfo(
      @Mixin ContractOptions contract,
      @Option(
              names = {"-n", "--name"},
              paramLabel = "NAME",
              description = NAME_HELP)
          @Nullable String name,
      @Option(
              names = "--node",
              paramLabel = "NODE",
              description =
                  "A node, as \"PEER_ID ADDRESS PRIVATE_ADDRESS|None PRIMARY_PORT SECONDARY_PORT\"."
                      + " Repeat it for each node.")
          @Nullable List<NodeEndpoint> nodes,
      @Mixin LabelOptions labels) {
    if (nodes != null && name == null) {
      throw wrongUsage("--node needs --name");
    }
    if (nodes == null) {
      contract.output().warnUnused("--name", "without --node");
      contract.output().warnUnused("--region", "without --node");
      contract.output().warnUnused("--organization", "without --node");
    }
    contract.run(session -> {
      NodeOperator operator =
          name != null && nodes != null
              ? contract
                  .output()
                  .checked(() ->
                      new NodeOperator(
                              session.account(),
                              name,
                              nodes,
                              List.of(),
                              labels.applyTo(LabelOptions.ofNode(contract, Labels.NONE), contract))
                          .requireWritable())
              : session.readableSelf();
      contract.requireEnoughNodes(operator);
      Onboarding onboarding = new Onboarding(operator);
      contract.output().answer(onboarding.text(), onboarding.json());
    });
  }

  /** {@code wcn operator name}. */
  @Command(name = "name", description = "Manages the operator's name.")
  static final class NameCommand extends CommandGroup {
    @Command(name = "set", description = "Changes the operator's name.")
    void set(
        @Mixin ChangeOptions contract,
        @Parameters(paramLabel = "NAME", description = NAME_HELP) String name) {
      renameTo(name, contract);
    }
  }

  /** {@code wcn operator migration}: shows the progress of the network's latest migration. */
  @Command(name = "migration", description = "Shows the state of the network's latest migration.")
  static final class MigrationCommand extends CommandGroup {
    @Command(
        name = "status",
        description =
            "Shows each operator's progress, the estimated time left, and which operators"
                + " the migration is waiting for.")
    void status(
        @Mixin ContractOptions contract,
        @Mixin NodePages nodes,
        @Option(
                names = "--watch",
                description =
                    "Keep refreshing until the migration ends. Exits with status 1 if it was aborted.")
            boolean isWatched) {
      contract.run(session -> {
        MigrationDisplay display = new MigrationDisplay(contract, session, nodes);
        if (isWatched) {
          display.follow();
        } else {
          display.show();
        }
      });
    }
  }
}
