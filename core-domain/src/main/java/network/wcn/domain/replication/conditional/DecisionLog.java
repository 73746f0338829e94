package network.wcn.domain.replication.conditional;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Answer.Decided.Outcome;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.admission.FutureVersions;

/**
 * The value that a record's replicas agree on through Paxos: the latest compare-and-set write, and
 * the outcomes of recent requests. A retry finds its earlier outcome here, so it is applied at most
 * once.
 *
 * @param decisions recent outcomes, ordered by request time
 * @param horizon requests up to this time may have been decided, but are no longer listed
 * @see "docs/internals/compare-and-set.md#the-algorithm"
 */
public record DecisionLog(
    Optional<StoredRecord> write, List<Decision> decisions, RecordVersion horizon) {
  /** The log of a record that has had no conditional write lately. */
  public static final DecisionLog EMPTY =
      new DecisionLog(Optional.empty(), List.of(), RecordVersion.NONE);

  /** How long a log outlives its last ballot, and how long its write is kept in it. */
  static final long LIFETIME_SECONDS = 3_600;

  static final int MAX_DECISIONS = 256;

  /**
   * How long a decision is kept. This exceeds the possible clock difference between two requests.
   */
  private static final long DECISION_SECONDS = 900;

  /** How far a write's version is backdated, so that a concurrent plain write wins. */
  private static final long VERSION_LAG_MICROS = 300_000_000;

  /**
   * The outcome of one request.
   *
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
        write.filter(
            record -> record.header().version().unixSeconds() + LIFETIME_SECONDS > nowUnixSeconds));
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
        FutureVersions.isFarAhead(horizon, nowUnixSeconds) ? RecordVersion.NONE : horizon);
  }

  DecisionLog withWrite(Optional<StoredRecord> next) {
    return new DecisionLog(next, decisions, horizon);
  }

  /** Returns this log's write, or empty if {@code digest} already reflects it or a later write. */
  public Optional<StoredRecord> writeMissingIn(Optional<StoredRecord> digest) {
    RecordVersion held =
        digest.map(record -> record.header().payloadVersion()).orElse(RecordVersion.NONE);
    return write.filter(record -> record.header().version().isAfter(held));
  }

  /** Returns what {@code digest} will be once this log's write is committed. */
  public Optional<StoredRecord> appliedTo(Optional<StoredRecord> digest) {
    return writeMissingIn(digest)
        .map(DecisionLog::digestOf)
        .map(own -> digest.map(own::merge).orElse(own))
        .or(() -> digest);
  }

  /**
   * Evaluates a request's condition, or returns its earlier outcome if the request is a retry.
   *
   * @param digest the digest of the record that a quorum holds, even if it is expired or deleted
   */
  public Proposal decide(
      Operation.Conditional request, Optional<StoredRecord> digest, long nowUnixSeconds) {
    RecordVersion requested = request.write().version();
    for (Decision earlier : decisions) {
      if (earlier.id == request.id()) {
        return new Proposal(this, earlier.answer());
      }
    }
    if (!requested.isAfter(horizon)) {
      RecordVersion latest = decisions.isEmpty() ? horizon : decisions.getLast().requested;
      return new Proposal(this, new Answer.Decided(Outcome.UNKNOWN, latest));
    }
    Optional<StoredRecord> current = appliedTo(digest);
    RecordVersion base =
        current.map(record -> record.header().version()).orElse(RecordVersion.NONE);
    RecordVersion next =
        new RecordVersion(Math.max(base.micros() + 1, requested.micros() - VERSION_LAG_MICROS));
    Optional<StoredRecord> live = current.filter(record -> record.isLive(nowUnixSeconds));
    if (holds(request.condition(), live)) {
      StoredRecord written =
          request.write() instanceof Operation.Set set
              ? StoredRecord.value(set.value(), set.expiration(), next)
              : StoredRecord.tombstone(next);
      return withWrite(Optional.of(written)).adding(new Decision(request.id(), requested, next));
    }
    RecordVersion expected = request.condition().version();
    if (!expected.isNone() && base.isAfter(expected)) {
      // Any retry would also conflict, so this outcome does not have to be logged.
      return new Proposal(this, Answer.Decided.CONFLICT);
    }
    // Delete an expired record, so that a coordinator with a slower clock cannot see it as live.
    boolean hasExpired = live.isEmpty() && base.equals(expected);
    return withWrite(hasExpired ? Optional.of(StoredRecord.tombstone(next)) : write)
        .adding(new Decision(request.id(), requested, RecordVersion.NONE));
  }

  private static boolean holds(Condition condition, Optional<StoredRecord> live) {
    return live.map(digest ->
            digest.header().version().equals(condition.version())
                && condition.valueHash().stream().allMatch(digest.payload()::equals))
        .orElse(condition.version().isNone());
  }

  Proposal adding(Decision decision) {
    List<Decision> kept = new ArrayList<>(decisions);
    kept.add(decision);
    kept.sort(Comparator.comparing(Decision::requested));
    long oldestSeconds = decision.requested.unixSeconds() - DECISION_SECONDS;
    RecordVersion dropped = horizon;
    while (kept.size() > MAX_DECISIONS || kept.getFirst().requested.unixSeconds() < oldestSeconds) {
      dropped = kept.removeFirst().requested;
    }
    return new Proposal(new DecisionLog(write, kept, dropped), decision.answer());
  }
}
