package network.wcn.domain.transfer;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.atomic.log.KeyLog;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.reference.MajorityTally;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.replication.ReplicaClocks;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.transfer.ShardTransfer.Purpose;
import network.wcn.domain.transfer.TransferSchedule.Attempt;

/**
 * Decides which records a rebuild or migration stores in the local database. The sources are read
 * one after another.
 *
 * <p>In native mode every record is stored, because the highest copy wins. In compatible mode that
 * holds only for a single source, whose place the local database takes. With several, a {@link
 * MajorityTally} decides, and the sources are read again for the highest copy of each disputed key.
 * If a rebuild finds no majority for a key, it asks the replicas that send no shards, as those of
 * the reference do not. Records of verified namespaces are signed, and are always stored.
 *
 * <p>A rebuild from a complete majority then removes the old values that no source has sent, or in
 * compatible mode that a majority lacks. The local database may have been restored to a time before
 * their deletes, whose tombstones it had confirmed.
 *
 * <p>After an accepted loss, absence can also mean "lost". So every copy passes the sources' latest
 * accepted loss on to the local database, and <b>a value is removed only if a majority has had it
 * since that loss</b>: it was written later, or a later round of repair has confirmed it.
 *
 * <p>A late restore also loses the values of each key that an atomic step has decided on since that
 * loss. The step has seen the key without them, so a mixture would be a state that never existed.
 *
 * <p>Not thread-safe.
 *
 * @see "docs/internals/consistency.md#deletes-and-tombstone-gc"
 */
public final class ShardCopy {
  /** A value with an older version is not an atomic write in flight. */
  private static final long MAX_BACKDATING_SECONDS = 600;

  private final List<Pass> passes = new ArrayList<>();
  private final Queue<Pass> remaining = new ArrayDeque<>();
  private final Attempt attempt;
  private final Optional<MajorityTally> tally;
  private final boolean isNative;
  private final boolean sweeps;
  private final Set<Long> sentKeyHashes = new HashSet<>();

  /** The hashes of the maps whose log has a ballot after {@link #lostUpTo}. */
  private final Set<Long> decidedMapHashes = new HashSet<>();

  private final long nowUnixSeconds;

  /** The sources may have lost the values up to this version. */
  private RecordVersion lostUpTo = RecordVersion.NONE;

  /** A majority had all local values that were a day old at this Unix time. */
  private long roundSeconds;

  private OptionalInt silentSource = OptionalInt.empty();
  private int missingStatusCount;

  /** The keys for which the sources of a rebuild have shown no majority. */
  private final Set<RecordKey> undecidedKeys = new LinkedHashSet<>();

  private Stage stage = Stage.COPYING;

  /** The stages in their order. Those after the first have passes only if the sources disagree. */
  private enum Stage {
    COPYING,
    /** The sources are read again, because the tally keeps only hashes of the keys. */
    LISTING_UNDECIDED,
    ASKING,
    /** The sources are read again, for the copies of the disputed and the undecided keys. */
    SETTLING,
    DONE
  }

  /** One read of the shards in one database. */
  public sealed interface Pass {
    /** Returns the slot of the operator to read from; empty for our own database. */
    default OptionalInt source() {
      return OptionalInt.empty();
    }

    /** Counts the values in the local database, which must be complete. */
    record Vote() implements Pass {}

    /** Copies the records of another operator. */
    record Copy(int slot) implements Pass {
      @Override
      public OptionalInt source() {
        return OptionalInt.of(slot);
      }
    }

    /**
     * Reads single records from another operator, and reports each to {@link #onAnswer}. The copy
     * goes on if that fails.
     */
    record Ask(int slot, List<RecordKey> keys) implements Pass {
      @Override
      public OptionalInt source() {
        return OptionalInt.of(slot);
      }
    }

    /** Removes old values from our own database, which may be incomplete. */
    record Sweep() implements Pass {}
  }

  /** Plans a copy. */
  public ShardCopy(Attempt attempt, boolean isNative, long nowUnixSeconds) {
    this.attempt = attempt;
    this.isNative = isNative;
    this.nowUnixSeconds = nowUnixSeconds;
    ShardTransfer transfer = attempt.transfer();
    boolean isSingle =
        attempt.isPartial() || transfer.replaced().stream().anyMatch(attempt.sources()::contains);
    boolean votes = !isNative && !isSingle;
    if (votes && transfer.purpose() == Purpose.STAY) {
      passes.add(new Pass.Vote());
    }
    attempt.sources().forEach(slot -> passes.add(new Pass.Copy(slot)));
    this.tally =
        votes
            ? Optional.of(new MajorityTally(transfer.majority(), passes.size(), nowUnixSeconds))
            : Optional.empty();
    this.sweeps = transfer.purpose() == Purpose.REFILL && !attempt.isPartial();
    if (sweeps) {
      passes.add(new Pass.Sweep());
    }
    remaining.addAll(passes);
  }

  /**
   * Takes the statuses of our own database and of the replicas on which the copy relies. Call this
   * before the first pass.
   *
   * @return what our database has to confirm before that pass
   */
  public Optional<RepairRequest> readStatuses(
      RepairReply own, IntFunction<RepairReply> statusOfSlot) {
    if (isPartial()) {
      return Optional.empty();
    }
    if (own instanceof RepairReply.Status status) {
      roundSeconds = status.provenance().roundOfRecords(status.history().roundSeconds());
    }
    List<Integer> slots =
        Stream.concat(attempt.sources().stream(), attempt.emptySlots().stream())
            .distinct()
            .toList();
    missingStatusCount = Math.min(slots.size(), attempt.transfer().majority());
    for (int slot : slots) {
      RepairReply reply = statusOfSlot.apply(slot);
      boolean isSource = attempt.sources().contains(slot);
      // An operator that was empty may have lost its disk since then, and its provenance with it.
      boolean isMissing =
          reply instanceof RepairReply.Failed
              || (isNative && reply instanceof RepairReply.Unsupported)
              || (!isSource
                  && reply instanceof RepairReply.Status status
                  && status.loss().isPresent());
      missingStatusCount -= isMissing ? 0 : 1;
      if (isMissing && isSource) {
        silentSource = OptionalInt.of(slot);
      }
      if (reply instanceof RepairReply.Status status) {
        lostUpTo = lostUpTo.max(new RecordVersion(status.provenance().acceptedLossMicros()));
      }
    }
    return lostUpTo.isNone()
        ? Optional.empty()
        : Optional.of(new RepairRequest.InheritLoss(lostUpTo.micros()));
  }

  /** Returns the passes that every copy runs, in order. */
  public List<Pass> passes() {
    return List.copyOf(passes);
  }

  /**
   * Returns the pass to run now, or empty at the end. The previous one must have finished. The
   * {@link #passes} come first, and further ones only if the sources disagree.
   */
  public Optional<Pass> nextPass() {
    while (remaining.isEmpty() && stage != Stage.DONE) {
      stage =
          switch (stage) {
            case COPYING -> Stage.LISTING_UNDECIDED;
            case LISTING_UNDECIDED -> Stage.ASKING;
            case ASKING -> Stage.SETTLING;
            case SETTLING, DONE -> Stage.DONE;
          };
      remaining.addAll(passesOfStage());
    }
    return Optional.ofNullable(remaining.poll());
  }

  private List<? extends Pass> passesOfStage() {
    List<Pass.Copy> sources = attempt.sources().stream().map(Pass.Copy::new).toList();
    List<Integer> unread =
        attempt.transfer().others().stream()
            .filter(slot -> !attempt.sources().contains(slot))
            .toList();
    return switch (stage) {
      case COPYING, DONE -> List.of();
      case LISTING_UNDECIDED -> unread.isEmpty() || undecidedCount() == 0 ? List.of() : sources;
      case ASKING ->
          undecidedKeys.isEmpty()
              ? List.of()
              : unread.stream()
                  .map(slot -> new Pass.Ask(slot, List.copyOf(undecidedKeys)))
                  .toList();
      case SETTLING -> {
        if (!undecidedKeys.isEmpty()) {
          yield passes;
        }
        yield tally
                .filter(votes -> votes.hasDisputes() || (!sweeps && votes.undecidedCount() > 0))
                .isPresent()
            ? sources
            : List.of();
      }
    };
  }

  /**
   * Returns whether this copies from one possibly incomplete source, as no majority is complete.
   */
  public boolean isPartial() {
    return attempt.isPartial();
  }

  /** Returns whether {@code pass} takes what a database has, even if that is incomplete. */
  public boolean allowsIncomplete(Pass pass) {
    return isPartial() || pass instanceof Pass.Sweep;
  }

  /** Returns whether {@code pass} is for the records of verified namespaces only. */
  public boolean isWitness(Pass pass) {
    return pass instanceof Pass.Copy(int slot) && attempt.witnesses().contains(slot);
  }

  /**
   * Returns what to store for a record that {@code pass} has read. Passing a record twice is
   * harmless.
   */
  public Optional<StoredRecord> toStore(Pass pass, RecordKey key, StoredRecord record) {
    boolean isPlain =
        !key.namespace().isVerified()
            && !key.namespace().equals(Namespace.OF_BALLOTS)
            && !key.namespace().equals(Namespace.OF_NODES);
    if (pass instanceof Pass.Sweep) {
      return isPlain ? sweep(key, record.header()) : Optional.empty();
    }
    if (isWitness(pass) && !key.namespace().isVerified()) {
      return Optional.empty();
    }
    if (stage != Stage.COPYING) {
      return Optional.of(record).filter(unused -> isPlain && settles(pass, key, record));
    }
    if (sweeps) {
      sentKeyHashes.add(hash(key));
      KeyLog.keyOf(key)
          .filter(unused ->
              isNative && !lostUpTo.isNone() && record.header().version().isAfter(lostUpTo))
          .ifPresent(map -> decidedMapHashes.add(hash(map.namespace(), map.key()).getAsLong()));
    }
    boolean isKept =
        !isPlain
            || tally.map(votes -> votes.add(passes.indexOf(pass), hash(key), record)).orElse(true);
    return isKept && pass instanceof Pass.Copy ? Optional.of(record) : Optional.empty();
  }

  /** Counts a record of the reference that may be a delete, and so is never stored. */
  public void onAmbiguousDelete(RecordKey key, RecordHeader header) {
    tally.ifPresent(votes -> votes.addPossibleDelete(hash(key), header.version()));
  }

  /** Handles a record that a source has sent again, and returns whether to store it. */
  private boolean settles(Pass pass, RecordKey key, StoredRecord record) {
    MajorityTally votes = tally.orElseThrow();
    if (stage == Stage.LISTING_UNDECIDED) {
      if (votes.isUndecided(hash(key))) {
        undecidedKeys.add(key);
      }
      return false;
    }
    return takesHighest(votes, hash(key), record)
        || (undecidedKeys.contains(key) && votes.add(passes.indexOf(pass), hash(key), record));
  }

  /**
   * A migration cannot wait for a replica that may be gone for good. If that one's vote would
   * decide, leaving the value out could lose an acknowledged write, so it is kept unless a source
   * contradicts it.
   */
  private boolean takesHighest(MajorityTally votes, long keyHash, StoredRecord record) {
    boolean isUndecided = !sweeps && votes.isUndecided(keyHash);
    return record.isLive(nowUnixSeconds)
        ? (isUndecided || votes.isDisputed(keyHash))
            && votes.isUncontradicted(keyHash, record.header())
        : isUndecided && record.header().kind() == PayloadKind.TOMBSTONE;
  }

  /** Counts the response to one read of an {@link Pass.Ask}, and returns false if it has failed. */
  public boolean onAnswer(RecordKey key, StorageResponse response) {
    if (!(response instanceof StorageResponse.Succeeded succeeded
        && succeeded.answer() instanceof Answer.Found(Optional<LiveRecord> found))) {
      return false;
    }
    tally
        .orElseThrow()
        .addAnswer(
            hash(key),
            found.map(live -> StoredRecord.value(live.value(), live.expiration(), live.version())));
    return true;
  }

  /**
   * A younger value may be a write in flight. Had it been deleted, the sources would have its
   * tombstone.
   */
  private Optional<StoredRecord> sweep(RecordKey key, RecordHeader local) {
    long keyHash = hash(key);
    tally.ifPresent(votes -> votes.addLocal(keyHash, local));
    boolean isLacked =
        !sentKeyHashes.contains(keyHash)
            || tally.filter(votes -> votes.isOutvoted(keyHash)).isPresent();
    return isLacked
            && local.isLive(nowUnixSeconds)
            && ((Retention.isDayOld(local, nowUnixSeconds) && cannotHaveBeenLost(local))
                || isOfEarlierKey(key, local))
        ? Optional.of(StoredRecord.tombstone(local.version().next()))
        : Optional.empty();
  }

  private boolean isOfEarlierKey(RecordKey key, RecordHeader local) {
    MapKey map = MapHeader.mapOf(key).orElseGet(() -> new MapKey(key.namespace(), key.key()));
    return !local.version().isAfter(lostUpTo)
        && local.version().unixSeconds() + MAX_BACKDATING_SECONDS < nowUnixSeconds
        && decidedMapHashes.contains(hash(map.namespace(), map.key()).getAsLong());
  }

  private boolean cannotHaveBeenLost(RecordHeader local) {
    // A round compares only values that are a day old. The others were fetched within that day.
    boolean isConfirmedSinceLoss =
        roundSeconds > lostUpTo.unixSeconds() + ReplicaClocks.SKEW_MILLIS / 1_000
            && (Retention.isDayOld(local, roundSeconds)
                || roundSeconds + Retention.TOMBSTONE_TTL_SECONDS <= nowUnixSeconds);
    return silentSource.isEmpty()
        && missingStatusCount <= 0
        && (local.valueVersion().isAfter(lostUpTo) || isConfirmedSinceLoss);
  }

  /** Returns a source that has sent no status. The copy fails there, once all passes have run. */
  public OptionalInt silentSource() {
    return silentSource;
  }

  /** Returns why a rebuild may not count this copy, once all passes have run. */
  public Optional<String> problem() {
    if (missingStatusCount > 0) {
      return Optional.of("too few of the other replicas have sent their status");
    }
    long undecided = undecidedCount();
    return undecided == 0
        ? Optional.empty()
        : Optional.of(
            undecided
                + " records have no majority among the other replicas, so only the lost data could tell whether they exist. Start any replica that is down, or run wcn db release to go on without them");
  }

  private long undecidedCount() {
    return tally.filter(unused -> sweeps).map(MajorityTally::undecidedCount).orElse(0L);
  }

  private static long hash(RecordKey key) {
    HashStream64 stream = hash(key.namespace(), key.key());
    if (key instanceof RecordKey.Field field) {
      stream.putByteArray(field.field().unsafeArray());
    }
    return stream.getAsLong();
  }

  private static HashStream64 hash(Namespace namespace, Bytes key) {
    return Hashing.xxh3_64()
        .hashStream()
        .putByteArray(namespace.toBytes().unsafeArray())
        .putByteArray(key.unsafeArray());
  }
}
