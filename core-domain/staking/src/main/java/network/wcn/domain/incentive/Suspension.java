package network.wcn.domain.incentive;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Whether an operator is suspended. Reports accepted during a suspension give it a score of 0, and
 * its removal from the cluster is proposed.
 *
 * @param id the operator's registry ID
 * @param countsFrom the first epoch that counts towards a suspension; it moves forward when the
 *     admin lifts one
 */
public record Suspension(long id, boolean isSuspended, Epoch countsFrom) {
  /** Returns the state of an operator that was never suspended. */
  public static Suspension never(long id) {
    return new Suspension(id, /* isSuspended= */ false, new Epoch(0));
  }

  /**
   * Returns why the operator cannot be suspended for the epochs up to {@code last}. Anyone may
   * request a suspension.
   *
   * @param rules the penalty rules of {@code last}
   * @param isWithheldForGood whether an epoch's report is final, and withholds the operator's
   *     reward
   */
  public Optional<IncentiveRefusal> refusal(
      Epoch last, PenaltyRules rules, Predicate<Epoch> isWithheldForGood) {
    if (isSuspended) {
      return IncentiveError.UNCHANGED_STATE.refuse();
    }
    long first = last.number() + 1 - rules.suspendAfter();
    boolean isDue =
        rules.suspendAfter() > 0
            && first >= countsFrom.number()
            && LongStream.rangeClosed(first, last.number())
                .mapToObj(Epoch::new)
                .allMatch(isWithheldForGood);
    return isDue ? Optional.empty() : IncentiveError.NO_GROUND_FOR_SUSPENSION.refuse(id, last);
  }

  public Suspension begun() {
    return new Suspension(id, /* isSuspended= */ true, countsFrom);
  }

  /** Returns the state after the admin has ended the suspension at {@code now}. */
  public Suspension ended(long now) {
    return new Suspension(id, /* isSuspended= */ false, Epoch.at(now).plus(1));
  }
}
