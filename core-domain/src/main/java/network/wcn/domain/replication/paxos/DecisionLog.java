package network.wcn.domain.replication.paxos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Answer.Decided.Outcome;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.admission.FutureVersions;

/**
 * The value that a record's replicas agree on through Paxos: the latest compare-and-set write, and
 * the outcomes of recent requests. Start at {@link #decide}.
 *
 * <p>Each chosen log is derived from the previous one. A condition is evaluated against the stored
 * record merged with the log's write, so it sees every earlier compare-and-set, committed or not. A
 * retry finds its earlier outcome here, so it is applied at most once.
 *
 * @param write the latest write, which may not be committed to the record yet
 * @param decisions recent outcomes, ordered by request time
 * @param horizon requests up to this time may have been decided, but their outcomes have been
 *     dropped
 * @param turn the reservation of the client that has been losing races for the longest time
 * @see "docs/internals/compare-and-set.md#the-algorithm"
 */
public record DecisionLog(
    Optional<StoredRecord> write,
    List<Decision> decisions,
    RecordVersion horizon,
    Optional<Turn> turn) {
  /** The log of a record without a recent compare-and-set. */
  public static final DecisionLog EMPTY =
      new DecisionLog(Optional.empty(), List.of(), RecordVersion.NONE);

  /** How long a log outlives its last ballot, and how long its write is kept in it. */
  public static final long LIFETIME_SECONDS = 3_600;

  static final int MAX_DECISIONS = 256;

  /**
   * How long a decision is kept. This exceeds the possible clock difference between two requests.
   */
  static final long DECISION_RETENTION_SECONDS = 900;

  /** How far a write's version is backdated, so that a concurrent plain write wins. */
  private static final long VERSION_LAG_MICROS = 300_000_000;

  /**
   * The outcome of one request.
   *
   * @param requested the time of the request
   * @param written the version of its write; {@link RecordVersion#NONE} after a conflict
   */
  public record Decision(long id, RecordVersion requested, RecordVersion written) {
    Answer.Decided answer() {
      return written.isNone()
          ? Answer.Decided.CONFLICT
          : new Answer.Decided(Outcome.APPLIED, written);
    }
  }

  /** A log to propose, and what to answer once it is chosen and its write is committed. */
  public record Proposal(DecisionLog log, Answer.Decided answer) {}

  public DecisionLog {
    decisions = List.copyOf(decisions);
  }

  DecisionLog(Optional<StoredRecord> write, List<Decision> decisions, RecordVersion horizon) {
    this(write, decisions, horizon, Optional.empty());
  }

  /**
   * Decodes the log in an acceptor's state, and drops what is obsolete at the Unix second {@code
   * now}. Returns {@link #EMPTY} if no log was accepted, and an empty optional if the log is
   * unreadable.
   */
  public static Optional<DecisionLog> of(Optional<StoredRecord> accepted, long now) {
    return accepted
        .filter(state -> state.header().kind() == PayloadKind.VALUE)
        .map(state -> DecisionLogFormat.decode(state.payload(), state.header().payloadVersion()))
        .orElse(Optional.of(EMPTY))
        .map(log -> log.withoutOldWrite(now).withoutFutureRequests(now));
  }

  /** Returns {@code record} with the hash of its value as the payload. */
  public static StoredRecord digestOf(StoredRecord record) {
    return record.header().kind() == PayloadKind.VALUE
        ? new StoredRecord(record.header(), ReplicaMetadata.hash(record.payload()))
        : record;
  }

  /**
   * Drops this log's write once it is old, so that it cannot outlive a later delete's tombstone.
   */
  public DecisionLog withoutOldWrite(long nowUnixSeconds) {
    return withWrite(
        write.filter(record ->
            record.header().payloadVersion().unixSeconds() + LIFETIME_SECONDS > nowUnixSeconds));
  }

  /**
   * Drops the requests that were made while the clocks were far ahead. Nodes reject their retries,
   * and they would make every request after the correction look too old.
   */
  public DecisionLog withoutFutureRequests(long nowUnixSeconds) {
    return new DecisionLog(
        write,
        decisions.stream()
            .filter(decision -> !FutureVersions.isFarAhead(decision.requested, nowUnixSeconds))
            .toList(),
        FutureVersions.isFarAhead(horizon, nowUnixSeconds) ? RecordVersion.NONE : horizon,
        turn);
  }

  DecisionLog withWrite(Optional<StoredRecord> next) {
    return new DecisionLog(next, decisions, horizon, turn);
  }

  /** Returns this log's write, or empty if {@code digest} already reflects it or a later write. */
  public Optional<StoredRecord> writeMissingIn(Optional<StoredRecord> digest) {
    return write.filter(record -> isMissingIn(record, digest.map(StoredRecord::header)));
  }

  /**
   * Returns whether a record with the header {@code held} reflects neither {@code write} nor a
   * later write.
   */
  static boolean isMissingIn(StoredRecord write, Optional<RecordHeader> held) {
    return held.isEmpty()
        || write.header().payloadVersion().isAfter(held.get().payloadVersion())
        || write.header().version().isAfter(held.get().version());
  }

  /** Returns what {@code digest} will be once this log's write is committed. */
  public Optional<StoredRecord> appliedTo(Optional<StoredRecord> digest) {
    return writeMissingIn(digest)
        .map(DecisionLog::digestOf)
        .map(pending -> digest.map(pending::merge).orElse(pending))
        .or(() -> digest);
  }

  /** Returns whether this log has decided {@code request}, or may have dropped its outcome. */
  public boolean mayHaveDecided(Operation.CompareAndSet request) {
    return !request.write().version().isAfter(horizon)
        || decisions.stream().anyMatch(decision -> decision.id() == request.id());
  }

  /** Evaluates a request's condition, or returns its earlier outcome if the request is a retry. */
  public Proposal decide(Operation.CompareAndSet request, Observed observed, long nowUnixSeconds) {
    RecordVersion requested = request.write().version();
    for (Decision earlier : decisions) {
      if (earlier.id == request.id()) {
        return new Proposal(this, earlier.answer());
      }
    }
    if (!requested.isAfter(horizon)) {
      // An earlier outcome may have been dropped, so evaluating could apply the write twice.
      RecordVersion latestRequestTime =
          decisions.isEmpty() ? horizon : decisions.getLast().requested;
      return new Proposal(this, new Answer.Decided(Outcome.UNKNOWN, latestRequestTime));
    }
    return withoutAcknowledged(request).evaluate(request, observed, nowUnixSeconds);
  }

  /**
   * Drops a decision that its client has received. The horizon stays: a late duplicate of that
   * request conflicts, because the version that it expects has been replaced.
   */
  private DecisionLog withoutAcknowledged(Operation.CompareAndSet request) {
    return request instanceof Operation.Update update && update.acknowledgedId() != 0
        ? new DecisionLog(
            write,
            decisions.stream().filter(each -> each.id != update.acknowledgedId()).toList(),
            horizon,
            turn)
        : this;
  }

  /** Checks the condition of a new request, and returns the log with its write or its conflict. */
  private Proposal evaluate(
      Operation.CompareAndSet request, Observed observed, long nowUnixSeconds) {
    RecordVersion requested = request.write().version();
    // Include the log's write: it may be chosen although no replica has committed it.
    Optional<StoredRecord> current = appliedTo(observed.digest());
    RecordVersion currentVersion =
        current.map(record -> record.header().version()).orElse(RecordVersion.NONE);
    RecordVersion next = nextVersion(currentVersion.micros(), requested);
    Optional<StoredRecord> live = current.filter(record -> record.isLive(nowUnixSeconds));
    // UNUSED is stricter than ABSENT: the record must not have been live at the time of the
    // request, and the key of a plain value must not hold a map.
    boolean isUnused =
        request.condition().equals(Condition.UNUSED)
            && (observed.lacksMap() || request.recordKey() instanceof RecordKey.Field)
            && current.stream().noneMatch(record -> mayHaveBeenLiveAt(requested, record.header()));
    if (holds(isUnused ? Condition.ABSENT : request.condition(), live)) {
      StoredRecord written =
          request.write() instanceof Operation.Set set
              ? StoredRecord.value(set.value(), set.expiration(), next)
              : StoredRecord.tombstone(next);
      StoredRecord finalWrite =
          current
              .map(StoredRecord::header)
              .filter(old -> observed.keepsTwoVersions() && hasRecentTtlChange(old, nowUnixSeconds))
              .map(old -> directlyAfterValueOf(old, written, requested))
              .orElse(written);
      Optional<Turn> remainingTurn = turn.filter(request.turn()::precedes);
      return new DecisionLog(Optional.of(finalWrite), decisions, horizon, remainingTurn)
          .withDecision(new Decision(request.id(), requested, next));
    }
    DecisionLog claimed = withTurnClaimed(request.turn());
    RecordVersion expected = request.condition().version();
    if (!expected.isNone() && currentVersion.isAfter(expected)) {
      // Any retry would also conflict, so this outcome does not have to be logged.
      return new Proposal(claimed, Answer.Decided.CONFLICT);
    }
    // Delete an expired record, so that a coordinator with a slower clock cannot see it as live.
    // A record without a value is left alone: a new tombstone could hide a plain write in flight.
    boolean hasValue =
        current.filter(record -> record.header().kind() == PayloadKind.VALUE).isPresent();
    boolean hasExpired = hasValue && live.isEmpty() && currentVersion.equals(expected);
    return claimed
        .withWrite(hasExpired ? Optional.of(StoredRecord.tombstone(next)) : write)
        .withDecision(new Decision(request.id(), requested, RecordVersion.NONE));
  }

  /**
   * Returns whether the record may have been live at {@code time}. Compares whole seconds, because
   * a replica rounds down an expiration that has just passed.
   */
  private static boolean mayHaveBeenLiveAt(RecordVersion time, RecordHeader header) {
    return header.kind() == PayloadKind.VALUE
        && header.expiration().unixSeconds() >= time.unixSeconds();
  }

  /**
   * Returns the version for a write: above {@code versionMicros}, so that versions are valid
   * fencing tokens, and at least the backdated time of the request.
   */
  static RecordVersion nextVersion(long versionMicros, RecordVersion requested) {
    return new RecordVersion(Math.max(versionMicros + 1, requested.micros() - VERSION_LAG_MICROS));
  }

  /**
   * Returns whether a recent TTL change may have overtaken a plain write that is still in flight.
   * Such a write has a version between the payload version and the expiration version.
   */
  public static boolean hasRecentTtlChange(RecordHeader header, long nowUnixSeconds) {
    return header.kind() != PayloadKind.NONE
        && header.version().isAfter(header.payloadVersion())
        && header.version().micros() > nowUnixSeconds * 1_000_000 - VERSION_LAG_MICROS
        && !header.expiration().isPast(nowUnixSeconds);
  }

  /**
   * Gives the payload of {@code written} a version just above the old payload's, so that it does
   * not hide a delayed plain write that the compare-and-set has not seen.
   *
   * <pre>
   *                           value   expiration
   * set a                       100   100
   * change the TTL              100   300
   * compare-and-set a to b      101   301
   * set c, which was delayed    200   301   c wins; it would have lost to 301
   * </pre>
   */
  static StoredRecord directlyAfterValueOf(
      RecordHeader old, StoredRecord written, RecordVersion requested) {
    // GC replaces an expired value with a tombstone one version below it.
    long valueMicros =
        old.payloadVersion().micros() + (old.kind() == PayloadKind.TOMBSTONE ? 1 : 0);
    RecordHeader header = written.header();
    // The delayed write gets this expiration, so it must not be that of a tombstone.
    Expiration expiration =
        header.kind() == PayloadKind.VALUE ? header.expiration() : old.expiration();
    return new StoredRecord(
        new RecordHeader(
            header.kind(), nextVersion(valueMicros, requested), expiration, header.version()),
        written.payload());
  }

  private DecisionLog withTurnClaimed(Turn wanted) {
    return new DecisionLog(write, decisions, horizon, wanted.claim(turn));
  }

  /**
   * Returns how long a request waits before it makes {@code proposal}, which may take away another
   * client's turn.
   */
  public Duration delayOf(Proposal proposal, Turn requestTurn) {
    return requestTurn.delay(turn, proposal.log.turn);
  }

  /** Returns whether {@code condition} holds for the {@linkplain #digestOf digest} {@code live}. */
  public static boolean holds(Condition condition, Optional<StoredRecord> live) {
    return live.map(digest ->
            digest.header().version().equals(condition.version())
                && condition.valueHash().stream().allMatch(digest.payload()::equals))
        .orElse(condition.version().isNone());
  }

  /**
   * Appends a decision, drops the oldest ones beyond the limits, and raises the horizon past them.
   */
  Proposal withDecision(Decision decision) {
    List<Decision> kept = new ArrayList<>(decisions);
    kept.add(decision);
    kept.sort(Comparator.comparing(Decision::requested));
    long oldestSeconds = decision.requested.unixSeconds() - DECISION_RETENTION_SECONDS;
    RecordVersion newHorizon = horizon;
    while (kept.size() > MAX_DECISIONS || kept.getFirst().requested.unixSeconds() < oldestSeconds) {
      newHorizon = kept.removeFirst().requested;
    }
    return new Proposal(new DecisionLog(write, kept, newHorizon, turn), decision.answer());
  }
}
