package network.wcn.cli.contract;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.wcn.adapter.evm.EvmClusterContract;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.NotDoneException;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractRefusal;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Ledger;
import network.wcn.domain.membership.LedgerOutcome;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.port.cluster.CallNotSentException;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ContractRefusedException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Changes the smart contract for commands: checks its rules, shows what will change, asks, sends,
 * and waits for the receipt.
 *
 * <p>Has the options {@code --yes} and {@code --dry-run}. Standard output holds what scripts read;
 * the rest goes to standard error.
 */
public final class ChangeOptions extends ContractOptions {
  @Option(
      names = {"-y", "--yes", "--auto-approve"},
      description = "Do not ask for confirmation.")
  private boolean isApproved;

  @Option(
      names = "--dry-run",
      description =
          "Show the change and its fee, and check it against the contract's rules; send nothing.")
  private boolean isDryRun;

  public ChangeOptions() {}

  public ChangeOptions(Function<String, @Nullable String> environment, Connector connector) {
    super(environment, connector);
  }

  public boolean isDryRun() {
    return isDryRun;
  }

  /** Makes the change that {@code proposal} returns, unless it is made already or declined. */
  public void change(Function<ContractSession, Change> proposal) {
    run(session -> {
      boolean _ = change(session, proposal.apply(session));
    });
  }

  /** Does the same on a connection that is open, and returns whether the change was made now. */
  public boolean change(ContractSession session, Change change) {
    return change(session, List.of(), change);
  }

  /** Does the same for a change that needs other calls before it; the user is asked once. */
  public boolean change(ContractSession session, List<ContractCall> preparations, Change change) {
    if (isMade(session, change.call())) {
      finish(change.json(), "unchanged", "Nothing to change: this is already set.");
      return false;
    }
    List<ContractCall> calls =
        Stream.concat(preparations.stream(), Stream.of(change.call())).toList();
    check(session, calls);
    String text =
        change.text()
            + chainOfDryRun(session)
                .map(chain -> "\n" + FeeCheck.check(chain, calls, change.json()))
                .orElse("");
    if (!isAgreed(text, change.json(), isAskedByReference(change.call()))) {
      return false;
    }
    if (!isApproved && session.contract().version().compareTo(session.view().version()) > 0) {
      throw new CommandException(
          "the contract changed while waiting for your confirmation, so nothing was sent;"
              + " review it and try again");
    }
    sendAll(session, preparations);
    requireSameSettings(session, change.call());
    send(session, change);
    return true;
  }

  /** Returns the contract in a dry run on a chain, which tries the calls and tells their fee. */
  private Optional<EvmClusterContract> chainOfDryRun(ContractSession session) {
    return isDryRun && session.contract() instanceof EvmClusterContract chain
        ? Optional.of(chain)
        : Optional.empty();
  }

  /** Sends calls to which the user has agreed, one after another. */
  public void sendAll(ContractSession session, List<ContractCall> calls) {
    for (ContractCall call : calls) {
      requireSameSettings(session, call);
      CallReceipt receipt = send(session.account(), () -> session.contract().submit(call));
      output().note("Sent transaction " + receipt.transaction() + ".");
    }
  }

  /** Settings are written as a whole: from an outdated view that could drop a placement in use. */
  private static void requireSameSettings(ContractSession session, ContractCall call) {
    if (!(call instanceof ContractCall.UpdateSettings)) {
      return;
    }
    ContractView read = session.view();
    ContractView now = session.contract().view();
    if (now.version().compareTo(read.version()) > 0
        && !(now.settings().equals(read.settings()) && now.keyspaces().equals(read.keyspaces()))) {
      throw new CommandException(
          "settings or keyspace changed while this command ran, so nothing was sent; review them and try again");
    }
  }

  private static boolean isMade(ContractSession session, ContractCall call) {
    return switch (call) {
      case ContractCall.UpdateNodeOperatorData(var id, var data) ->
          session.view().operatorSlots().stream()
              .anyMatch(slot -> slot.filter(new OperatorEntry(id, data)::equals).isPresent());
      case ContractCall.SetMaintenance(boolean isRunning) ->
          isRunning && session.view().maintenance().equals(Optional.of(session.account()));
      case ContractCall.UpdateSettings(var settings) -> settings.equals(session.view().settings());
      default -> false;
    };
  }

  /** Refuses what the contract would refuse, before the user is asked. */
  public void check(ContractSession session, List<ContractCall> calls) {
    OperatorId account = session.account();
    if (calls.getLast() instanceof ContractCall.AcceptOwnership) {
      if (chainOfDryRun(session).isEmpty()) {
        output()
            .note(
                "This call was not simulated, because only the contract knows the nominated owner.");
      }
      return;
    }
    long now = System.currentTimeMillis() / 1_000;
    Ledger ledger = Ledger.showing(session.view());
    for (ContractCall call : calls) {
      ledger =
          switch (ledger.apply(account, call, now)) {
            case LedgerOutcome.Changed(Ledger next, _) -> next;
            case LedgerOutcome.OwnershipChanged(Ledger next, _) -> next;
            case LedgerOutcome.Refused(ContractRefusal refusal) ->
                throw new ContractRefusedException(refusal);
          };
    }
  }

  private static boolean isAskedByReference(ContractCall call) {
    return switch (call) {
      case ContractCall.SetMaintenance _,
          ContractCall.RemoveNodeOperator _,
          ContractCall.AbortMigration _,
          ContractCall.AcceptOwnership _ ->
          false;
      default -> true;
    };
  }

  private void send(ContractSession session, Change change) {
    OperatorId account = session.account();
    CallReceipt receipt = send(account, () -> session.contract().submit(change.call()));
    if (change.call() instanceof ContractCall.AcceptOwnership) {
      output().printText("OK. " + account + " is the new owner");
    }
    if (receipt.gasUsed() == 0) {
      finish(
          change.json().put("transaction", receipt.transaction()),
          "done",
          "Done by transaction " + receipt.transaction() + ".");
      return;
    }
    finish(
        change.json().put("transaction", receipt.transaction()).put("gas_used", receipt.gasUsed()),
        "done",
        String.format(
            Locale.ROOT,
            "Done by transaction %s for %,d gas.",
            receipt.transaction(),
            receipt.gasUsed()));
  }

  /** Shows what will be sent and returns whether to send it; if not, the command has answered. */
  public boolean isAgreed(String text, JsonObject json, boolean isAskedByReference) {
    boolean isQuiet = isCalledAsReference() && !isAskedByReference;
    if (isQuiet) {
      output().note(text);
    } else {
      output().printText(text);
    }
    if (isDryRun) {
      finish(json, "dry_run", "Dry run: nothing was sent.");
      return false;
    }
    if (!isQuiet && !isApproved && !isConfirmed()) {
      finish(json, "declined", "Declined; nothing was changed.");
      if (!isCalledAsReference()) {
        throw new NotDoneException();
      }
      return false;
    }
    return true;
  }

  /** Returns what {@code work} returns, which sends transactions and waits for their receipts. */
  public <T> T send(OperatorId account, Supplier<T> work) {
    output().note("Sending as " + account + ", waiting for the receipt...");
    try {
      return output().during("Still waiting", work);
    } catch (CallNotSentException notSent) {
      throw notSent;
    } catch (ChainException fault) {
      throw new ChainException(
          fault.getMessage()
              + "; it may have been sent: check the account's transactions before you repeat it",
          fault);
    }
  }

  /** Answers programs with {@code json} and {@code result}, and people with {@code summary}. */
  public void finish(JsonObject json, String result, String summary) {
    if (output().isJson()) {
      output().answer(json.put("result", result));
    } else {
      output().note(summary);
    }
  }

  private boolean isConfirmed() {
    PrintWriter prompt =
        output().isJson()
            ? output().command().commandLine().getErr()
            : output().command().commandLine().getOut();
    prompt.print("Proceed? (y/yes): ");
    prompt.flush();
    String answer;
    try {
      answer =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
    } catch (IOException e) {
      throw new CommandException("cannot read the answer: " + e.getMessage(), e);
    }
    prompt.println();
    if (answer == null && !isCalledAsReference()) {
      throw new CommandException(
          "cannot ask for confirmation on standard input, so nothing was changed; pass"
              + " --yes to skip the question, or --dry-run to preview the change");
    }
    return answer != null && (answer.strip().equals("y") || answer.strip().equals("yes"));
  }
}
