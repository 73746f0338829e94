package network.wcn.cli.incentive;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import network.wcn.app.rewards.DelegationSummary;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.Scores;
import network.wcn.domain.incentive.Tokens;
import network.wcn.domain.incentive.UtcTime;
import network.wcn.domain.open.Backing;

/** Formats backers, their weights and commissions as text. */
final class DelegationText {
  private DelegationText() {}

  /** Returns text such as {@code from epoch 2871 on (Thu 2025-01-09 00:00 UTC)}. */
  static String fromEpoch(Epoch epoch) {
    return "from epoch " + epoch + " on (" + UtcTime.text(epoch.start()) + ")";
  }

  /** Returns a sentence that says whom the account backs in this epoch and in the next. */
  static String describeWhomItBacks(DelegationSummary account) {
    String current = account.backed().map(Object::toString).orElse("nobody");
    return account.backed().equals(account.nextBacked())
        ? "It backs " + current + "."
        : "It backs %s, and %s %s."
            .formatted(
                current,
                account.nextBacked().map(Object::toString).orElse("nobody"),
                fromEpoch(account.epoch().plus(1)));
  }

  /** Returns text such as {@code 10.00 %, and 20.00 % from epoch ...}. */
  static String commission(DelegationSummary owner) {
    OptionalInt current = owner.current().commissionBps();
    OptionalInt next = owner.next().commissionBps();
    return percent(current)
        + change(current, next, owner.epoch().plus(1))
        + change(next, owner.laterCommissionBps(), owner.epoch().plus(2));
  }

  private static String change(OptionalInt before, OptionalInt after, Epoch epoch) {
    return before.equals(after) ? "" : ", and " + percent(after) + " " + fromEpoch(epoch);
  }

  private static String percent(OptionalInt bps) {
    return bps.isPresent() ? Scores.percent(bps.getAsInt()) : "not stated";
  }

  /** Returns text such as {@code 100.00: 60.00 of its own, and 40.00 of 1 backer}. */
  static String weight(Backing backing) {
    return "%s: %s of its own, and %s of %s"
        .formatted(
            Tokens.rounded(backing.weight()),
            Tokens.rounded(backing.ownWeight()),
            Tokens.rounded(backing.weight().subtract(backing.ownWeight())),
            RewardText.count(backing.backers().size(), "backer"));
  }

  /** Returns the weight, and a line for each backer. */
  static List<String> backers(String lead, Backing backing) {
    List<String> lines = new ArrayList<>(List.of(lead + weight(backing) + "."));
    backing
        .backers()
        .forEach(backer ->
            lines.add("  %s %14s".formatted(backer.account(), Tokens.rounded(backer.weight()))));
    return lines;
  }
}
