package network.wcn.domain.incentive;

import java.math.BigInteger;
import java.util.Optional;
import network.wcn.domain.audit.AuditTally;

/**
 * An operator's expected reward in an epoch that has not ended. Afterwards, a {@link Claim}
 * determines the actual reward.
 *
 * @param parameters the epoch's reward parameters
 * @param weightAtStart the stake weight of the operator's owner and its backers at the epoch's
 *     start
 * @param uptime empty if no oracle was asked, or none answered
 * @param audits the audits that this oracle has counted so far
 * @param penaltyRules the epoch's penalty rules
 * @param isNewcomer whether the operator was not yet a member of its open network at the epoch's
 *     start
 */
public record RunningEpoch(
    Epoch epoch,
    RegisteredOperator operator,
    RewardParameters parameters,
    BigInteger weightAtStart,
    Optional<OperatorUptime> uptime,
    AuditTally audits,
    PenaltyRules penaltyRules,
    boolean isSuspended,
    boolean isNewcomer) {

  /** Returns the penalty that the audits so far would bring. */
  public Penalty penalty() {
    return Penalty.announced(epoch, operator.id(), penaltyRules, audits.failedBps());
  }

  /** Returns whether the operator is registered for the whole epoch. */
  public boolean isRegistered() {
    return operator.isEligible(epoch);
  }

  public boolean hasEnoughStake() {
    return parameters.isEnoughStake(weightAtStart);
  }

  /** Returns whether the operator's score will earn anything. */
  public boolean isPaid() {
    return isRegistered() && !isNewcomer && hasEnoughStake();
  }

  /** Returns the score that the epoch gets if the operator stays up from now on. */
  public Optional<Integer> scoreBps() {
    return uptime.map(
        seen -> isSuspended ? 0 : penalty().applyTo(seen.bestEntry(parameters).scoreBps()));
  }

  /** Returns what the epoch pays if the operator stays up from now on; empty if that is unknown. */
  public Optional<BigInteger> reward() {
    return isPaid() && !isSuspended
        ? scoreBps().map(parameters::reward)
        : Optional.of(BigInteger.ZERO);
  }
}
