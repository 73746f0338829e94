package network.wcn.domain.operation;

import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.record.RecordVersion;

/**
 * A client's claim to write a contended record next. Without it, a distant client would lose every
 * race to near ones. Turns only delay writes, so no guarantee depends on them.
 *
 * @param since when the client began to try; the earliest goes first
 * @param holdMillis how long each later request waits for it, at most {@link #MAX_HOLD_MILLIS}; 0
 *     claims nothing
 */
public record Turn(RecordVersion since, int holdMillis) {
  /** Half of the time that a coordinator has for a request. */
  public static final int MAX_HOLD_MILLIS = 1_000;

  /** By then the client has given up. */
  private static final long MAX_AGE_SECONDS = 60;

  public Turn {
    holdMillis = Math.clamp(holdMillis, 0, MAX_HOLD_MILLIS);
  }

  /**
   * Returns this turn for the attempt after a lost one, which took {@code attemptNanos} with its
   * read.
   */
  public Turn afterLoss(long attemptNanos) {
    return new Turn(
        since, Math.clamp(3 * attemptNanos / 1_000_000, holdMillis / 2 + 1, MAX_HOLD_MILLIS));
  }

  /** Returns whether {@code other} has to wait for this turn. */
  public boolean precedes(Turn other) {
    return other.since.isAfter(since)
        && other.since.unixSeconds() - since.unixSeconds() < MAX_AGE_SECONDS;
  }

  /** Returns who has the turn after a request with this one has lost, if {@code held} had it. */
  public Optional<Turn> claim(Optional<Turn> held) {
    return holdMillis > 0 && held.stream().noneMatch(other -> other.precedes(this))
        ? Optional.of(this)
        : held;
  }

  /**
   * Returns how long a request with this turn waits before it makes a proposal, which may take away
   * the turn that another client has {@code held}.
   */
  public Duration delay(Optional<Turn> held, Optional<Turn> proposed) {
    return Duration.ofMillis(
        held.filter(other -> other.precedes(this) && proposed.isEmpty())
            .map(Turn::holdMillis)
            .orElse(0));
  }
}
