package network.wcn.domain.incentive;

import java.math.BigInteger;
import java.time.Duration;

/**
 * The voting parameters of an open network.
 *
 * @param delay the time from a proposal to its vote; weights are taken at the vote's first second
 * @param period how long the vote lasts
 * @param timelockDelay the time from queuing an accepted proposal to executing it
 * @param quorumBps the share of all stake weight that must vote for a proposal or abstain
 * @param threshold the stake weight that is needed to propose
 */
public record VotingRules(
    Duration delay, Duration period, Duration timelockDelay, int quorumBps, BigInteger threshold) {
  public static final VotingRules DEFAULTS =
      new VotingRules(
          Duration.ofDays(1),
          Duration.ofDays(5),
          Duration.ofDays(2),
          /* quorumBps= */ 2_000,
          RewardParameters.DEFAULT_MIN_STAKE_WEIGHT);

  /**
   * Checks that proposals can still be made and passed under these rules, and returns the rules.
   *
   * @param totalWeight the weight of all stakers
   * @throws IllegalArgumentException if they cannot
   */
  public VotingRules requireWorkable(BigInteger totalWeight) {
    Periods.check("a voting delay", delay, Duration.ofMinutes(1));
    Periods.check("a voting period", period, Duration.ofHours(1));
    Periods.check("a timelock's delay", timelockDelay, Duration.ofMinutes(1));
    if (quorumBps < 1 || quorumBps > Scores.MAX_BPS) {
      throw new IllegalArgumentException(
          "a quorum must be 1 to 10000 basis points, got " + quorumBps);
    }
    if (threshold.compareTo(totalWeight) > 0) {
      throw new IllegalArgumentException(
          "nobody could propose: that takes a stake weight of %s, and all stakers together have %s"
              .formatted(Tokens.rounded(threshold), Tokens.rounded(totalWeight)));
    }
    return this;
  }
}
