package network.wcn.domain.replication.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapHeaderReader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.MapState;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.GuardedWrite;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaMetadata.Vote;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.reads.ExactExpiry;
import network.wcn.domain.replication.reads.StorageReads;

/**
 * The Paxos acceptor of a compare-and-set: one replica's response to a prepare or accept request.
 *
 * <p>The acceptor follows two rules. It promises a ballot only if that is higher than every ballot
 * it has promised or accepted, so at most one proposer gets a quorum of promises for a ballot. It
 * accepts a log only if it has promised no higher ballot, so a proposer that was overtaken cannot
 * get its log chosen afterwards. As a {@link GuardedWrite}, each step is atomic and is on disk
 * before the reply is sent.
 *
 * <p>The acceptor's state is stored as an ordinary record in the same shard, so migrations,
 * rebuilds and GC handle it like any other. The payload holds the accepted {@link DecisionLog},
 * with its ballot as the version. The version of the expiration is the promised ballot. Merging two
 * such records therefore keeps the higher promise and the log with the higher ballot.
 *
 * @param clockUnixMillis the database's time
 * @see "docs/use/compare-and-set.md"
 */
public record Acceptor(ReplicaRequest.Paxos request, StorageReads database, long clockUnixMillis)
    implements GuardedWrite {

  /** After this many deleted or expired fields, the replica assumes that the map may exist. */
  private static final int MAX_FIELDS_SCANNED = 64;

  /** The byte after the namespace in a state key, which gives the type of the record. */
  private static final byte SINGLE_KIND = 0;

  private static final byte FIELD_KIND = 1;

  /** Returns the key of the acceptor's state for {@code record}. */
  public static RecordKey stateKey(RecordKey record) {
    Bytes suffix =
        record instanceof RecordKey.Field field
            ? Bytes.of(FIELD_KIND).concat(field.field())
            : Bytes.of(SINGLE_KIND);
    return new RecordKey.Field(
        Namespace.OF_BALLOTS, record.key(), record.namespace().toBytes().concat(suffix));
  }

  /** The inverse of {@link #stateKey}; returns empty if {@code key} holds no such state. */
  public static Optional<RecordKey> recordOf(RecordKey key) {
    if (!(key instanceof RecordKey.Field state)
        || !state.namespace().equals(Namespace.OF_BALLOTS)
        || state.field().size() <= Namespace.SIZE_BYTES
        || KeyLog.keyOf(key).isPresent()) {
      return Optional.empty();
    }
    Bytes name = state.field();
    Namespace namespace = Namespace.fromBytes(name.slice(0, Namespace.SIZE_BYTES));
    return Optional.of(
        name.at(Namespace.SIZE_BYTES) == SINGLE_KIND
            ? new RecordKey.Single(namespace, key.key())
            : new RecordKey.Field(
                namespace, key.key(), name.slice(Namespace.SIZE_BYTES + 1, name.size())));
  }

  @Override
  public long sizeBytes() {
    long logBytes = request instanceof ReplicaRequest.Accept accept ? accept.log().size() : 0;
    return request.key().sizeBytes() + logBytes;
  }

  @Override
  public Result decide(Function<RecordKey, Optional<StoredRecord>> stored) {
    RecordKey record = request.key();
    boolean isComplete = database.isComplete(record);
    Optional<StoredRecord> state = stored.apply(stateKey(record));
    RecordVersion promised =
        state.map(stateRecord -> stateRecord.header().version()).orElse(RecordVersion.NONE);
    RecordVersion ballot = request.ballot();
    if (isOutbid(ballot, promised, request instanceof ReplicaRequest.Accept)) {
      return new Result(Map.of(), plainVote(promised, isComplete));
    }
    if (request instanceof ReplicaRequest.Accept accept) {
      // Accept: store the log. This also raises the promise to the ballot.
      return new Result(
          Map.of(stateKey(record), StoredRecord.value(accept.log(), expirationOf(ballot), ballot)),
          plainVote(RecordVersion.NONE, isComplete));
    }
    // Prepare: raise the promise, and return the last accepted log and the record.
    ExactExpiry expiry =
        new ExactExpiry(database.records(), clockUnixMillis / 1_000, clockUnixMillis);
    Observed observed = observe(record, MapHeaderReader.read(record, stored), expiry);
    return new Result(
        Map.of(stateKey(record), StoredRecord.bareExpiration(expirationOf(ballot), ballot)),
        ReplicaMessages.vote(
            new Vote(RecordVersion.NONE, isComplete, state, observed.digest()),
            observed.lacksMap(),
            statusOfKeyLog(record, stored, expiry.nowUnixSeconds())));
  }

  /**
   * Returns the status of the {@link KeyLog} whose updates may also write {@code record}. For a
   * field whose map may have expired it is never settled, so that the coordinator reads the field
   * together with the current header.
   */
  static LogStatus statusOfKeyLog(
      RecordKey record, Function<RecordKey, Optional<StoredRecord>> stored, long nowUnixSeconds) {
    MapKey map = new MapKey(record.namespace(), record.key());
    LogStatus status =
        KeyAcceptor.statusOf(
            map, stored, key -> stored.apply(key).map(StoredRecord::header), nowUnixSeconds);
    boolean mayHaveExpired =
        record instanceof RecordKey.Field
            && MapState.of(stored.apply(MapHeader.keyOf(map)))
                .hasExpired((nowUnixSeconds + 1) * 1_000);
    return mayHaveExpired
        ? new LogStatus(status.accepted(), status.promised(), LogStatus.Holds.SOME)
        : status;
  }

  /** Returns the status of the log of {@code record} at this replica. */
  static LogStatus statusOf(
      RecordKey record, Function<RecordKey, Optional<StoredRecord>> stored, long nowUnixSeconds) {
    Optional<StoredRecord> state = stored.apply(stateKey(record));
    boolean isWriteStored =
        state.isEmpty()
            || DecisionLog.of(state, nowUnixSeconds)
                .filter(log -> log.writeMissingIn(MapHeaderReader.read(record, stored)).isEmpty())
                .isPresent();
    return statusOf(
        state.map(StoredRecord::header),
        isWriteStored ? LogStatus.Holds.ALL : LogStatus.Holds.NONE,
        nowUnixSeconds);
  }

  /**
   * Returns the status for an acceptor's state. An expired state counts as absent, because its
   * writes are too old to be committed.
   */
  static LogStatus statusOf(
      Optional<RecordHeader> state, LogStatus.Holds holds, long nowUnixSeconds) {
    return state
        .filter(
            header -> holds == LogStatus.Holds.SOME || !header.expiration().isPast(nowUnixSeconds))
        .map(header -> new LogStatus(header.payloadVersion(), header.version(), holds))
        .orElse(LogStatus.NONE);
  }

  /** A prepare needs a ballot above the promised one, and an accept at least that one. */
  static boolean isOutbid(RecordVersion ballot, RecordVersion promised, boolean isAccept) {
    return isAccept ? promised.isAfter(ballot) : !ballot.isAfter(promised);
  }

  static StorageResponse plainVote(RecordVersion outbidBy, boolean isComplete) {
    return ReplicaMessages.vote(
        new Vote(outbidBy, isComplete, Optional.empty(), Optional.empty()), /* lacksMap= */ false);
  }

  static Expiration expirationOf(RecordVersion ballot) {
    return new Expiration(ballot.unixSeconds() + DecisionLog.LIFETIME_SECONDS);
  }

  /**
   * Returns this replica's view of the record. It checks for a map only if the record is not live.
   */
  public static Observed observe(RecordKey key, Optional<StoredRecord> stored, ExactExpiry expiry) {
    Optional<StoredRecord> digest = stored.map(expiry::applyTo).map(DecisionLog::digestOf);
    boolean lacksMap =
        key instanceof RecordKey.Single
            && digest.stream().noneMatch(record -> record.isLive(expiry.nowUnixSeconds()))
            && lacksMap(new MapKey(key.namespace(), key.key()), expiry);
    return new Observed(digest, lacksMap, /* keepsTwoVersions= */ true);
  }

  /** Returns whether a bounded scan proves that every field of the map is deleted or expired. */
  private static boolean lacksMap(MapKey map, ExactExpiry expiry) {
    List<Boolean> areDead = new ArrayList<>();
    new ExactExpiry(
            MapHeaderReader.of(expiry.records(), map),
            expiry.nowUnixSeconds(),
            expiry.clockUnixMillis())
        .visitMap(
            map,
            Optional.empty(),
            (name, header, size, value) -> {
              // A TTL change may have extended a value that only other replicas hold.
              boolean isDeleted =
                  header.kind() == PayloadKind.TOMBSTONE
                      && header.version().equals(header.payloadVersion());
              areDead.add(
                  areDead.size() < MAX_FIELDS_SCANNED
                      && (isDeleted || header.expiration().isPast(expiry.nowUnixSeconds())));
              return areDead.getLast();
            });
    return !areDead.contains(false);
  }
}
