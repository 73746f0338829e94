package network.wcn.domain.incentive;

import static network.wcn.domain.incentive.IncentiveError.ALREADY_CREATED_LOCK;
import static network.wcn.domain.incentive.IncentiveError.ALREADY_PERMANENT;
import static network.wcn.domain.incentive.IncentiveError.DURATION_TOO_SHORT;
import static network.wcn.domain.incentive.IncentiveError.EXPIRED_LOCK;
import static network.wcn.domain.incentive.IncentiveError.INVALID_AMOUNT;
import static network.wcn.domain.incentive.IncentiveError.INVALID_DURATION;
import static network.wcn.domain.incentive.IncentiveError.INVALID_UNLOCK_TIME;
import static network.wcn.domain.incentive.IncentiveError.LOCK_STILL_ACTIVE;
import static network.wcn.domain.incentive.IncentiveError.LOCK_TIME_NOT_INCREASED;
import static network.wcn.domain.incentive.IncentiveError.LOCK_TOO_LONG;
import static network.wcn.domain.incentive.IncentiveError.NON_EXISTENT_LOCK;
import static network.wcn.domain.incentive.IncentiveError.NOT_PERMANENT;

import java.math.BigInteger;
import java.util.Optional;
import network.wcn.domain.incentive.IncentiveCall.StakeCall;

/**
 * How one account may change its lock at one moment. The order of the checks and the arguments of
 * the errors are those of StakeWeight on OP Mainnet.
 */
public final class StakeRules {
  private final StakeLock lock;
  private final long now;
  private final long latestEnd;

  /**
   * Creates the rules for {@code lock} at the Unix second {@code now}.
   *
   * @param maxLockSeconds how far ahead a lock may end
   */
  public StakeRules(StakeLock lock, long now, long maxLockSeconds) {
    this.lock = lock;
    this.now = now;
    this.latestEnd = now + maxLockSeconds;
  }

  /** Returns the first rule that the call breaks. Does not check the account's balance. */
  public Optional<IncentiveRefusal> refusal(StakeCall call) {
    return switch (call) {
      case IncentiveCall.CreateLock(var amount, long time) ->
          requirePositive(amount)
              .or(this::requireNoLock)
              .or(() -> requireValidEnd(Epoch.at(time).start()));
      case IncentiveCall.CreatePermanentLock(var amount, int weeks) ->
          requireValidDuration(weeks).or(this::requireNoLock).or(() -> requirePositive(amount));
      case IncentiveCall.IncreaseLockAmount(var amount) ->
          requireNotPermanent()
              .or(() -> requirePositive(amount))
              .or(this::requireLock)
              .or(this::requireNotExpired);
      case IncentiveCall.IncreaseUnlockTime(long time) ->
          requireExtensible().or(() -> requireLaterEnd(time));
      case IncentiveCall.UpdateLock(var amount, long time) ->
          requireExtensible().or(() -> requirePositive(amount)).or(() -> requireLaterEnd(time));
      case IncentiveCall.UpdatePermanentLock(var amount, int weeks) ->
          requirePermanent()
              .or(() -> requireValidDuration(weeks))
              .or(() -> requireIncrease(amount, weeks));
      case IncentiveCall.ConvertToPermanent(int weeks) ->
          requireExtensible()
              .or(() -> requireValidDuration(weeks))
              .or(() -> requireCoversTimeLeft(weeks));
      case IncentiveCall.TriggerUnlock unused -> requirePermanent();
      case IncentiveCall.WithdrawAll unused -> requireLock().or(this::requireExpired);
    };
  }

  /** Returns the lock after a call that is not refused. */
  public StakeLock after(StakeCall call) {
    BigInteger total = lock.amount().add(call.amount());
    return switch (call) {
      case IncentiveCall.CreateLock(var unused, long time) -> StakeLock.until(total, time);
      case IncentiveCall.IncreaseLockAmount unused -> StakeLock.until(total, lock.end());
      case IncentiveCall.IncreaseUnlockTime(long time) -> StakeLock.until(total, time);
      case IncentiveCall.UpdateLock(var unused, long time) -> StakeLock.until(total, time);
      case IncentiveCall.CreatePermanentLock(var unused, int weeks) ->
          StakeLock.permanent(total, weeks);
      case IncentiveCall.UpdatePermanentLock(var unused, int weeks) ->
          StakeLock.permanent(total, weeks);
      case IncentiveCall.ConvertToPermanent(int weeks) -> StakeLock.permanent(total, weeks);
      case IncentiveCall.TriggerUnlock unused ->
          StakeLock.until(total, now + seconds(lock.permanentWeeks()));
      case IncentiveCall.WithdrawAll unused -> StakeLock.NONE;
    };
  }

  private static long seconds(int weeks) {
    return weeks * Epoch.WEEK_SECONDS;
  }

  private static Optional<IncentiveRefusal> requirePositive(BigInteger amount) {
    return amount.signum() > 0 ? Optional.empty() : INVALID_AMOUNT.refuse(amount);
  }

  private static Optional<IncentiveRefusal> requireValidDuration(int weeks) {
    return StakeLock.PERMANENT_WEEKS.contains(weeks)
        ? Optional.empty()
        : INVALID_DURATION.refuse(seconds(weeks));
  }

  private Optional<IncentiveRefusal> requireNoLock() {
    return lock.exists() ? ALREADY_CREATED_LOCK.refuse() : Optional.empty();
  }

  private Optional<IncentiveRefusal> requireLock() {
    return lock.exists() ? Optional.empty() : NON_EXISTENT_LOCK.refuse();
  }

  private Optional<IncentiveRefusal> requireNotPermanent() {
    return lock.isPermanent() ? ALREADY_PERMANENT.refuse() : Optional.empty();
  }

  private Optional<IncentiveRefusal> requirePermanent() {
    return lock.isPermanent() ? Optional.empty() : requireLock().or(NOT_PERMANENT::refuse);
  }

  private Optional<IncentiveRefusal> requireNotExpired() {
    return lock.end() > now ? Optional.empty() : EXPIRED_LOCK.refuse(now, lock.end());
  }

  private Optional<IncentiveRefusal> requireExtensible() {
    return requireNotPermanent().or(this::requireLock).or(this::requireNotExpired);
  }

  private Optional<IncentiveRefusal> requireExpired() {
    if (lock.isPermanent()) {
      return LOCK_STILL_ACTIVE.refuse(IncentiveRefusal.NEVER);
    }
    return lock.end() > now ? LOCK_STILL_ACTIVE.refuse(lock.end()) : Optional.empty();
  }

  private Optional<IncentiveRefusal> requireValidEnd(long end) {
    if (end <= now) {
      return INVALID_UNLOCK_TIME.refuse(end);
    }
    return end > latestEnd ? LOCK_TOO_LONG.refuse(end, latestEnd) : Optional.empty();
  }

  private Optional<IncentiveRefusal> requireLaterEnd(long unlockTime) {
    long end = Epoch.at(unlockTime).start();
    if (end <= lock.end()) {
      return LOCK_TIME_NOT_INCREASED.refuse(lock.end(), end);
    }
    return end > latestEnd
        ? LOCK_TOO_LONG.refuse(end, Epoch.at(latestEnd).start())
        : Optional.empty();
  }

  private Optional<IncentiveRefusal> requireIncrease(BigInteger amount, int weeks) {
    if (weeks < lock.permanentWeeks()) {
      return INVALID_DURATION.refuse(seconds(weeks));
    }
    return weeks == lock.permanentWeeks() ? requirePositive(amount) : Optional.empty();
  }

  private Optional<IncentiveRefusal> requireCoversTimeLeft(int weeks) {
    long left = lock.end() - now;
    return seconds(weeks) < left
        ? DURATION_TOO_SHORT.refuse(seconds(weeks), left)
        : Optional.empty();
  }
}
