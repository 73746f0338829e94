package network.wcn.cli.incentive;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.contract.ContractOptions;
import network.wcn.cli.contract.LenientAddress;
import network.wcn.cli.contract.TokenAmount;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.membership.NodeOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The admin's commands for paying rewards manually and for withdrawing funds. */
final class FundsCommands {
  private static final String EPOCH_HELP = "An epoch whose rewards are claimable.";

  private FundsCommands() {}

  /** {@code wcn admin incentives payments}. */
  @Command(
      name = "payments",
      description = "Prints an epoch's unclaimed rewards as CSV, to pay them manually.")
  static final class Payments implements Runnable {
    @Mixin private ContractOptions options = new ContractOptions();
    @Mixin private IncentiveOptions incentives = new IncentiveOptions();

    @Option(names = "--epoch", required = true, description = EPOCH_HELP)
    private int number;

    @Override
    public void run() {
      Epoch epoch = options.output().checked(() -> new Epoch(number));
      Map<OperatorId, String> names = new HashMap<>();
      options.run(cluster ->
          IntStream.range(0, cluster.view().operatorSlots().size())
              .mapToObj(cluster::operatorAt)
              .flatMap(Optional::stream)
              .filter(NodeOperator.class::isInstance)
              .map(NodeOperator.class::cast)
              .forEach(operator -> names.put(operator.id(), operator.name())));
      incentives.run(
          options, session -> new PaymentTable(session, epoch, names).print(options.output()));
      options
          .output()
          .note(
              "Before you pay, run wcn admin incentives record-payment: until then the contract pays these too.");
    }
  }

  /** {@code wcn admin incentives record-payment}. */
  @Command(
      name = "record-payment",
      description = {
        "Tells the contract that you pay rewards manually, so that it does not pay them again.",
        "Record the payment first, then pay the amounts that this command lists. This cannot be undone."
      })
  static final class RecordPayment implements Runnable {
    /** Keeps a call far below the gas limit of a transaction. */
    private static final int OWNERS_PER_CALL = 64;

    @Mixin private ChangeOptions change = new ChangeOptions();
    @Mixin private IncentiveOptions incentives = new IncentiveOptions();

    @Option(names = "--epoch", required = true, description = EPOCH_HELP)
    private int number;

    @Option(
        names = "--operator",
        paramLabel = "ADDRESS",
        converter = LenientAddress.class,
        description = "An operator's address in the cluster. Repeatable.")
    private List<OperatorId> operators = List.of();

    @Option(names = "--all", description = "Select all operators with unpaid rewards.")
    private boolean isForAll;

    @Override
    public void run() {
      boolean namesOperators = !operators.isEmpty();
      if (isForAll == namesOperators) {
        throw change.output().wrongUsage("pass either --operator or --all");
      }
      Epoch epoch = change.output().checked(() -> new Epoch(number));
      incentives.run(change, session -> record(session, epoch));
    }

    private void record(IncentiveSession session, Epoch epoch) {
      List<PaymentTable.Row> rows = selectRows(new PaymentTable(session, epoch, Map.of()).rows());
      session.requireUpToDate(IncentiveContract.REWARDS);
      Transactions transactions = new Transactions(session, change);
      rows.stream()
          .map(row -> row.claim().account())
          .distinct()
          .gather(Gatherers.windowFixed(OWNERS_PER_CALL))
          .forEach(owners -> transactions.add(new IncentiveCall.RecordPayments(epoch, owners)));
      transactions.send(
          "The contract will never pay these rewards of epoch "
              + epoch
              + ". You pay them by hand:"
              + rows.stream()
                  .map(row -> "\n  " + RewardText.tokens(row.amount()) + " to " + row.payTo())
                  .collect(Collectors.joining()),
          PaymentTable.json(rows));
    }

    private List<PaymentTable.Row> selectRows(List<PaymentTable.Row> all) {
      if (!isForAll) {
        return operators.stream()
            .distinct()
            .flatMap(operator -> rowsOf(operator, all).stream())
            .toList();
      }
      List<PaymentTable.Row> owed =
          all.stream().filter(row -> row.claim().owed().signum() > 0).toList();
      if (owed.isEmpty()) {
        throw new CommandException("nothing is owed for epoch " + number);
      }
      return owed;
    }

    private List<PaymentTable.Row> rowsOf(OperatorId operator, List<PaymentTable.Row> all) {
      List<PaymentTable.Row> rows =
          all.stream().filter(row -> row.operator().clusterAddress().equals(operator)).toList();
      if (rows.isEmpty()) {
        throw new CommandException(
            "the operator " + operator + " was not registered for all of epoch " + number);
      }
      return rows;
    }
  }

  /** {@code wcn admin incentives emergency-withdraw}. */
  @Command(
      name = "emergency-withdraw",
      description = "Takes tokens out of the contract that pays performance rewards.")
  static final class EmergencyWithdraw implements Runnable {
    @Mixin private ChangeOptions change = new ChangeOptions();
    @Mixin private IncentiveOptions incentives = new IncentiveOptions();

    @Option(
        names = "--tokens",
        required = true,
        converter = TokenAmount.class,
        description = "Amount of WCT, such as 50000.")
    private BigInteger amount = BigInteger.ZERO;

    @Option(
        names = "--to",
        required = true,
        paramLabel = "ADDRESS",
        description = "Account that receives the tokens.")
    private OperatorId recipient = OperatorId.ZERO;

    @Override
    public void run() {
      if (amount.signum() == 0) {
        throw change.output().wrongUsage("--tokens must be more than 0");
      }
      incentives.run(change, this::withdraw);
    }

    private void withdraw(IncentiveSession session) {
      session.requireRecipient(recipient);
      RewardDebts debts = RewardDebts.read(session.performance(), session.contracts().now());
      BigInteger remainingBalance =
          session.staking().balance(session.address(IncentiveContract.REWARDS)).subtract(amount);
      new Transactions(session, change)
          .add(new IncentiveCall.EmergencyWithdraw(recipient, amount))
          .send(
              "Moves %s to %s. The contract keeps %s and owes %s.%s"
                  .formatted(
                      RewardText.tokens(amount),
                      recipient,
                      RewardText.tokens(remainingBalance),
                      RewardText.tokens(debts.total()),
                      debts.shortfall(remainingBalance).signum() > 0
                          ? " Some claims will fail until it is funded again."
                          : ""),
              new JsonObject()
                  .put("amount_wei", amount.toString())
                  .put("recipient", recipient)
                  .put("shortfall_wei", debts.shortfall(remainingBalance).toString()));
    }
  }
}
