package network.wcn.domain.transfer;

import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.Backoff;
import network.wcn.domain.transfer.TransferSchedule.Miss;

/**
 * What a {@link TransferSchedule} knows of one operator that it copies from.
 *
 * <pre>
 *  from       event                                      to
 *  UNKNOWN    a probe begins                             PROBING
 *  PROBING    it fails                                   UNKNOWN
 *  PROBING    it ends                                    EMPTY, UNWRITTEN or HOLDS_DATA
 *  UNWRITTEN  all have answered, and none holds data     PRESUMED_EMPTY
 *  UNWRITTEN  another operator holds data                HOLDS_DATA
 * </pre>
 */
final class TransferSource {
  private static final Backoff COPY_BACKOFF =
      new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

  /** Short, because the operators of a new network wait for each other. */
  private static final Backoff PROBE_BACKOFF =
      new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(4));

  /** After 7 s or more without success. */
  private static final int FAILURES_UNTIL_GIVEN_UP = 4;

  /** Far less than the two hours between a write's latest arrival and its removal as old. */
  private static final Duration MAX_PROBE_AGE = Duration.ofHours(1);

  /** Whether the operator has anything to send. */
  enum State {
    UNKNOWN,
    PROBING,
    /** It sends nothing, but its database has had no write since it started. */
    UNWRITTEN,
    /** It holds no record: that is as good as having sent all of them. */
    EMPTY,
    /** It is taken for empty, but sends nothing, and so has no vote on old values. */
    PRESUMED_EMPTY,
    /** Its shards have to be copied. */
    HOLDS_DATA
  }

  private State state;
  private long probedNanos;
  private int sentShards;
  private int copiesInFlight;
  private int failures;
  private long retryNanos = Long.MIN_VALUE / 2;
  private Optional<String> problem = Optional.empty();
  private Optional<Miss> latestMiss = Optional.empty();

  TransferSource(State state) {
    this.state = state;
  }

  boolean is(State other) {
    return state == other;
  }

  boolean isEmpty() {
    return state == State.EMPTY || state == State.PRESUMED_EMPTY;
  }

  /** Returns whether it lacks every value that is old now. It may have got some since its probe. */
  boolean lacksAllOldValues(long nowNanos) {
    return state == State.EMPTY && nowNanos - probedNanos < MAX_PROBE_AGE.toNanos();
  }

  /** Returns whether a first probe has ended, in any way. */
  boolean hasAnswered() {
    return latestMiss.isPresent() || (state != State.UNKNOWN && state != State.PROBING);
  }

  /** Begins a probe if one is due, and returns whether it did. */
  boolean beginProbe(long nowNanos) {
    boolean isDue = state == State.UNKNOWN && nowNanos - retryNanos >= 0;
    if (isDue) {
      state = State.PROBING;
      probedNanos = nowNanos;
    }
    return isDue;
  }

  void found(State finding) {
    state = finding;
    recover();
  }

  void probeMissed(String why, Miss miss, long nowNanos) {
    state = State.UNKNOWN;
    problem = Optional.of(why);
    latestMiss = Optional.of(miss);
    failures = miss == Miss.HAS_NOTHING ? 1 : failures + 1;
    retryNanos = nowNanos + PROBE_BACKOFF.after(failures).toNanos();
  }

  /** After a failure one copy finds out whether it answers again. */
  boolean mayBeAsked(long nowNanos) {
    return (state == State.HOLDS_DATA || state == State.EMPTY)
        && (failures == 0 || (copiesInFlight == 0 && nowNanos - retryNanos >= 0));
  }

  /** Returns whether it cannot be asked now, but may soon add its vote on old values. */
  boolean isWorthWaitingFor(long nowNanos) {
    return state != State.PRESUMED_EMPTY
        && !mayBeAsked(nowNanos)
        && !isGivenUp()
        && !hasLostItsData();
  }

  boolean hasFailed() {
    return failures > 0;
  }

  void beginCopy() {
    copiesInFlight++;
  }

  void endCopy() {
    copiesInFlight--;
  }

  /** Notes shards that have come. */
  void sent(int shards) {
    sentShards += shards;
  }

  /** Notes that the operator has answered. */
  void recover() {
    failures = 0;
    problem = Optional.empty();
    latestMiss = Optional.empty();
  }

  void copyMissed(String why, Miss miss, long nowNanos) {
    problem = Optional.of(why);
    latestMiss = Optional.of(miss);
    if (miss != Miss.UNUSABLE && nowNanos - retryNanos >= 0) {
      retryNanos = nowNanos + COPY_BACKOFF.after(++failures).toNanos();
    }
  }

  boolean isGivenUp() {
    return failures >= FAILURES_UNTIL_GIVEN_UP;
  }

  /** Returns whether its database has said that it lost its data, too. */
  boolean hasLostItsData() {
    return latestMiss.equals(Optional.of(Miss.LACKS_THEM)) || isLostAndEmpty();
  }

  /** Returns whether it has lost its data, and has kept no record at all. */
  boolean isLostAndEmpty() {
    return latestMiss.equals(Optional.of(Miss.HAS_NOTHING));
  }

  /** Returns whether it has failed for some time, or refuses. */
  boolean isAway() {
    return isGivenUp() && !hasLostItsData();
  }

  /** Returns the latest miss, unless it may be a passing one. */
  Optional<Miss> lastingMiss() {
    return latestMiss.filter(_ -> hasLostItsData() || isGivenUp());
  }

  /** Returns whether it refuses again and again, as nodes of the reference do. */
  boolean keepsRefusing() {
    return isGivenUp() && latestMiss.equals(Optional.of(Miss.REFUSED));
  }

  TransferSchedule.Sent report() {
    return new TransferSchedule.Sent(sentShards, problem);
  }
}
