package network.wcn.cli.incentive;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.cli.contract.TokenAmount;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.domain.incentive.StakeLock;
import network.wcn.domain.incentive.Tokens;
import network.wcn.domain.incentive.UtcTime;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code wcn operator stake estimate}: estimates for how many epochs a token lock qualifies for
 * rewards. It follows the contracts' rules: a lock ends on a Thursday, and its weight first counts
 * on the Thursday after its creation.
 */
@Command(
    name = "estimate",
    description =
        "Estimates how long a lock qualifies for rewards, or how much you need to lock. Works offline.")
final class StakeEstimateCommand implements Runnable {
  private static final int DEFAULT_WEEKS = 104;

  /**
   * The largest {@code --weeks} that the contract accepts with its initial limit, for a lock that
   * is created in the middle of a week.
   */
  private static final int INITIAL_MAX_WEEKS = 105;

  @Mixin private Output output = new Output();

  @Option(names = "--tokens", converter = TokenAmount.class, description = StakeCommand.TOKENS)
  private @Nullable BigInteger amount;

  @Option(names = "--weeks", description = StakeCommand.WEEKS + " Default: 104.")
  private int weeks = DEFAULT_WEEKS;

  @Option(names = "--permanent", description = StakeCommand.PERMANENT)
  private boolean isPermanent;

  @Option(
      names = "--until",
      paramLabel = "DATE",
      description =
          "Show the stake needed to stay eligible until this day (UTC), such as 2027-06-30.")
  private @Nullable String until;

  @Option(
      names = "--from",
      paramLabel = "DATE",
      description = "Day on which the lock starts (default: today).")
  private @Nullable String from;

  @Option(
      names = "--min-stake-weight",
      paramLabel = "WEIGHT",
      converter = TokenAmount.class,
      description = "The network's minimum stake weight (default 100000).")
  private BigInteger minWeight = RewardParameters.DEFAULT_MIN_STAKE_WEIGHT;

  private final List<String> lines = new ArrayList<>();
  private final JsonObject json = new JsonObject();

  @Override
  public void run() {
    output.requireRange("--weeks", weeks, 1, StakeCommand.MAX_WEEKS);
    if (isPermanent && !StakeLock.PERMANENT_WEEKS.contains(weeks)) {
      throw output.wrongUsage(
          "with --permanent, --weeks must be one of "
              + StakeLock.PERMANENT_WEEKS
              + ", got "
              + weeks);
    }
    if (amount == null && until == null) {
      throw output.wrongUsage("pass --tokens, --until or both");
    }
    Epoch currentEpoch =
        from == null ? Epoch.at(Instant.now().getEpochSecond()) : epoch("--from", from);
    Epoch firstEpoch = currentEpoch.plus(1);
    BigInteger tokens = Objects.requireNonNullElse(amount, BigInteger.ZERO);
    StakeLock lock =
        isPermanent
            ? StakeLock.permanent(tokens, weeks)
            : StakeLock.until(tokens, currentEpoch.plus(weeks).start());
    json.put("weeks", weeks)
        .put("permanent", isPermanent)
        .put("first_epoch", firstEpoch.number())
        .put("min_weight_wei", minWeight.toString());
    if (amount != null) {
      describeEligibility(lock, firstEpoch);
    }
    if (until != null) {
      describeRequiredAmounts(lock, firstEpoch, epoch("--until", until));
    }
    output.answer(String.join("\n", lines), json);
    if (weeks > INITIAL_MAX_WEEKS) {
      output.note("--weeks must be at most 105, unless the contract's admin has allowed more.");
    }
  }

  private Epoch epoch(String option, String date) {
    try {
      return Epoch.at(LocalDate.parse(date).atStartOfDay(ZoneOffset.UTC).toEpochSecond());
    } catch (DateTimeParseException | IllegalArgumentException _) {
      throw output.wrongUsage(option + " must be a day like 2027-06-30, got \"" + date + "\"");
    }
  }

  private void describeEligibility(StakeLock lock, Epoch firstEpoch) {
    BigInteger weight = lock.weightAt(firstEpoch.start());
    boolean isEnough = weight.compareTo(minWeight) >= 0;
    Optional<BigInteger> needed = lock.amountToKeep(minWeight, firstEpoch);
    Optional<Epoch> firstIneligible = lock.firstEpochBelow(minWeight, firstEpoch);
    Optional<Long> epochs = firstIneligible.map(epoch -> epoch.number() - firstEpoch.number());
    lines.add(
        "%s for %s weigh %s when the next epoch begins (%s). Performance rewards need %s."
            .formatted(
                RewardText.tokens(lock.amount()),
                RewardText.count(weeks, "week"),
                Tokens.rounded(weight),
                UtcTime.text(firstEpoch.start()),
                Tokens.exact(minWeight)));
    if (!isEnough) {
      lines.add(
          needed
              .map(wei -> "That is not enough for any epoch: the first needs " + atLeast(wei) + ".")
              .orElse("That is not enough for any epoch: the lock has ended by then."));
    } else if (firstIneligible.isEmpty()) {
      lines.add("That is enough until you unlock.");
    } else {
      lines.add(
          "The weight falls every second. It is enough for %s, until %s."
              .formatted(
                  RewardText.count(epochs.orElseThrow(), "epoch"),
                  UtcTime.text(firstIneligible.get().start())));
    }
    json.put("amount_wei", lock.amount().toString())
        .put("weight_wei", weight.toString())
        .put("enough", isEnough)
        .put("epochs_with_enough", epochs)
        .put("eligible_until", firstIneligible.filter(_ -> isEnough).map(Epoch::start))
        .put("min_amount_wei", needed.map(BigInteger::toString));
  }

  private void describeRequiredAmounts(StakeLock lock, Epoch firstEpoch, Epoch lastEpoch) {
    if (lastEpoch.number() < firstEpoch.number()) {
      throw output.wrongUsage(
          "--until is before the next epoch, which begins on " + UtcTime.text(firstEpoch.start()));
    }
    Optional<BigInteger> needed = lock.amountToKeep(minWeight, lastEpoch);
    int permanentWeeks = isPermanent ? weeks : StakeLock.PERMANENT_WEEKS.getLast();
    BigInteger permanent = StakeLock.amountFor(minWeight, permanentWeeks);
    lines.add("To be eligible in every epoch until " + UtcTime.text(lastEpoch.end()) + ":");
    if (!isPermanent) {
      lines.add(
          needed
              .map(
                  wei -> "  Lock " + atLeast(wei) + " for " + RewardText.count(weeks, "week") + ".")
              .orElse("  A lock of " + RewardText.count(weeks, "week") + " ends too early."));
    }
    lines.add(
        "  A permanent lock of %s weeks needs %s, and is enough until you unlock."
            .formatted(permanentWeeks, atLeast(permanent)));
    json.put("until_epoch", lastEpoch.number())
        .put("until_amount_wei", needed.map(BigInteger::toString))
        .put("permanent_amount_wei", permanent.toString());
  }

  private static String atLeast(BigInteger wei) {
    return "at least " + RewardText.tokens(Tokens.roundedUp(wei));
  }
}
