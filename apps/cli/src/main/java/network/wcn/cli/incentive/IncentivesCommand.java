package network.wcn.cli.incentive;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.rewards.RulesText;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.contract.ContractOptions;
import network.wcn.cli.contract.LenientAddress;
import network.wcn.cli.contract.TokenAmount;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.ReportRules;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.domain.incentive.Role;
import network.wcn.domain.incentive.UtcTime;
import network.wcn.port.incentive.PerformanceReader;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code wcn admin incentives}: the commands of a network's owner for stake and rewards. */
@Command(
    name = "incentives",
    description = "Deploys, funds and administers the rewards of operators.",
    subcommands = {
      DeployIncentivesCommand.class,
      UpgradeCommand.class,
      RegisterCommand.class,
      RoleCommands.SetRole.class,
      RoleCommands.ShowRoles.class,
      RoleCommands.TransferAdmin.class,
      RoleCommands.AcceptAdmin.class,
      PenaltyCommands.SetRules.class,
      PenaltyCommands.Pardon.class,
      PenaltyCommands.Suspend.class,
      PenaltyCommands.Reinstate.class,
      PenaltyCommands.SetQuorum.class,
      FundsCommands.Payments.class,
      FundsCommands.RecordPayment.class,
      FundsCommands.EmergencyWithdraw.class
    },
    footer = {
      "",
      "If the admin is a timelock or a multi-signature wallet, use --account ADDRESS"
          + " --dry-run --json to check a change and print the calls to propose there."
    })
public final class IncentivesCommand extends CommandGroup {
  public static final String OPERATOR = "The operator's address in the cluster.";
  private static final String CONTRACT =
      "stake_weight, distributor, registry, performance_manager, rewards, admission or delegation.";

  /**
   * Fails if the staking account is the node's account, whose key is on a server and so must not
   * hold the stake.
   */
  public static void requireSeparateAccounts(OperatorId operator, OperatorId owner) {
    if (operator.equals(owner)) {
      throw new CommandException(
          owner + " is the node's account, whose key is on a server: stake with a separate one");
    }
  }

  /** Returns the commands that can also be proposed for a vote, as classes and static methods. */
  public static List<Object> proposable() {
    return Stream.<Object>concat(
            Stream.of("parameters", "oracle", "pause", "closeEpoch")
                .map(method ->
                    CommandLine.getCommandMethods(IncentivesCommand.class, method).getFirst()),
            Stream.of(
                PenaltyCommands.SetRules.class,
                PenaltyCommands.SetQuorum.class,
                PenaltyCommands.Reinstate.class,
                RoleCommands.SetRole.class,
                FundsCommands.EmergencyWithdraw.class))
        .toList();
  }

  @Command(name = "status", description = "Prints contracts, parameters, funds and operators.")
  void status(@Mixin ContractOptions options, @Mixin IncentiveOptions incentives) {
    incentives.run(options, session -> new IncentivesStatus(session).print(options.output()));
  }

  @Command(
      name = "parameters",
      description = "Changes how operators are paid, from the next epoch on.")
  static void parameters(
      @Mixin ChangeOptions change,
      @Mixin IncentiveOptions incentives,
      @Mixin ParameterOptions changes) {
    incentives.run(
        change,
        session -> {
          Epoch next = Epoch.at(session.contracts().now()).plus(1);
          RewardParameters before = session.performance().parameters(next);
          RewardParameters after = changes.applyTo(before, change.output());
          JsonObject json =
              new JsonObject()
                  .put("from_epoch", next.number())
                  .put("parameters", ParameterOptions.json(after));
          if (after.equals(before)) {
            change.finish(json, "unchanged", "Nothing to change: " + RulesText.of(after) + ".");
            return;
          }
          new Transactions(session, change)
              .add(new IncentiveCall.ScheduleParameters(after))
              .send(
                  "From epoch "
                      + next
                      + " on ("
                      + UtcTime.text(next.start())
                      + "):\n  Before: "
                      + RulesText.of(before)
                      + "\n  After:  "
                      + RulesText.of(after),
                  json);
        });
  }

  @Command(
      name = "fund",
      description = "Deposits tokens for performance rewards or staking rewards.")
  void fund(
      @Mixin ChangeOptions change,
      @Mixin IncentiveOptions incentives,
      @Option(
              names = "--tokens",
              paramLabel = "AMOUNT",
              required = true,
              converter = TokenAmount.class,
              description = "Amount of WCT, such as 50000.")
          BigInteger amount,
      @Option(
              names = "--staking",
              description = "Fund this week's staking rewards instead of performance rewards.")
          boolean isForStakers) {
    if (amount.signum() == 0) {
      throw change.output().wrongUsage("--tokens must be more than 0");
    }
    incentives.run(
        change,
        session -> {
          Epoch currentEpoch = Epoch.at(session.contracts().now());
          if (!isForStakers) {
            PerformanceReader _ = session.performance(); // Fails if rewards are not deployed.
          }
          IncentiveContract contract =
              isForStakers ? IncentiveContract.DISTRIBUTOR : IncentiveContract.REWARDS;
          Transactions transactions =
              new Transactions(session, change)
                  .addWithApproval(
                      contract,
                      amount,
                      isForStakers
                          ? new IncentiveCall.InjectReward(currentEpoch, amount)
                          : new IncentiveCall.Fund(amount));
          if (isForStakers && session.governance().lacksStakers(currentEpoch)) {
            throw new CommandException(
                "nobody had stake when epoch %s began, so nobody could ever claim these tokens: fund from %s on"
                    .formatted(currentEpoch, UtcTime.text(currentEpoch.end())));
          }
          transactions.send(
              "Moves "
                  + RewardText.tokens(amount)
                  + " to "
                  + session.address(contract)
                  + (isForStakers
                      ? ", for those who had stake when epoch " + currentEpoch + " began."
                      : ", which pays performance rewards."),
              new JsonObject().put("amount_wei", amount.toString()));
        });
  }

  @Command(
      name = "remove",
      description =
          "Removes an operator from the registry. It forfeits the reward for the current epoch.")
  void remove(
      @Mixin ChangeOptions change,
      @Mixin IncentiveOptions incentives,
      @Option(
              names = "--operator",
              required = true,
              paramLabel = "ADDRESS",
              converter = LenientAddress.class,
              description = OPERATOR)
          OperatorId operator) {
    incentives.run(
        change,
        session -> {
          long id = session.operator(operator).id();
          new Transactions(session, change)
              .add(new IncentiveCall.Remove(id))
              .send(
                  "Removes operator "
                      + id
                      + " ("
                      + operator
                      + "). It loses the current epoch and keeps earlier ones.",
                  new JsonObject().put("id", id));
        });
  }

  @Command(name = "oracle", description = "Grants or revokes an account's right to submit reports.")
  static void oracle(
      @Mixin ChangeOptions change,
      @Mixin IncentiveOptions incentives,
      @Parameters(paramLabel = "ADDRESS", description = "The oracle's account.") OperatorId account,
      @Option(names = "--revoke", description = "Revoke the role instead of granting it.")
          boolean isRevoked) {
    if (!isRevoked) {
      IncentiveSession.requireNonZero(change.output(), Stream.of(account));
    }
    IncentiveContract manager = IncentiveContract.PERFORMANCE_MANAGER;
    incentives.run(
        change,
        session -> {
          boolean isOracle = session.performance().hasRole(manager, Role.ORACLE, account);
          // The contract accepts any address, so a typo would look like the successful
          // revocation of a stolen key.
          if (isRevoked && !isOracle) {
            change.finish(
                new JsonObject(),
                "unchanged",
                "Nothing to change: " + account + " is not an oracle.");
            return;
          }
          new Transactions(session, change)
              .add(new IncentiveCall.SetRole(manager, Role.ORACLE, account, !isRevoked))
              .send(
                  account
                      + (isRevoked
                          ? " may no longer send reports."
                          : " may send reports, which decide what operators are paid."),
                  new JsonObject());
        });
  }

  @Command(name = "pause", description = "Pauses or resumes one contract.")
  static void pause(
      @Mixin ChangeOptions change,
      @Mixin IncentiveOptions incentives,
      @Parameters(paramLabel = "CONTRACT", description = CONTRACT) String name,
      @Option(names = "--resume", description = "End the pause.") boolean isResumed) {
    IncentiveContract contract =
        Stream.of(IncentiveContract.values())
            .filter(each -> Role.PAUSER.existsIn(each) && each.label().equals(name))
            .findFirst()
            .orElseThrow(
                () -> change.output().wrongUsage("\"" + name + "\" is not one of " + CONTRACT));
    send(
        change,
        incentives,
        new IncentiveCall.SetPaused(contract, !isResumed),
        (isResumed ? "Resumes " : "Pauses ") + contract.label() + ".");
  }

  @Command(
      name = "close-epoch",
      description = "Closes an epoch without a report, so that later epochs can be reported.")
  static void closeEpoch(
      @Mixin ChangeOptions change,
      @Mixin IncentiveOptions incentives,
      @Option(
              names = "--epoch",
              paramLabel = "N",
              required = true,
              description =
                  "The first epoch without a report, or an epoch whose report was voided.")
          int number) {
    send(
        change,
        incentives,
        new IncentiveCall.CloseEpochWithoutReport(change.output().checked(() -> new Epoch(number))),
        "Closes epoch " + number + " permanently. Nobody is paid for it.");
  }

  @Command(
      name = "void",
      description = "Voids an incorrect report before its rewards can be claimed.")
  void voidReport(
      @Mixin ChangeOptions change,
      @Mixin IncentiveOptions incentives,
      @Option(
              names = "--epoch",
              paramLabel = "N",
              required = true,
              description = "An epoch that wcn admin incentives status lists as in review.")
          int number) {
    Epoch epoch = change.output().checked(() -> new Epoch(number));
    incentives.run(
        change,
        session -> {
          long claimableAt = session.performance().claimableAt(epoch);
          session.requireUpToDate(IncentiveContract.PERFORMANCE_MANAGER);
          Transactions.failIfRefused(
              ReportRules.voidRefusal(epoch, claimableAt, session.contracts().now()));
          new Transactions(session, change)
              .add(new IncentiveCall.VoidReport(epoch))
              .send(
                  "Voids the report of epoch %s, which would pay from %s.\nThe oracle can send another at any time: if its key is stolen, pause performance_manager first."
                      .formatted(epoch, UtcTime.text(claimableAt)),
                  new JsonObject().put("epoch", number));
        });
  }

  /** Makes one call on a network that has performance rewards. */
  static void send(
      ChangeOptions change, IncentiveOptions incentives, IncentiveCall call, String text) {
    incentives.run(
        change,
        session -> {
          PerformanceReader _ = session.performance(); // Fails if rewards are not deployed.
          if (call instanceof IncentiveCall.SetPaused(var contract, _)
              && !session.contracts().addresses().containsKey(contract)) {
            throw new CommandException("only an open network has the contract " + contract.label());
          }
          new Transactions(session, change).add(call).send(text, new JsonObject());
        });
  }
}
