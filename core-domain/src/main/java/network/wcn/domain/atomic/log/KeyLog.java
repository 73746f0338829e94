package network.wcn.domain.atomic.log;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.admission.FutureVersions;
import network.wcn.domain.replication.admission.RequestLimits;

/**
 * The value that a key's replicas agree on through Paxos: the writes of the latest atomic step, and
 * each client's latest outcome.
 *
 * <p>A proposer replaces or drops the writes only after a quorum has stored them. So only the
 * latest step can be incomplete. If a log still contains its writes, every replica that has
 * committed the log has all of them. If a log has dropped its writes, a quorum has them.
 *
 * @param writes to the key's single record, its fields and its {@link MapHeader}
 * @param decidedAtMillis the time of the latest step. What had expired by then stays expired
 * @param latest the highest version that any step in this log has written
 * @param horizon requests up to this time may have been decided, but their outcomes have been
 *     dropped
 */
public record KeyLog(
    Map<RecordKey, StoredRecord> writes,
    long decidedAtMillis,
    RecordVersion latest,
    List<Outcome> outcomes,
    RecordVersion horizon,
    Optional<Turn> turn) {
  /** The log of a key that has had no step lately. */
  public static final KeyLog EMPTY =
      new KeyLog(Map.of(), 0, RecordVersion.NONE, List.of(), RecordVersion.NONE, Optional.empty());

  /**
   * How long a log outlives its last ballot, and how long its writes can still be committed. Only
   * {@linkplain #lapsedBefore evidence} ends several writes, because a minority may have stored
   * them, and repair would then spread those that no later step has replaced.
   */
  public static final long LIFETIME_SECONDS = Retention.PAYLOAD_GRACE_SECONDS;

  static final int MAX_OUTCOMES = 256;

  /** The byte after the namespace in the keys of an acceptor's two records. */
  private static final byte LOG_KIND = 2;

  private static final byte PROMISE_KIND = 3;

  /** A committed log keeps up to this many writes, which readers can check cheaply. */
  private static final int MAX_KEPT_WRITES = 8;

  private static final int MAX_KEPT_BYTES = 2_048;

  /**
   * A client's latest decided request.
   *
   * @param written the version that it has written; {@link RecordVersion#NONE} after a conflict
   */
  public record Outcome(UpdateId id, RecordVersion written) {
    Answer.Decided answer() {
      return written.isNone()
          ? Answer.Decided.CONFLICT
          : new Answer.Decided(Answer.Decided.Outcome.APPLIED, written);
    }
  }

  public KeyLog {
    // The encoding follows the order of the writes, which Map.copyOf does not keep.
    writes =
        writes.size() <= 1
            ? Map.copyOf(writes)
            : Collections.unmodifiableMap(new LinkedHashMap<>(writes));
    outcomes = List.copyOf(outcomes);
  }

  /** Returns where an acceptor stores the log for {@code key}, with its ballot as the version. */
  public static RecordKey stateKey(MapKey key) {
    return keyOfKind(key, LOG_KIND);
  }

  /** Returns the empty record whose version is the ballot that an acceptor has promised. */
  public static RecordKey promiseKey(MapKey key) {
    return keyOfKind(key, PROMISE_KIND);
  }

  private static RecordKey keyOfKind(MapKey key, byte kind) {
    return new RecordKey.Field(
        Namespace.OF_BALLOTS, key.key(), key.namespace().toBytes().concat(Bytes.of(kind)));
  }

  /** The inverse of {@link #stateKey}; returns empty if {@code state} holds no key's log. */
  public static Optional<MapKey> keyOf(RecordKey state) {
    return state instanceof RecordKey.Field field
            && field.namespace().equals(Namespace.OF_BALLOTS)
            && field.field().size() == Namespace.SIZE_BYTES + 1
            && field.field().at(Namespace.SIZE_BYTES) == LOG_KIND
        ? Optional.of(
            new MapKey(
                Namespace.fromBytes(field.field().slice(0, Namespace.SIZE_BYTES)), state.key()))
        : Optional.empty();
  }

  /** Returns the encoded log in an acceptor's record, unless GC has dropped it. */
  public static Optional<Bytes> encodedIn(Optional<StoredRecord> state) {
    return state
        .filter(record -> record.header().kind() == PayloadKind.VALUE)
        .map(StoredRecord::payload);
  }

  /**
   * Decodes a log, and drops what is obsolete at the Unix second {@code now}. Returns {@link
   * #EMPTY} if there is none, and an empty optional if it is unreadable.
   */
  public static Optional<KeyLog> of(MapKey key, Optional<Bytes> encoded, long now) {
    return of(key, encoded, now, /* mayBeOpen= */ false);
  }

  /**
   * Decodes a log of a key with several replicas.
   *
   * @param mayBeOpen whether no replica has shown that the log has {@linkplain #lapsedBefore
   *     lapsed}
   */
  public static Optional<KeyLog> of(
      MapKey key, Optional<Bytes> encoded, long now, boolean mayBeOpen) {
    return encoded.isEmpty()
        ? Optional.of(EMPTY)
        : KeyLogFormat.decode(key, encoded.get())
            .map(log -> log.withoutObsoleteEntries(now, mayBeOpen));
  }

  /**
   * Returns the ballot before which a replica knows all logs to be complete or void: a later log
   * has replaced them, or repair has spread what they have committed. That is known an hour before
   * GC can remove the tombstone of a later delete.
   *
   * @param state the replica's record of the log, whose ballot remains once the log has expired
   * @param gcHorizonSeconds 0 while that is unknown, as after a migration. Age then has to do
   * @param now at most the coordinator's time, because the replica's clock and horizon may be far
   *     ahead
   */
  static RecordVersion lapsedBefore(Optional<StoredRecord> state, long gcHorizonSeconds, long now) {
    long seconds =
        (gcHorizonSeconds == 0 ? now : Math.min(gcHorizonSeconds, now))
            - Retention.TOMBSTONE_TTL_SECONDS
            + LIFETIME_SECONDS;
    return state
        .map(record -> record.header().version())
        .orElse(RecordVersion.NONE)
        .max(new RecordVersion(Math.max(0, seconds) * 1_000_000));
  }

  /**
   * Drops old writes, which must not outlive the tombstone of a later delete. Also drops requests
   * from a time when the clocks were far ahead, which would make all later ones look too old.
   */
  private KeyLog withoutObsoleteEntries(long now, boolean mayBeOpen) {
    return new KeyLog(
        decidedAtMillis / 1_000 + LIFETIME_SECONDS <= now ? lateWrites(mayBeOpen) : writes,
        decidedAtMillis,
        latest,
        outcomes.stream().filter(each -> !FutureVersions.isFarAhead(each.id.time(), now)).toList(),
        FutureVersions.isFarAhead(horizon, now) ? RecordVersion.NONE : horizon,
        turn);
  }

  /** A renewal cannot be completed late, because GC may have dropped its value. */
  private Map<RecordKey, StoredRecord> lateWrites(boolean mayBeOpen) {
    Map<RecordKey, StoredRecord> late =
        new LinkedHashMap<>(mayBeOpen && canTear() ? writes : Map.of());
    late.values().removeIf(StoredRecord::isTtlChange);
    return late;
  }

  private boolean canTear() {
    return writes.size() > 1;
  }

  /**
   * Rounds a ballot up to an even one. Odd ballots are reserved for {@link #stateWithoutWrites}.
   */
  public static RecordVersion ballotFrom(RecordVersion ballot) {
    return new RecordVersion(ballot.micros() + (ballot.micros() & 1));
  }

  /**
   * Returns an acceptor's record with the {@code content} that stands for this log. Its lifetime
   * counts from the ballot and from the given clock.
   */
  StoredRecord recordOf(Bytes content, RecordVersion ballot, long nowUnixMillis) {
    return StoredRecord.value(
        content,
        canTear()
            ? Retention.WITH_TOMBSTONES
            : new Expiration(
                Math.max(ballot.unixSeconds(), nowUnixMillis / 1_000) + LIFETIME_SECONDS),
        ballot);
  }

  /** Returns an acceptor's record once it has accepted this log. */
  public StoredRecord stateAt(RecordVersion ballot) {
    return recordOf(KeyLogFormat.encode(this), ballot, decidedAtMillis);
  }

  /**
   * Returns the record that may replace a chosen log once a quorum has its writes, if those are too
   * large to keep. It has the odd ballot after {@code ballot}, which no proposer uses.
   */
  public Optional<StoredRecord> stateWithoutWrites(RecordVersion ballot) {
    long bytes = 0;
    for (StoredRecord write : writes.values()) {
      bytes += write.payload().size();
    }
    return writes.size() <= MAX_KEPT_WRITES && bytes <= MAX_KEPT_BYTES
        ? Optional.empty()
        : Optional.of(withoutWrites().stateAt(ballot.next()));
  }

  /** Returns this log for a proposer that knows that a quorum has its writes. */
  public KeyLog withoutWrites() {
    return new KeyLog(Map.of(), decidedAtMillis, latest, outcomes, horizon, turn);
  }

  /** Returns this log for data that may lack its latest step. */
  public KeyLog withUnknownOutcomes() {
    return new KeyLog(writes, decidedAtMillis, latest, List.of(), latestRequest(), turn);
  }

  private RecordVersion latestRequest() {
    return outcomes.stream().map(each -> each.id.time()).reduce(horizon, RecordVersion::max);
  }

  /** Returns the log after a step at {@code nowMillis}. */
  KeyLog withWrites(Map<RecordKey, StoredRecord> newWrites, long nowMillis) {
    RecordVersion highest = latest;
    for (StoredRecord record : newWrites.values()) {
      highest = highest.max(record.header().version());
    }
    return new KeyLog(newWrites, nowMillis, highest, outcomes, horizon, turn);
  }

  public KeyLog withTurn(Optional<Turn> next) {
    return new KeyLog(writes, decidedAtMillis, latest, outcomes, horizon, next);
  }

  KeyLog withHorizonAtLeast(RecordVersion time) {
    return time.isAfter(horizon)
        ? new KeyLog(writes, decidedAtMillis, latest, outcomes, time, turn)
        : this;
  }

  /**
   * Returns whether a replica holds all, some or none of the writes. A write that a later one has
   * replaced counts as held.
   */
  LogStatus.Holds heldBy(Function<RecordKey, Optional<RecordHeader>> stored) {
    int held = 0;
    for (Map.Entry<RecordKey, StoredRecord> write : writes.entrySet()) {
      RecordHeader wanted = write.getValue().header();
      held +=
          stored.apply(write.getKey()).filter(header -> header.includes(wanted)).isPresent()
              ? 1
              : 0;
    }
    if (held == writes.size()) {
      return LogStatus.Holds.ALL;
    }
    return held == 0 ? LogStatus.Holds.NONE : LogStatus.Holds.SOME;
  }

  /** Returns whether any of the writes may affect a read of {@code selection}. */
  boolean affects(KeySelection selection, boolean hasScanned) {
    return !writes.isEmpty()
        && (hasScanned
            || writes.containsKey(MapHeader.keyOf(selection.key()))
            || selection.named().stream().anyMatch(writes::containsKey));
  }

  /**
   * Returns the logged outcome of a retry, an unknown outcome if it may have been dropped, or empty
   * for a new request.
   */
  public Optional<Answer.Decided> earlierAnswer(UpdateId id) {
    Optional<Outcome> logged =
        outcomes.stream().filter(each -> each.id.client() == id.client()).findAny();
    if (logged.isPresent() && logged.get().id.sequence() == id.sequence()) {
      return Optional.of(logged.get().answer());
    }
    if (logged.map(last -> last.id.sequence() < id.sequence()).orElse(id.time().isAfter(horizon))) {
      return Optional.empty();
    }
    return Optional.of(new Answer.Decided(Answer.Decided.Outcome.UNKNOWN, latestRequest()));
  }

  /** Returns the proposal in which this log's writes are those of the request {@code id}. */
  KeyStep.Proposal applied(
      UpdateId id, Turn ofRequest, RecordVersion written, long countedFromMillis) {
    return new KeyStep.Proposal(
        withTurn(turn.filter(ofRequest::precedes)).withOutcome(new Outcome(id, written)),
        new Answer.Decided(Answer.Decided.Outcome.APPLIED, written, countedFromMillis));
  }

  /** Returns the log after a request was not applied. */
  KeyLog afterConflict(UpdateId id, Turn ofRequest) {
    return withTurn(ofRequest.claim(turn)).withOutcome(new Outcome(id, RecordVersion.NONE));
  }

  KeyLog withoutOutcomeOf(long client) {
    return new KeyLog(
        writes,
        decidedAtMillis,
        latest,
        outcomes.stream().filter(each -> each.id.client() != client).toList(),
        horizon,
        turn);
  }

  private KeyLog withOutcome(Outcome outcome) {
    List<Outcome> kept = new ArrayList<>(outcomes);
    kept.removeIf(each -> each.id.client() == outcome.id.client());
    kept.sort(Comparator.comparing(each -> each.id.time()));
    long oldestSeconds = outcome.id.time().unixSeconds() - RequestLimits.REPEATABLE_SECONDS;
    RecordVersion newHorizon = horizon;
    while (kept.size() >= MAX_OUTCOMES
        || (!kept.isEmpty() && kept.getFirst().id.time().unixSeconds() < oldestSeconds)) {
      newHorizon = newHorizon.max(kept.removeFirst().id.time());
    }
    kept.add(outcome);
    return new KeyLog(writes, decidedAtMillis, latest, kept, newHorizon, turn);
  }
}
