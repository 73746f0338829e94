package network.wcn.cli.incentive;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import network.wcn.adapter.evm.transaction.PlannedTransaction;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.rewards.ProposalText;
import network.wcn.app.rewards.RulesText;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.contract.FeeCheck;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.ProposalId;
import network.wcn.domain.open.ProposerMark;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.incentive.IncentiveContracts;

/**
 * Collects and validates a command's calls, shows a preview, asks for confirmation, and sends them
 * in order. Within {@code wcn governance propose}, it proposes them instead.
 */
public final class Transactions {
  /**
   * The gas assumed for a call that cannot be estimated before its token approval. Based on
   * creating a lock in the OP Mainnet contract.
   */
  private static final long SPENDING_GAS = 550_000;

  private final IncentiveSession session;
  private final ChangeOptions options;
  private final List<IncentiveCall> calls = new ArrayList<>();
  private final List<PlannedTransaction> plan = new ArrayList<>();

  public Transactions(IncentiveSession session, ChangeOptions options) {
    this.session = session;
    this.options = options;
  }

  /** Adds a call, and fails if the contract would refuse it in its current state. */
  @CanIgnoreReturnValue
  public Transactions add(IncentiveCall call) {
    Optional<IncentiveRefusal> refusal = session.contracts().refusal(session.account(), call);
    refusal.ifPresent(this::failIfPaused);
    failIfRefused(refusal);
    append(call, OptionalLong.empty());
    return this;
  }

  /**
   * Fails with the names of the paused contracts if the refusal is due to a pause. The error itself
   * names no contract, and the called contract may have called another.
   */
  private void failIfPaused(IncentiveRefusal refusal) {
    List<IncentiveContract> paused =
        refusal.error() == IncentiveError.PAUSED ? session.governance().paused() : List.of();
    if (!paused.isEmpty()) {
      throw new CommandException(
          ExitStatus.FAILED,
          refusal.error().solidityName(),
          refusal.message() + ": " + RewardText.labels(paused),
          null);
    }
  }

  /**
   * Adds a call that depends on an earlier one, and so can be neither simulated nor estimated yet.
   */
  public void addDependent(IncentiveCall call, long assumedGas) {
    append(call, OptionalLong.of(assumedGas));
  }

  private void append(IncentiveCall call, OptionalLong assumedGas) {
    IncentiveContracts.EncodedCall encoded = session.contracts().encode(call);
    calls.add(call);
    plan.add(new PlannedTransaction(Optional.of(encoded.to()), encoded.data(), assumedGas));
  }

  /** Adds a call by which {@code spender} takes tokens, after an approval of just that amount. */
  Transactions addWithApproval(IncentiveContract spender, BigInteger amount, IncentiveCall call) {
    OperatorId account = session.account();
    // The contract takes the tokens last. So if only the allowance is missing, the call has passed
    // all other checks.
    failIfRefused(
        session
            .contracts()
            .refusal(account, call)
            .filter(refusal -> refusal.error() != IncentiveError.INSUFFICIENT_ALLOWANCE));
    BigInteger balance = session.staking().balance(account);
    if (balance.compareTo(amount) < 0) {
      throw IncentiveSession.explain(
          IncentiveError.INSUFFICIENT_BALANCE.with(account, balance, amount));
    }
    if (session.staking().allowance(account, spender).compareTo(amount) < 0) {
      append(new IncentiveCall.Approve(spender, amount), OptionalLong.empty());
      addDependent(call, SPENDING_GAS);
    } else {
      append(call, OptionalLong.empty());
    }
    return this;
  }

  /**
   * Makes one call to each of these contracts. If the list is empty, reports that nothing has to
   * change.
   */
  static void sendToEach(
      IncentiveSession session,
      ChangeOptions options,
      List<IncentiveContract> contracts,
      Function<IncentiveContract, IncentiveCall> call,
      String text,
      JsonObject json) {
    json.put("contracts", contracts.stream().map(IncentiveContract::label).toList());
    if (contracts.isEmpty()) {
      options.finish(json, "unchanged", "Nothing to change: this is already set.");
      return;
    }
    Transactions transactions = new Transactions(session, options);
    contracts.stream().map(call).forEach(transactions::add);
    transactions.send(text + "\nContracts: " + RewardText.labels(contracts) + ".", json);
  }

  /** Fails the command if there is a refusal. */
  public static void failIfRefused(Optional<IncentiveRefusal> refusal) {
    if (refusal.isPresent()) {
      throw IncentiveSession.explain(refusal.get());
    }
  }

  /** Shows {@code text}, and sends the calls if the user agrees. */
  public void send(String text, JsonObject json) {
    ProposingGroup.enclosing(options.output())
        .ifPresentOrElse(
            group -> propose(group.description(options.output()), json), () -> sendAll(text, json));
  }

  /** Fails if the sender could not propose the calls so far. */
  public void checkProposable() {
    OpenCall.Propose _ =
        checkedProposal(
            ProposingGroup.enclosing(options.output()).orElseThrow().description(options.output()));
  }

  private OpenCall.Propose checkedProposal(String description) {
    var proposal = new OpenCall.Propose(calls, ProposerMark.add(description, session.sender()));
    failIfRefused(session.contracts().refusal(session.sender(), proposal));
    return proposal;
  }

  /**
   * Proposes the calls. The preview shows them as the voting stakers will see them, not as the
   * command describes them.
   */
  private void propose(String description, JsonObject json) {
    OpenCall.Propose proposal = checkedProposal(description);
    ProposalId id = session.openNetwork().idOf(proposal);
    List<String> effects = calls.stream().map(ProposalText::effect).toList();
    Transactions proposing = new Transactions(session, options);
    proposing.append(proposal, OptionalLong.empty());
    proposing.sendAll(
        "Makes proposal %s:\n  %s\nThe rules: %s."
            .formatted(
                id,
                String.join("\n  ", effects),
                RulesText.of(session.openNetwork().votingRules())),
        json.put("proposal", id.hex()).put("effects", effects));
  }

  private void sendAll(String text, JsonObject json) {
    IncentiveContracts contracts = session.contracts();
    OperatorId account = options.isDryRun() ? session.sender() : session.signer().account();
    List<JsonObject> encoded =
        calls.stream().map(contracts::encode).map(Transactions::json).toList();
    json.put("account", account).put("chain_id", contracts.chainId()).put("calls", encoded);
    String sender = "Sent by " + account + " on chain " + contracts.chainId() + ". ";
    String fee = FeeCheck.check(session.chain(), account, plan, json);
    if (!previewAndConfirm(options, text + "\n" + sender + fee, json)) {
      return;
    }
    long gasUsed = 0;
    for (int i = 0; i < calls.size(); i++) {
      IncentiveCall call = calls.get(i);
      CallReceipt receipt = options.send(account, () -> contracts.submit(call));
      options
          .output()
          .note(
              "Transaction "
                  + (i + 1)
                  + " of "
                  + calls.size()
                  + " is done: "
                  + receipt.transaction());
      encoded.get(i).put("transaction", receipt.transaction());
      gasUsed += receipt.gasUsed();
    }
    options.finish(
        json.put("gas_used", gasUsed),
        "done",
        String.format(Locale.ROOT, "Done for %,d gas.", gasUsed));
  }

  /** Returns a call in the form that a wallet or a timelock accepts. */
  static JsonObject json(IncentiveContracts.EncodedCall call) {
    return new JsonObject().put("to", call.to()).put("data", "0x" + call.data().toHex());
  }

  /**
   * Shows the preview and asks for confirmation. The preview is shown even with {@code --json}, so
   * that the user sees which funds will move.
   */
  public static boolean previewAndConfirm(ChangeOptions options, String text, JsonObject json) {
    if (options.output().isJson()) {
      options.output().note(text);
    }
    return options.previewAndConfirm(text, json, /* referencePrompts= */ true);
  }
}
