package network.wcn.domain.incentive;

import java.math.BigInteger;
import java.util.Optional;

/**
 * What an operator earns in an epoch that has not ended. Afterwards a {@link Claim} decides.
 *
 * @param parameters the epoch's
 * @param weightAtStart the stake weight of the operator's owner at the epoch's start
 * @param uptime empty if no oracle was asked, or none answered
 */
public record RunningEpoch(
    Epoch epoch,
    RegisteredOperator operator,
    RewardParameters parameters,
    BigInteger weightAtStart,
    Optional<OperatorUptime> uptime) {

  /** Returns whether the operator is registered for the whole epoch. */
  public boolean isRegistered() {
    return operator.isEligible(epoch);
  }

  public boolean hasEnoughStake() {
    return parameters.isEnoughStake(weightAtStart);
  }

  /** Returns whether the operator's score will earn anything. */
  public boolean isPaid() {
    return isRegistered() && hasEnoughStake();
  }

  /** Returns the score that the epoch gets if the operator stays up from now on. */
  public Optional<Integer> scoreBps() {
    return uptime.map(seen -> seen.entry(parameters).scoreBps());
  }

  /** Returns what the epoch pays if the operator stays up from now on; empty if that is unknown. */
  public Optional<BigInteger> reward() {
    return isPaid() ? scoreBps().map(parameters::reward) : Optional.of(BigInteger.ZERO);
  }
}
