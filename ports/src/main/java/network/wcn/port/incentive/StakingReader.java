package network.wcn.port.incentive;

import java.math.BigInteger;
import java.util.Optional;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.StakeLock;
import network.wcn.domain.incentive.UnpaidWeeks;

/**
 * Reads the token, StakeWeight and the distributor: ours, or those of OP Mainnet. Amounts are wei.
 */
public interface StakingReader {
  /** Returns the tokens that an account holds outside its lock. */
  BigInteger balance(OperatorId account);

  /** Returns how many of an account's tokens a contract may take. */
  BigInteger allowance(OperatorId account, IncentiveContract spender);

  StakeLock lock(OperatorId account);

  /**
   * Returns the part of an account's lock that stays in a vesting contract. It has weight, but a
   * withdrawal does not pay it.
   */
  default BigInteger vesting(OperatorId account) {
    return BigInteger.ZERO;
  }

  /**
   * Returns an account's stake weight at {@code time}. A future time assumes that its lock does not
   * change.
   */
  BigInteger weightAt(OperatorId account, long time);

  BigInteger totalWeight();

  /** Returns how far ahead a lock may end. */
  long maxLockSeconds();

  /** Returns the total staking rewards of a week. */
  BigInteger weeklyRewards(Epoch week);

  /**
   * Returns what one claim would pay now.
   *
   * @throws IncentiveRefusedException if the distributor is paused or shut down
   */
  BigInteger claimable(OperatorId staker);

  /**
   * Returns all weeks that a staker was not paid for, even while the distributor is paused.
   *
   * @throws UnsupportedOperationException unless the adapter implements it
   */
  default UnpaidWeeks unpaidWeeks(OperatorId staker) {
    throw new UnsupportedOperationException(getClass().getName() + " cannot read unpaid weeks");
  }

  /** Returns the week at which the next claim starts; empty before the first claim. */
  Optional<Epoch> firstUnpaidWeek(OperatorId staker);

  /** Returns where a staker's rewards go: to itself, unless it named another account. */
  OperatorId recipient(OperatorId staker);
}
