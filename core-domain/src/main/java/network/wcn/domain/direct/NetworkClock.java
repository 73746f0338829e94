package network.wcn.domain.direct;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedMap;
import network.wcn.domain.identity.OperatorId;

/**
 * Tells a client the time of the nodes. A coordinator's clock decides what has expired and which
 * keyspace is in force, and the clock of a client's machine may be wrong.
 *
 * <p>A node's time is taken to be that of the middle of the round trip (Cristian's algorithm). The
 * median over the operators heard last counts, so one or two wrong clocks do not matter. One
 * operator alone tells no time, nor do two that disagree. Not safe for use by several threads at
 * once.
 */
final class NetworkClock {
  /** A slower answer tells the time too vaguely. */
  private static final long MAX_ROUND_TRIP_NANOS = 1_000_000_000L;

  private static final int MAX_OPERATORS = 5;

  /** Two right clocks seem to differ by up to half of each round trip. */
  private static final long TOLERANCE_NANOS = MAX_ROUND_TRIP_NANOS;

  /** What each operator's clock showed when the monotonic clock was at 0. */
  private final SequencedMap<OperatorId, Long> offsetsNanos = new LinkedHashMap<>();

  private OptionalLong medianNanos = OptionalLong.empty();

  /**
   * Notes the time that a node told between two readings of the monotonic clock, if it is of use.
   */
  boolean onTime(OperatorId operator, long unixNanos, long sentNanos, long receivedNanos) {
    long roundTripNanos = receivedNanos - sentNanos;
    if (roundTripNanos > MAX_ROUND_TRIP_NANOS) {
      return false;
    }
    offsetsNanos.putLast(operator, unixNanos - (sentNanos + roundTripNanos / 2));
    if (offsetsNanos.size() > MAX_OPERATORS) {
      offsetsNanos.pollFirstEntry();
    }
    List<Long> sorted = offsetsNanos.values().stream().sorted().toList();
    boolean isConfirmed =
        sorted.size() > 2
            || (sorted.size() == 2 && sorted.getLast() - sorted.getFirst() <= TOLERANCE_NANOS);
    medianNanos =
        isConfirmed ? OptionalLong.of(sorted.get(sorted.size() / 2)) : OptionalLong.empty();
    return true;
  }

  /** Returns nanoseconds since the Unix epoch at {@code nowNanos}, once the time is known. */
  OptionalLong unixNanos(long nowNanos) {
    return medianNanos.isPresent()
        ? OptionalLong.of(nowNanos + medianNanos.getAsLong())
        : OptionalLong.empty();
  }
}
