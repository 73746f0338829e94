package network.wcn.domain.replication.coordination;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.OldValues;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.quorum.MajorityQuorum;
import network.wcn.domain.replication.quorum.Quorum;

/**
 * One replica's copy of a record, and the rules that resolve differences between replicas without
 * resurrecting a deleted value. Start at {@link #resolve}.
 *
 * @param record empty if the replica has neither a value nor a tombstone
 * @param exact whether the reply had full metadata, with separate versions for the payload and the
 *     expiration. The reference implementation sends a single version, which is used for both, and
 *     does not report tombstones
 * @param mayBeOfReference whether a TTL change may have raised the value's version, as it does in
 *     the reference
 */
record ReplicaState(Optional<StoredRecord> record, boolean exact, boolean mayBeOfReference) {
  /** A replica that has neither a record nor a tombstone. */
  static final ReplicaState NOTHING = new ReplicaState(Optional.empty(), /* exact= */ true);

  ReplicaState(Optional<StoredRecord> record, boolean exact) {
    this(record, exact, /* mayBeOfReference= */ !exact);
  }

  /**
   * Converts the answer to a {@code get} or {@code hget} with full detail.
   *
   * @return empty if the metadata contradicts the answer: such a reply is ignored
   */
  static Optional<ReplicaState> of(
      Optional<LiveRecord> answer,
      Optional<ReplicaMetadata> metadata,
      long nowUnixSeconds,
      long gcHorizonSeconds) {
    if (metadata.isEmpty()) {
      return Optional.of(withoutMetadata(answer));
    }
    if (metadata.get() instanceof ReplicaMetadata.OfRecord(var header, var hiddenPayload)) {
      if (header.isPresent()) {
        return exact(header.get(), answer, hiddenPayload, nowUnixSeconds, gcHorizonSeconds);
      }
      return answer.isPresent() ? Optional.empty() : Optional.of(NOTHING);
    }
    return Optional.empty();
  }

  /**
   * Combines a reply's header, visible record and expired payload into a state.
   *
   * @return empty if they contradict each other
   */
  static Optional<ReplicaState> exact(
      RecordHeader header,
      Optional<LiveRecord> answer,
      Optional<Bytes> hiddenPayload,
      long nowUnixSeconds,
      long gcHorizonSeconds) {
    if (!isConsistent(header, answer, nowUnixSeconds)) {
      return Optional.empty();
    }
    if (!header.isRemembered(gcHorizonSeconds)) {
      return Optional.of(NOTHING);
    }
    if (header.kind() != PayloadKind.VALUE) {
      return Optional.of(withFullMetadata(new StoredRecord(header, Bytes.empty())));
    }
    return answer.isPresent()
        ? Optional.of(
            new ReplicaState(
                Optional.of(new StoredRecord(header, answer.get().value())),
                /* exact= */ true,
                /* mayBeOfReference= */ hiddenPayload.isPresent()))
        : hiddenPayload.map(payload -> withFullMetadata(new StoredRecord(header, payload)));
  }

  private static ReplicaState withFullMetadata(StoredRecord record) {
    return new ReplicaState(Optional.of(record), /* exact= */ true);
  }

  /** Returns whether {@code answer} is consistent with {@code header}. */
  static boolean isConsistent(
      RecordHeader header, Optional<LiveRecord> answer, long nowUnixSeconds) {
    if (answer.isEmpty() || !header.isLive(nowUnixSeconds)) {
      return answer.isEmpty() && !header.isLive(nowUnixSeconds);
    }
    LiveRecord live = answer.get();
    return live.version().equals(header.version()) && live.expiration().equals(header.expiration());
  }

  private static ReplicaState withoutMetadata(Optional<LiveRecord> answer) {
    // Without a live record, the replica may have a tombstone that it does not report.
    return new ReplicaState(
        answer
            .filter(live -> !live.version().isNone())
            .map(live -> StoredRecord.value(live.value(), live.expiration(), live.version())),
        /* exact= */ false);
  }

  /**
   * Returns the record that all replicas should hold, given the replies so far.
   *
   * <p>Normally the newest version wins. The exception is an old value: one written so long ago
   * that tombstone GC may have removed the evidence of its deletion. It is kept only if the
   * replicas that may lack it are too few to have acknowledged a deletion. If a majority has
   * nothing under the key, the value was deleted or never acknowledged, and is removed. {@link
   * ReferenceDeletions} applies this rule to recent values too, where replicas hide tombstones.
   *
   * <p>Example: replicas A to E; {@code v} is a live value, {@code x} a later tombstone, {@code -}
   * nothing, {@code r} nothing on a replica of the reference implementation, and {@code ?} has not
   * answered.
   *
   * <pre>
   * A B C D E   age of v   result     why
   * v x - ? ?   1 hour     x          the newest wins
   * v - - ? ?   1 hour     v          had v been deleted, its tombstone would still exist
   * v r r ? ?   1 hour     undecided  B, C and D may have deleted v
   * v r r r ?   1 hour     nothing    deleted, or not acknowledged yet; A keeps it
   * v - - ? ?   2 days     undecided  B, C and D may have deleted v, or A, D and E acknowledged it
   * v - - v ?   2 days     undecided  B, C and E may have deleted v
   * v - - v v   2 days     v          B and C alone cannot have acknowledged a deletion
   * v - - - ?   2 days     tombstone  were v acknowledged and not deleted, B, C or D would have it
   * </pre>
   *
   * <p>During a migration, only the old replica set decides whether an old value is kept. The new
   * set may not have copied the shard yet, or may hold stale data, although it can contribute a
   * newer expiration. Nothing is removed during a migration, because the migration may have ended
   * without this node knowing.
   *
   * @param replies the replies so far, by replica slot
   * @param gcHorizonSeconds the time at which the age of values and tombstones is measured: now,
   *     unless the replicas have {@linkplain PausedReplicas paused tombstone GC}
   * @return empty if more replies are needed to decide
   */
  static Optional<Resolution> resolve(
      Map<Integer, ReplicaState> replies,
      Quorum quorum,
      long nowUnixSeconds,
      long gcHorizonSeconds) {
    List<Integer> replicas = quorum.primary().replicas();
    List<ReplicaState> states =
        replicas.stream().filter(replies::containsKey).map(replies::get).toList();
    Optional<StoredRecord> mergedFromAll = merge(replies.values());
    // An old value counts only if it comes from the primary replica set.
    Optional<StoredRecord> newest =
        isOldValue(mergedFromAll, gcHorizonSeconds)
            ? merge(states).map(record -> withTtlChangeOf(record, mergedFromAll.get()))
            : mergedFromAll;
    if (!isOldValue(newest, gcHorizonSeconds)) {
      // The newest version wins. Had a recent value been deleted, the tombstone would exist.
      if (newest.isPresent() && newest.get().isLive(nowUnixSeconds)) {
        return ReferenceDeletions.resolve(newest.get(), replies, quorum);
      }
      return newest.isPresent()
              && mayLiveElsewhere(newest.get().header(), states, replicas.size(), nowUnixSeconds)
          ? Optional.empty()
          : Optional.of(new Resolution(newest));
    }
    // An old value. Each replica that lacks it may have deleted it and purged the tombstone.
    RecordHeader header = newest.orElseThrow().header();
    List<ReplicaState> lacking =
        states.stream().filter(state -> state.hasNoPayload(gcHorizonSeconds)).toList();
    int majority = quorum.primary().required();
    if (lacking.size() >= majority) {
      // The value is absent. It is removed only once it is past the tombstone TTL, because
      // until then a reader whose clock is behind may be copying it as a recent value.
      boolean mayRemove =
          quorum instanceof MajorityQuorum
              && OldValues.isPastTombstoneTtl(header.payloadVersion(), gcHorizonSeconds);
      return Optional.of(
          new Resolution(
              mayRemove
                  ? Optional.of(OldValues.tombstoneFor(header, gcHorizonSeconds))
                  : merge(lacking)));
    }
    // Count every replica that has not replied as lacking the value. Keep the value only if
    // the replicas that lack it are still too few to have acknowledged a delete.
    int mayLack = replicas.size() - (states.size() - lacking.size());
    return mayLack < majority ? Optional.of(new Resolution(newest)) : Optional.empty();
  }

  boolean isLive(long nowUnixSeconds) {
    return record.isPresent() && record.get().isLive(nowUnixSeconds);
  }

  /**
   * Returns whether a replica that has not replied may still hold a live value. That is possible if
   * some of the others missed a TTL extension and dropped the value, and some never had it.
   */
  private static boolean mayLiveElsewhere(
      RecordHeader merged, List<ReplicaState> states, int replicas, long nowUnixSeconds) {
    int droppedCount = 0;
    int neverHadCount = 0;
    for (ReplicaState state : states) {
      RecordHeader header = state.record.map(StoredRecord::header).orElse(merged);
      boolean hasSamePayloadVersion = header.payloadVersion().equals(merged.payloadVersion());
      droppedCount += hasSamePayloadVersion && header.expiration().isPast(nowUnixSeconds) ? 1 : 0;
      neverHadCount += hasSamePayloadVersion ? 0 : 1;
    }
    return merged.kind() == PayloadKind.TOMBSTONE
        && !merged.expiration().isPast(nowUnixSeconds)
        && Math.min(droppedCount, neverHadCount) + replicas - states.size()
            >= MajorityQuorum.majorityOf(replicas);
  }

  /**
   * Returns {@code record} with the expiration of {@code other}, if that is newer and comes from a
   * TTL change. An expiration that was written with the value of {@code other} is ignored, like
   * that value.
   */
  private static StoredRecord withTtlChangeOf(StoredRecord record, StoredRecord other) {
    RecordHeader header = other.header();
    return header.expirationVersion().equals(header.payloadVersion())
        ? record
        : record.merge(
            StoredRecord.bareExpiration(header.expiration(), header.expirationVersion()));
  }

  /**
   * What all replicas of a record should hold.
   *
   * @param record empty if there is nothing to store
   */
  record Resolution(Optional<StoredRecord> record) {}

  /**
   * Returns whether this replica has neither a value nor a current tombstone. A tombstone that is
   * past its TTL is treated as absent, because only a later TTL change has kept it from GC.
   */
  private boolean hasNoPayload(long nowUnixSeconds) {
    if (record.isEmpty()) {
      return true;
    }
    RecordHeader header = record.get().header();
    return switch (header.kind()) {
      case NONE -> true;
      case TOMBSTONE -> OldValues.isPastTombstoneTtl(header.payloadVersion(), nowUnixSeconds);
      case VALUE -> false;
    };
  }

  private static boolean isOldValue(Optional<StoredRecord> record, long nowUnixSeconds) {
    return record.isPresent() && OldValues.isOldValue(record.get().header(), nowUnixSeconds);
  }

  /**
   * Merges the records of all states, or returns empty if there are none.
   *
   * <p>A record without full metadata is skipped if it matches the merge of the others. Its single
   * version would make the payload look newer than it is.
   */
  private static Optional<StoredRecord> merge(Collection<ReplicaState> states) {
    Optional<StoredRecord> merged = Optional.empty();
    for (ReplicaState state : states) {
      if (state.exact) {
        merged = merge(merged, state.record);
      }
    }
    for (ReplicaState state : states) {
      if (!state.exact && !state.showsSameAs(merged)) {
        merged = merge(merged, state.record);
      }
    }
    return merged;
  }

  private static Optional<StoredRecord> merge(
      Optional<StoredRecord> left, Optional<StoredRecord> right) {
    if (left.isEmpty() || right.isEmpty()) {
      return left.isPresent() ? left : right;
    }
    return left.equals(right) ? left : Optional.of(left.get().merge(right.get()));
  }

  /** Returns whether this replica already holds {@code merged}, and so needs no repair. */
  boolean holds(Optional<StoredRecord> merged, long nowUnixSeconds) {
    if (exact) {
      return record.equals(merged)
          || bothExpired(merged, nowUnixSeconds)
          || (record.isEmpty() && !merged.orElseThrow().header().isRemembered(nowUnixSeconds));
    }
    return record.isPresent()
        ? showsSameAs(merged)
        : merged.filter(stored -> stored.isLive(nowUnixSeconds)).isEmpty();
  }

  /** Returns whether this and {@code merged} differ only in the payload of an expired record. */
  private boolean bothExpired(Optional<StoredRecord> merged, long nowUnixSeconds) {
    return record.isPresent()
        && merged.isPresent()
        && !merged.get().isLive(nowUnixSeconds)
        && record
            .get()
            .header()
            .withoutExpiredPayload(nowUnixSeconds)
            .equals(merged.get().header().withoutExpiredPayload(nowUnixSeconds));
  }

  /**
   * Returns whether this replica's record, which lacks metadata, and {@code other} look the same to
   * a client.
   */
  private boolean showsSameAs(Optional<StoredRecord> other) {
    if (record.isEmpty() || other.isEmpty()) {
      return record.isEmpty() && other.isEmpty();
    }
    StoredRecord mine = record.get();
    StoredRecord theirs = other.get();
    return mine.payload().equals(theirs.payload())
        && mine.header().version().equals(theirs.header().version())
        && mine.header().expiration().equals(theirs.header().expiration())
        && theirs.header().kind() == PayloadKind.VALUE;
  }
}
