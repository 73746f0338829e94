package network.wcn.cli.incentive;

import java.math.BigInteger;
import java.util.Objects;
import java.util.function.BiFunction;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.rewards.RewardSummary;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.contract.TokenAmount;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveCall.StakeCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.StakeLock;
import network.wcn.domain.incentive.StakeRules;
import network.wcn.domain.incentive.Tokens;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn operator stake}: locks tokens for stake weight, and takes them back. */
@Command(
    name = "stake",
    description = "Locks WCT to get the stake weight that is required for rewards.",
    subcommands = StakeEstimateCommand.class,
    footer = {
      "",
      "The staking account is separate from the node's account. Its key comes from"
          + " --private-key-file, --signer-url, WCN_STAKING_PRIVATE_KEY, or --as N in a devnet."
    })
public final class StakeCommand extends CommandGroup {
  static final int MAX_WEEKS = 209;
  static final String TOKENS = "Amount of WCT, such as 250000 or 0.5.";
  static final String WEEKS = "Lock duration in weeks from now, rounded down to a Thursday.";
  static final String PERMANENT =
      "Make the lock permanent: it keeps the weight of --weeks (4, 8, 12, 26, 52, 78"
          + " or 104) until you run wcn operator stake unlock.";

  @Command(
      name = "lock",
      description = "Locks tokens. They cannot be withdrawn until the lock ends.")
  void lock(
      @Mixin ChangeOptions change,
      @Mixin IncentiveOptions incentives,
      @Option(
              names = "--tokens",
              paramLabel = "AMOUNT",
              required = true,
              converter = TokenAmount.class,
              description = TOKENS)
          BigInteger amount,
      @Option(names = "--weeks", paramLabel = "N", required = true, description = WEEKS) int weeks,
      @Option(names = "--permanent", description = PERMANENT) boolean isPermanent) {
    change.output().requireRange("--weeks", weeks, 1, MAX_WEEKS);
    send(
        change,
        incentives,
        (_, now) ->
            isPermanent
                ? new IncentiveCall.CreatePermanentLock(amount, weeks)
                : new IncentiveCall.CreateLock(amount, plusWeeks(now, weeks)));
  }

  @Command(name = "extend", description = "Adds tokens or time to the lock, or makes it permanent.")
  void extend(
      @Mixin ChangeOptions change,
      @Mixin IncentiveOptions incentives,
      @Option(
              names = "--tokens",
              paramLabel = "AMOUNT",
              converter = TokenAmount.class,
              description = "Tokens to add to the lock. " + TOKENS)
          @Nullable BigInteger amount,
      @Option(names = "--weeks", paramLabel = "N", description = WEEKS) @Nullable Integer weeks,
      @Option(names = "--permanent", description = PERMANENT) boolean isPermanent) {
    if (weeks != null) {
      change.output().requireRange("--weeks", weeks, 1, MAX_WEEKS);
    } else if (amount == null) {
      throw change.output().wrongUsage("pass --tokens, --weeks or both");
    }
    BigInteger added = Objects.requireNonNullElse(amount, BigInteger.ZERO);
    send(
        change,
        incentives,
        (lock, now) -> {
          if (lock.isPermanent()) {
            return new IncentiveCall.UpdatePermanentLock(
                added, Objects.requireNonNullElse(weeks, lock.permanentWeeks()));
          }
          if (isPermanent && amount != null) {
            throw change
                .output()
                .wrongUsage("make the lock permanent with --weeks alone, then add --tokens");
          }
          if (weeks == null) {
            return new IncentiveCall.IncreaseLockAmount(added);
          }
          if (isPermanent) {
            return new IncentiveCall.ConvertToPermanent(weeks);
          }
          return amount == null
              ? new IncentiveCall.IncreaseUnlockTime(plusWeeks(now, weeks))
              : new IncentiveCall.UpdateLock(added, plusWeeks(now, weeks));
        });
  }

  @Command(name = "unlock", description = "Starts the countdown of a permanent lock.")
  void unlock(@Mixin ChangeOptions change, @Mixin IncentiveOptions incentives) {
    send(change, incentives, (_, _) -> new IncentiveCall.TriggerUnlock());
  }

  @Command(name = "withdraw", description = "Withdraws the tokens of an expired lock.")
  void withdraw(@Mixin ChangeOptions change, @Mixin IncentiveOptions incentives) {
    send(change, incentives, (_, _) -> new IncentiveCall.WithdrawAll());
  }

  private static long plusWeeks(long now, int weeks) {
    return now + weeks * Epoch.WEEK_SECONDS;
  }

  /**
   * Makes the call that {@code callFactory} returns for the account's lock and the chain's time.
   */
  private static void send(
      ChangeOptions change,
      IncentiveOptions incentives,
      BiFunction<StakeLock, Long, StakeCall> callFactory) {
    incentives.run(
        change,
        session -> {
          long now = session.contracts().now();
          StakeLock before = session.staking().lock(session.account());
          StakeCall call = callFactory.apply(before, now);
          StakeRules rules = new StakeRules(before, now, session.staking().maxLockSeconds());
          Transactions.failIfRefused(rules.refusal(call));
          StakeLock after = rules.after(call);
          BigInteger vesting = session.staking().vesting(session.account());
          new Transactions(session, change)
              .addWithApproval(IncentiveContract.STAKE_WEIGHT, call.amount(), call)
              .send(
                  preview(session, before, after, vesting, now),
                  new JsonObject()
                      .put("before", RewardSummary.json(before, vesting, now))
                      .put(
                          "after",
                          RewardSummary.json(
                              after, after.exists() ? vesting : BigInteger.ZERO, now)));
        });
  }

  private static String preview(
      IncentiveSession session, StakeLock before, StakeLock after, BigInteger vesting, long now) {
    String contract = "StakeWeight at " + session.address(IncentiveContract.STAKE_WEIGHT);
    if (!after.exists()) {
      return "Takes "
          + RewardText.tokens(before.amount().subtract(vesting))
          + " back from "
          + contract
          + (vesting.signum() == 0
              ? "."
              : ".\nThe lock also ends for "
                  + RewardText.tokens(vesting)
                  + " that are vesting. They never left their vesting contract: claim them there.");
    }
    BigInteger added = after.amount().subtract(before.amount());
    Epoch currentEpoch = Epoch.at(now);
    return String.join(
        "\n",
        added.signum() > 0
            ? "Moves " + RewardText.tokens(added) + " into " + contract + "."
            : "Changes the lock in " + contract + ".",
        "  Before: " + RewardText.lock(before, vesting),
        "  After:  " + RewardText.lock(after, vesting),
        "  Weight: "
            + Tokens.rounded(before.weightAt(now))
            + " -> "
            + Tokens.rounded(after.weightAt(now)),
        RewardText.outlook(session.contracts(), session.account(), after, currentEpoch),
        "You cannot take the tokens back earlier.");
  }
}
