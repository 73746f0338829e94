package network.wcn.simulator.spec;

import java.util.List;
import java.util.Optional;

/**
 * Commands that a client has run on a key as one step, and what it saw.
 *
 * @param replies one for each command; empty if it is unknown whether the step took effect
 * @param begin when the call began, as a position among all events of its history
 * @param end the position after which the call has no effect. For an unknown outcome that may be
 *     {@link Integer#MAX_VALUE}
 * @param earliestMillis the earliest Unix time at which the call may judge what has expired
 * @param latestMillis the latest such time
 * @param clockReadings the Unix times, in milliseconds, from which its TTLs may count
 * @param mayCapFieldTtls whether the client did not know of native mode
 */
public record Call(
    List<List<String>> commands,
    Optional<List<String>> replies,
    Order order,
    int begin,
    int end,
    long earliestMillis,
    long latestMillis,
    List<Long> clockReadings,
    boolean mayCapFieldTtls) {
  /** What the manual guarantees for a call. */
  public enum Order {
    /** It takes effect at one moment between its beginning and its end. */
    LINEARIZABLE,
    /**
     * A read that sees every acknowledged write. It may also see a running write that a later read
     * does not see yet.
     */
    PLAIN_READ,
    /** A plain read of several records, which may show only a part of a running write. */
    PAGED_READ
  }
}
