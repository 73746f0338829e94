package network.wcn.domain.operation;

import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.record.RecordVersion;

/**
 * A client's reservation of the next write to a contended record. Without turns, a distant client
 * would lose every race to nearby ones. Turns only delay writes, so no safety guarantee depends on
 * them.
 *
 * @param since when the client began its first attempt; the earliest client goes first
 * @param holdMillis how long each later request waits for this client, at most {@link
 *     #MAX_HOLD_MILLIS}; 0 reserves nothing
 */
public record Turn(RecordVersion since, int holdMillis) {
  /** Half of the time that a coordinator has for a request. */
  public static final int MAX_HOLD_MILLIS = 1_000;

  /** An older turn is ignored, because its client has given up. */
  private static final long MAX_AGE_SECONDS = 60;

  /** A turn lasts this many times as long as the attempt that conflicted. */
  private static final int HOLD_FACTOR = 3;

  public Turn {
    holdMillis = Math.clamp(holdMillis, 0, MAX_HOLD_MILLIS);
  }

  /**
   * Returns the turn for the retry after a conflict. The failed attempt took {@code attemptNanos},
   * including its read.
   */
  public Turn afterLoss(long attemptNanos) {
    long wantedMillis = HOLD_FACTOR * attemptNanos / 1_000_000;
    int minMillis = holdMillis / 2 + 1;
    return new Turn(since, Math.clamp(wantedMillis, minMillis, MAX_HOLD_MILLIS));
  }

  /** Returns whether {@code other} has to wait for this turn. */
  public boolean precedes(Turn other) {
    return other.since.isAfter(since)
        && other.since.unixSeconds() - since.unixSeconds() < MAX_AGE_SECONDS;
  }

  /**
   * Returns the turn to log after a request with this turn has conflicted, given the logged turn
   * {@code held}.
   */
  public Optional<Turn> claim(Optional<Turn> held) {
    return holdMillis > 0 && held.stream().noneMatch(other -> other.precedes(this))
        ? Optional.of(this)
        : held;
  }

  /**
   * Returns how long a request with this turn waits before it makes its proposal. It waits only if
   * the proposal would clear an earlier client's turn.
   *
   * @param held the turn in the current log
   * @param proposed the turn in the proposed log
   */
  public Duration delay(Optional<Turn> held, Optional<Turn> proposed) {
    return Duration.ofMillis(
        held.filter(other -> other.precedes(this) && proposed.isEmpty())
            .map(Turn::holdMillis)
            .orElse(0));
  }
}
