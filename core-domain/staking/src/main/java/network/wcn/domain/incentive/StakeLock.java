package network.wcn.domain.incentive;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * The tokens that one account has locked. Their weight is in proportion to the amount and to the
 * time left, so it falls every second. A permanent lock keeps the weight of its duration until its
 * owner starts the countdown. The rounding is that of StakeWeight on OP Mainnet, to the wei.
 *
 * @param amount 0 if there is no lock
 * @param end the start of an epoch; 0 for a permanent lock
 * @param permanentWeeks the duration of a permanent lock, else 0
 */
public record StakeLock(BigInteger amount, long end, int permanentWeeks) {
  public static final StakeLock NONE = new StakeLock(BigInteger.ZERO, 0, 0);

  /** The remaining lock time at which one token has a weight of 1: 209 weeks minus a second. */
  public static final long FULL_WEIGHT_SECONDS = 209 * Epoch.WEEK_SECONDS - 1;

  /**
   * The maximum lock duration, until the admin raises it. It allows 104 whole weeks from any start
   * time.
   */
  public static final long INITIAL_MAX_LOCK_SECONDS = 105 * Epoch.WEEK_SECONDS - 1;

  /** The durations that a permanent lock can have. */
  public static final List<Integer> PERMANENT_WEEKS = List.of(4, 8, 12, 26, 52, 78, 104);

  private static final BigInteger FULL_WEIGHT = BigInteger.valueOf(FULL_WEIGHT_SECONDS);

  public StakeLock {
    if (amount.signum() < 0 || end < 0 || permanentWeeks < 0) {
      throw new IllegalArgumentException(
          "a lock has no negative parts, got " + amount + ", " + end + ", " + permanentWeeks);
    }
  }

  /** Returns a lock that ends at {@code unlockTime}, rounded down to the start of an epoch. */
  public static StakeLock until(BigInteger amount, long unlockTime) {
    return new StakeLock(amount, Epoch.at(unlockTime).start(), 0);
  }

  public static StakeLock permanent(BigInteger amount, int weeks) {
    return new StakeLock(amount, 0, weeks);
  }

  /** Returns the smallest amount that has {@code weight} with {@code weeks} (at least 1) left. */
  public static BigInteger amountFor(BigInteger weight, int weeks) {
    BigInteger seconds = BigInteger.valueOf(weeks * Epoch.WEEK_SECONDS);
    return weight.add(seconds).subtract(BigInteger.ONE).divide(seconds).multiply(FULL_WEIGHT);
  }

  public boolean exists() {
    return amount.signum() > 0;
  }

  public boolean isPermanent() {
    return permanentWeeks > 0;
  }

  /** Returns the weight at {@code time}, if nobody changes the lock until then. */
  public BigInteger weightAt(long time) {
    if (isPermanent()) {
      return amount
          .multiply(BigInteger.valueOf(permanentWeeks * Epoch.WEEK_SECONDS))
          .divide(FULL_WEIGHT);
    }
    return amount.divide(FULL_WEIGHT).multiply(BigInteger.valueOf(Math.max(0, end - time)));
  }

  /**
   * Returns the first epoch, {@code from} or later, that starts with less than {@code minimum};
   * empty if there is none.
   */
  public Optional<Epoch> firstEpochBelow(BigInteger minimum, Epoch from) {
    return firstEpochBelow(List.of(this), minimum, from);
  }

  /**
   * Returns the first epoch, {@code from} or later, at whose start the locks together weigh less
   * than {@code minimum}; empty if there is none.
   */
  public static Optional<Epoch> firstEpochBelow(
      List<StakeLock> locks, BigInteger minimum, Epoch from) {
    for (Epoch epoch = from; ; epoch = epoch.plus(1)) {
      long start = epoch.start();
      BigInteger weight =
          locks.stream().map(lock -> lock.weightAt(start)).reduce(BigInteger.ZERO, BigInteger::add);
      if (weight.compareTo(minimum) < 0) {
        return Optional.of(epoch);
      }
      if (locks.stream().allMatch(lock -> start >= lock.end)) {
        return Optional.empty();
      }
    }
  }

  /**
   * Returns the least amount with which a lock of this end or duration has {@code weight} when
   * {@code epoch} starts; empty if it has ended by then.
   */
  public Optional<BigInteger> amountToKeep(BigInteger weight, Epoch epoch) {
    long weeksLeft = isPermanent() ? permanentWeeks : Epoch.at(end).number() - epoch.number();
    return weeksLeft < 1
        ? Optional.empty()
        : Optional.of(amountFor(weight, Math.toIntExact(weeksLeft)));
  }
}
