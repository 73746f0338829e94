package network.wcn.domain.replication.paxos;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.InvariantException;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.OldValues;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.admission.FutureVersions;

/**
 * The value that a key's replicas agree on through Paxos: the writes of the latest atomic update,
 * and each client's latest outcome.
 *
 * <p>A proposer replaces or drops the writes only after a quorum has stored them. So only the
 * latest update can be incomplete. If a log still contains its writes, every replica that has
 * committed the log has all of them. If a log has dropped its writes, a quorum has them.
 *
 * @param writes the latest update's writes to the key's single record, its fields and its {@link
 *     MapHeader}
 * @param writtenAt the time of the request that made {@code writes}
 * @param latest the highest version that any update in this log has written
 * @param horizon requests up to this time may have been decided, but their outcomes have been
 *     dropped
 * @see "docs/internals/atomic-keys.md"
 */
public record KeyLog(
    Map<RecordKey, StoredRecord> writes,
    RecordVersion writtenAt,
    RecordVersion latest,
    List<Outcome> outcomes,
    RecordVersion horizon,
    Optional<Turn> turn) {
  /** The log of a key that has had no update lately. */
  public static final KeyLog EMPTY =
      new KeyLog(
          Map.of(),
          RecordVersion.NONE,
          RecordVersion.NONE,
          List.of(),
          RecordVersion.NONE,
          Optional.empty());

  static final int MAX_OUTCOMES = 192;

  /** The time that a replica has to fetch a younger value before it becomes old. */
  private static final long CATCH_UP_SECONDS = Retention.TOMBSTONE_TTL_SECONDS / 2;

  /** Distinguishes the state key of a key's log from those of its records' logs. */
  static final byte STATE_KIND = 2;

  /** A committed log keeps up to this many writes, which readers can check cheaply. */
  private static final int MAX_KEPT_WRITES = 8;

  private static final int MAX_KEPT_BYTES = 2_048;

  /**
   * A client's latest decided request.
   *
   * @param written the highest version that it has written; {@link RecordVersion#NONE} after a
   *     conflict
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

  /** Returns where an acceptor stores its promise and its log for {@code key}. */
  public static RecordKey stateKey(MapKey key) {
    return new RecordKey.Field(
        Namespace.OF_BALLOTS, key.key(), key.namespace().toBytes().concat(Bytes.of(STATE_KIND)));
  }

  /** The inverse of {@link #stateKey}; returns empty if {@code state} holds no key's log. */
  public static Optional<MapKey> keyOf(RecordKey state) {
    return state instanceof RecordKey.Field field
            && field.namespace().equals(Namespace.OF_BALLOTS)
            && field.field().size() == Namespace.SIZE_BYTES + 1
            && field.field().at(Namespace.SIZE_BYTES) == STATE_KIND
        ? Optional.of(
            new MapKey(
                Namespace.fromBytes(field.field().slice(0, Namespace.SIZE_BYTES)), state.key()))
        : Optional.empty();
  }

  /**
   * Decodes the log in an acceptor's state, and drops what is obsolete at the Unix second {@code
   * now}. Returns {@link #EMPTY} if no log was accepted, and an empty optional if the log is
   * unreadable.
   */
  public static Optional<KeyLog> of(MapKey key, Optional<StoredRecord> state, long now) {
    return state
        .filter(record -> record.header().kind() == PayloadKind.VALUE)
        .map(record ->
            KeyLogFormat.decode(key, record.payload()).map(log -> log.withoutObsoleteEntries(now)))
        .orElse(Optional.of(EMPTY));
  }

  /**
   * Drops old writes, which must not outlive the tombstone of a later delete. Also drops requests
   * from a time when the clocks were far ahead, which would make all later ones look too old.
   */
  private KeyLog withoutObsoleteEntries(long now) {
    boolean areWritesOld = writtenAt.unixSeconds() + DecisionLog.LIFETIME_SECONDS <= now;
    return new KeyLog(
        areWritesOld ? Map.of() : writes,
        writtenAt,
        latest,
        outcomes.stream().filter(each -> !FutureVersions.isFarAhead(each.id.time(), now)).toList(),
        FutureVersions.isFarAhead(horizon, now) ? RecordVersion.NONE : horizon,
        turn);
  }

  /**
   * Rounds a ballot up to an even one. Odd ballots are reserved for {@link #stateWithoutWrites}.
   */
  public static RecordVersion ballotFrom(RecordVersion ballot) {
    return new RecordVersion(ballot.micros() + (ballot.micros() & 1));
  }

  /** Returns an acceptor's state once it has accepted this log. */
  public StoredRecord stateAt(RecordVersion ballot) {
    return StoredRecord.value(KeyLogFormat.encode(this), Acceptor.expirationOf(ballot), ballot);
  }

  /**
   * Returns the state that may replace a chosen log once a quorum has its writes, if those are too
   * large to keep. It has the odd ballot after {@code ballot}, which no proposer uses.
   */
  public Optional<StoredRecord> stateWithoutWrites(RecordVersion ballot) {
    long bytes = 0;
    for (StoredRecord write : writes.values()) {
      bytes += write.payload().size();
    }
    return writes.size() <= MAX_KEPT_WRITES && bytes <= MAX_KEPT_BYTES
        ? Optional.empty()
        : Optional.of(withoutWrites().stateAt(new RecordVersion(ballot.micros() + 1)));
  }

  /** Returns this log for a proposer that knows that a quorum has its writes. */
  public KeyLog withoutWrites() {
    return new KeyLog(Map.of(), writtenAt, latest, outcomes, horizon, turn);
  }

  /**
   * Returns whether a write changes only the TTL of an {@linkplain OldValues old value}, or of one
   * that soon will be. A replica that lacks the value stores that write too.
   *
   * @param view the records of {@code selection} before the writes
   */
  public boolean renewsOldValue(KeySelection selection, KeyView view, long nowUnixSeconds) {
    List<RecordKey> named = selection.named();
    for (int i = 0; i < named.size(); i++) {
      StoredRecord write = writes.get(named.get(i));
      if (write != null
          && write.header().kind() == PayloadKind.NONE
          && view.named()
              .get(i)
              .filter(old -> OldValues.isOldValue(old.header(), nowUnixSeconds + CATCH_UP_SECONDS))
              .isPresent()) {
        return true;
      }
    }
    return false;
  }

  public KeyLog withTurn(Optional<Turn> next) {
    return new KeyLog(writes, writtenAt, latest, outcomes, horizon, next);
  }

  /**
   * Returns whether a replica holds all, some or none of the writes. A write that a later one has
   * replaced counts as held.
   */
  LogStatus.Holds heldBy(Function<RecordKey, Optional<RecordHeader>> stored) {
    int held = 0;
    for (Map.Entry<RecordKey, StoredRecord> write : writes.entrySet()) {
      held += DecisionLog.isMissingIn(write.getValue(), stored.apply(write.getKey())) ? 0 : 1;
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
    boolean isNew =
        logged.map(last -> last.id.sequence() < id.sequence()).orElse(id.time().isAfter(horizon));
    return isNew
        ? Optional.empty()
        : Optional.of(new Answer.Decided(Answer.Decided.Outcome.UNKNOWN, horizon));
  }

  /** Returns the log after {@code request} was applied. */
  KeyLog afterWrites(Operation.UpdateKey request, Map<RecordKey, StoredRecord> newWrites) {
    if (newWrites.isEmpty()) {
      throw new InvariantException("an applied update has no writes");
    }
    return new KeyLog(
            Map.of(), writtenAt, latest, outcomes, horizon, turn.filter(request.turn()::precedes))
        .withWrites(newWrites, request.id().time())
        .withOutcome(new Outcome(request.id(), highestVersionOf(newWrites)));
  }

  /** Returns the log after writes that decide no client's request. */
  public KeyLog withWrites(Map<RecordKey, StoredRecord> newWrites, RecordVersion time) {
    RecordVersion written = highestVersionOf(newWrites);
    return new KeyLog(
        newWrites, time, written.isAfter(latest) ? written : latest, outcomes, horizon, turn);
  }

  private static RecordVersion highestVersionOf(Map<RecordKey, StoredRecord> records) {
    RecordVersion highest = RecordVersion.NONE;
    for (StoredRecord record : records.values()) {
      RecordVersion version = record.header().version();
      highest = version.isAfter(highest) ? version : highest;
    }
    return highest;
  }

  /** Returns the log after {@code request} was not applied. */
  KeyLog afterConflict(Operation.UpdateKey request) {
    return new KeyLog(Map.of(), writtenAt, latest, outcomes, horizon, request.turn().claim(turn))
        .withOutcome(new Outcome(request.id(), RecordVersion.NONE));
  }

  private KeyLog withOutcome(Outcome outcome) {
    List<Outcome> kept = new ArrayList<>(outcomes);
    kept.removeIf(each -> each.id.client() == outcome.id.client());
    kept.sort(Comparator.comparing(each -> each.id.time()));
    long oldestSeconds = outcome.id.time().unixSeconds() - DecisionLog.DECISION_RETENTION_SECONDS;
    RecordVersion newHorizon = horizon;
    while (kept.size() >= MAX_OUTCOMES
        || (!kept.isEmpty() && kept.getFirst().id.time().unixSeconds() < oldestSeconds)) {
      newHorizon = Collections.max(List.of(newHorizon, kept.removeFirst().id.time()));
    }
    kept.add(outcome);
    return new KeyLog(writes, writtenAt, latest, kept, newHorizon, turn);
  }
}
