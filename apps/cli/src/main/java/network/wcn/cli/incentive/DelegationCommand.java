package network.wcn.cli.incentive;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.rewards.DelegationSummary;
import network.wcn.app.rewards.Payout;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.contract.ContractOptions;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.OperatorRegistry;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.domain.incentive.Scores;
import network.wcn.domain.open.Backing;
import network.wcn.port.incentive.OpenNetworkReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code wcn operator delegation}: delegates stake weight to an operator of an open network. The
 * delegating account is called a backer, and shares the operator's rewards less a commission.
 */
@Command(
    name = "delegation",
    description =
        "Delegates stake weight to an operator of an open network, or accepts delegations from backers.",
    footer = {
      "",
      "Sign with the staking account, using --private-key-file, --signer-url,"
          + " WCN_STAKING_PRIVATE_KEY, or --as N in a devnet. No tokens are transferred."
    })
public final class DelegationCommand extends CommandGroup {
  @Command(
      name = "commission",
      description = "Sets your commission. Others can back you once it is set.")
  void commission(
      @Mixin ChangeOptions change,
      @Mixin IncentiveOptions incentives,
      @Option(
              names = "--bps",
              paramLabel = "N",
              required = true,
              description =
                  "Commission on the backers' share of a reward, in basis points: 1000 is 10 %%.")
          int bps) {
    change.output().requireRange("--bps", bps, 0, Scores.MAX_BPS);
    incentives.run(
        change,
        session -> {
          DelegationSummary summary = read(session, requireStakingAccount(session));
          JsonObject json = new JsonObject().put("commission_bps", bps);
          if (summary.laterCommissionBps().equals(OptionalInt.of(bps))) {
            change.finish(
                json,
                "unchanged",
                "Nothing to change: the commission is " + DelegationText.commission(summary) + ".");
            return;
          }
          boolean isFirst = summary.laterCommissionBps().isEmpty();
          Epoch from = summary.epoch().plus(isFirst ? 1 : 2);
          String text =
              "Sets the commission to %s of the backers' part %s.\n"
                  .formatted(Scores.percent(bps), DelegationText.fromEpoch(from));
          new Transactions(session, change)
              .add(new OpenCall.SetCommission(bps))
              .send(
                  text
                      + (isFirst
                          ? "Anybody can then back you, and shares your reward by weight. You cannot"
                              + " refuse a backer, only raise the commission from the epoch after next."
                          : "Until then backers can leave. So far it is "
                              + DelegationText.commission(summary)
                              + "."),
                  json.put("from_epoch", from.number()));
        });
  }

  @Command(
      name = "back",
      description = "Delegates all your stake weight to an operator, from the next epoch on.")
  void back(
      @Mixin ChangeOptions change,
      @Mixin IncentiveOptions incentives,
      @Parameters(
              paramLabel = "ADDRESS",
              description =
                  "The operator's address in the cluster, or the staking account of a future applicant.")
          OperatorId address) {
    IncentiveSession.requireNonZero(change.output(), Stream.of(address));
    incentives.run(change, session -> send(session, change, stakingAccount(session, address)));
  }

  @Command(name = "end", description = "Takes your stake weight back, from the next epoch on.")
  void end(@Mixin ChangeOptions change, @Mixin IncentiveOptions incentives) {
    incentives.run(change, session -> send(session, change, OperatorId.ZERO));
  }

  private static void send(IncentiveSession session, ChangeOptions change, OperatorId owner) {
    BackingPreview preview = new BackingPreview(session, owner);
    if (preview.isUnchanged() && session.openNetwork().awaited(session.account()).isEmpty()) {
      change.finish(
          preview.json(),
          "unchanged",
          "Nothing to change: from the next epoch on you back "
              + (owner.isZero() ? "nobody" : owner)
              + " already.");
      return;
    }
    new Transactions(session, change)
        .add(new OpenCall.Back(owner))
        .send(preview.text(), preview.json());
  }

  @Command(name = "show", description = "Prints whom you back, who backs you, and the commissions.")
  void show(@Mixin ContractOptions options, @Mixin IncentiveOptions incentives) {
    incentives.run(
        options,
        session -> {
          OperatorId account = stakingAccount(session, session.accountToShow());
          DelegationSummary summary = read(session, account);
          List<String> lines = new ArrayList<>();
          JsonObject json =
              new JsonObject()
                  .put("account", account)
                  .put("epoch", summary.epoch().number())
                  .putAll(summary.json());
          lines.add("Account " + account + ". " + DelegationText.describeWhomItBacks(summary));
          summary
              .nextBacked()
              .or(summary::backed)
              .ifPresent(owner -> {
                DelegationSummary backedSummary = read(session, owner);
                lines.add(
                    "  The commission of "
                        + owner
                        + " is "
                        + DelegationText.commission(backedSummary)
                        + ".");
                json.put(
                    "backed", new JsonObject().put("account", owner).putAll(backedSummary.json()));
              });
          long now = session.contracts().now();
          BigInteger due = dueAsBacker(session, account, now);
          if (due.signum() > 0) {
            lines.add("  To claim as a backer, with wcn operator claim: " + RewardText.tokens(due));
          }
          lines.add("Its own commission is " + DelegationText.commission(summary) + ".");
          lines.addAll(DelegationText.backers("Its weight is ", summary.current()));
          if (!accounts(summary.current()).equals(accounts(summary.next()))
              || !summary.backed().equals(summary.nextBacked())) {
            lines.addAll(
                DelegationText.backers("When the next epoch begins, it is ", summary.next()));
          }
          options
              .output()
              .answer(
                  String.join("\n", lines), json.put("claimable_as_backer_wei", due.toString()));
        });
  }

  /** Returns an account's part of the rewards that are due to the owners which it has backed. */
  static BigInteger dueAsBacker(IncentiveSession session, OperatorId account, long now) {
    return Payout.partOf(
        account,
        Payout.asBacker(session.contracts(), account, now).stream()
            .filter(payout -> payout.isDue(now))
            .toList());
  }

  private static List<OperatorId> accounts(Backing backing) {
    return backing.backers().stream().map(Backing.Backer::account).toList();
  }

  private static DelegationSummary read(IncentiveSession session, OperatorId account) {
    OpenNetworkReader network = session.openNetwork();
    return DelegationSummary.read(network, account, session.contracts().now());
  }

  /**
   * Resolves an operator's cluster address to its staking account. Any other address is returned
   * unchanged.
   */
  private static OperatorId stakingAccount(IncentiveSession session, OperatorId address) {
    OperatorRegistry registry = session.performance().registry();
    return registry
        .ownedBy(address)
        .or(() -> registry.withClusterAddress(address))
        .map(RegisteredOperator::owner)
        .orElse(address);
  }

  /**
   * Returns the signing account, and fails if it is a node's account, whose commission would have
   * no effect.
   */
  private static OperatorId requireStakingAccount(IncentiveSession session) {
    OperatorId owner = stakingAccount(session, session.account());
    if (!owner.equals(session.account())) {
      throw new CommandException(
          session.account() + " is the node's account; sign with its staking account " + owner);
    }
    return owner;
  }
}
