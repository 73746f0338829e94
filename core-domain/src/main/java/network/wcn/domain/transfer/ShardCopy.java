package network.wcn.domain.transfer;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.function.IntFunction;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.reference.MajorityTally;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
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
 * <p>A partial copy has a single source, and so asks the other replicas for every value. It keeps
 * those that have a majority, or may have one with a replica that does not answer.
 *
 * <p>A rebuild from a complete majority ends with a {@link RebuildSweep}. For the sake of later
 * ones, a copy passes the sources' latest accepted loss on to the local database.
 *
 * <p>Not thread-safe.
 *
 * @see "docs/internals/consistency.md#deletes-and-tombstone-gc"
 */
public final class ShardCopy {
  private final List<Pass> passes = new ArrayList<>();
  private final Queue<Pass> remaining = new ArrayDeque<>();
  private final Attempt attempt;
  private final Optional<MajorityTally> tally;
  private final boolean sweeps;
  private final long nowUnixSeconds;
  private final SourceStatuses statuses;
  private final RebuildSweep sweep;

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

  /** A source at which the copy fails, once it has no more passes. */
  public record FailedSource(int slot, String reason) {}

  /** Plans a copy, given the statuses of our own database and of the replicas that it relies on. */
  public ShardCopy(
      Attempt attempt,
      RepairReply own,
      IntFunction<RepairReply> statusOfSlot,
      boolean isNative,
      long nowUnixSeconds) {
    this.attempt = attempt;
    this.nowUnixSeconds = nowUnixSeconds;
    ShardTransfer transfer = attempt.transfer();
    boolean votes =
        !isNative && transfer.replaced().stream().noneMatch(attempt.sources()::contains);
    if (votes && transfer.purpose() == Purpose.STAY) {
      passes.add(new Pass.Vote());
    }
    attempt.sources().forEach(slot -> passes.add(new Pass.Copy(slot)));
    this.tally =
        votes
            ? Optional.of(new MajorityTally(transfer.majority(), passes.size(), nowUnixSeconds))
            : Optional.empty();
    this.sweeps = isRebuild() && !isPartial();
    if (sweeps) {
      passes.add(new Pass.Sweep());
    }
    this.statuses = SourceStatuses.read(attempt, statusOfSlot, isNative, nowUnixSeconds);
    long roundSeconds =
        own instanceof RepairReply.Status status
            ? status.provenance().roundOfRecords(status.history().roundSeconds())
            : 0;
    this.sweep = new RebuildSweep(statuses, roundSeconds, isNative, nowUnixSeconds);
    // Only its status shows whether an incomplete database is stale.
    if (statuses.stale().isPresent() || (isPartial() && statuses.silent().isPresent())) {
      stage = Stage.DONE;
    } else {
      remaining.addAll(passes);
    }
  }

  private boolean isRebuild() {
    return attempt.transfer().purpose() == Purpose.REFILL;
  }

  /** Returns what our database has to confirm before the first pass. */
  public Optional<RepairRequest> lossToInherit() {
    RecordVersion lostUpTo = statuses.lostUpTo();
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
      sweep.onSent(key, record.header());
    }
    boolean isKept =
        !isPlain
            || (isPartial() && !record.isLive(nowUnixSeconds))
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
   * A migration or a partial copy cannot wait for a replica that may be gone for good. If that
   * one's vote would decide, leaving the value out could lose an acknowledged write, so it is kept
   * unless a source contradicts it.
   */
  private boolean takesHighest(MajorityTally votes, long keyHash, StoredRecord record) {
    // If only our lost vote would decide, the owner accepts that loss, as in any other rebuild.
    boolean isUndecided =
        !sweeps && votes.isUndecided(keyHash) && !(isPartial() && votes.hasAllOtherVotes(keyHash));
    return record.isLive(nowUnixSeconds)
        ? (isUndecided || votes.isDisputed(keyHash)) && votes.isUncontradicted(keyHash, record)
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

  private Optional<StoredRecord> sweep(RecordKey key, RecordHeader local) {
    tally.ifPresent(votes -> votes.addLocal(hash(key), local));
    boolean isOutvoted = tally.filter(votes -> votes.isOutvoted(hash(key))).isPresent();
    return sweep.removes(key, local, isOutvoted)
        ? Optional.of(StoredRecord.tombstone(local.version().next()))
        : Optional.empty();
  }

  /** Returns a source whose status rules it out. */
  public Optional<FailedSource> failedSource() {
    return statuses.stale().or(statuses::silent);
  }

  /** Returns why a rebuild may not count this copy, once all passes have run. */
  public Optional<String> problem() {
    if (!statuses.areEnough()) {
      return Optional.of("too few of the other replicas have sent their status");
    }
    long undecided = undecidedCount();
    return undecided == 0 || isPartial()
        ? Optional.empty()
        : Optional.of(
            undecided
                + " records have no majority among the other replicas, so only the lost data could tell whether they exist. Start any replica that is down, or run wcn db release to go on without them");
  }

  private long undecidedCount() {
    return isRebuild() ? tally.map(MajorityTally::undecidedCount).orElse(0L) : 0;
  }

  static long hash(RecordKey key) {
    HashStream64 stream =
        Hashing.xxh3_64()
            .hashStream()
            .putByteArray(key.namespace().toBytes().unsafeArray())
            .putByteArray(key.key().unsafeArray());
    if (key instanceof RecordKey.Field field) {
      stream.putByteArray(field.field().unsafeArray());
    }
    return stream.getAsLong();
  }
}
