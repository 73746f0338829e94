package network.wcn.domain.transfer;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.record.OldValues;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.transfer.ShardTransfer.Purpose;
import network.wcn.domain.transfer.TransferSchedule.Attempt;

/**
 * Decides which records a rebuild or migration stores in the local database.
 *
 * <p>Every record is stored, except an {@linkplain OldValues old value} that a majority of the
 * replicas lack. Such a value was deleted or never acknowledged, and copying it could give it a
 * majority again. It is skipped, and removed if the local database has it.
 *
 * <p>The replicas are read one after another, and the holders of each old value are counted. For
 * example, if four of five replicas are read, a value needs two holders, and is stored when the
 * second one sends it. This loses nothing: at most two replicas missed an acknowledged write, so at
 * least two of the four have it. If only three replicas are read, one holder is enough, because a
 * value is kept when in doubt. A partial copy has a single source, and so stores everything. If a
 * majority of the replicas is empty, the copy has no sources, and only removes old values.
 *
 * <p>Doubt remains if some replicas cannot be read, as in every rebuild. With three replicas, A has
 * an old value and C lacks it: did C miss the write, or did A miss its deletion? C purges
 * tombstones without A only after giving A up, and only if it has fetched everything since the
 * value became old. So a value needs a full majority of holders if a replica that {@linkplain
 * RepairReply.Status#vouchedSeconds vouches} for its time lacks it.
 *
 * <p>A source that may {@linkplain RepairReply#mayLackTombstones lack tombstones} cannot show that
 * a recent value was deleted. With such a source, the holders of all values are counted. It may
 * also show a stale value with the version of a later TTL change. So if another replica has sent a
 * different value with that version, the value itself needs a second holder. So does a value whose
 * version may date from between two passes. If that is a real write, its coordinator sends it to
 * the local database too.
 *
 * <p>An expired value is always stored. Otherwise the first holder's copy could be skipped, and the
 * second holder may have missed the TTL change that made it expire.
 *
 * <p>Records of verified namespaces are exempt from this count. Their tombstones outlive all
 * values, and a Byzantine replica could influence the result.
 *
 * <p>Not thread-safe.
 *
 * @see "docs/internals/consistency.md#deletes-and-tombstone-gc"
 */
public final class ShardCopy {
  private final List<Pass> passes = new ArrayList<>();
  private final List<Integer> witnesses;
  private final boolean isPartial;

  private final int majority;

  /**
   * How many of the replicas that are read must hold an old value. Not positive if too few are read
   * to decide, so that every value is kept.
   */
  private final int minHolders;

  private final Map<Pass, Long> vouchedSeconds;
  private final boolean mayLackTombstones;

  /** Whether the target gets the writes that are made during the copy. A backup does not. */
  private final boolean receivesWrites;

  private final long nowUnixSeconds;

  /**
   * The passes that had an old value, one bit each, by the hash of its key. With sources that may
   * lack tombstones, that hash is also combined with the version, and with the value.
   */
  private final Map<Long, Integer> holdingPassesByKeyHash = new HashMap<>();

  /** One scan of the shards in one database. */
  public sealed interface Pass {
    /** Returns the slot of the operator to read from; empty for our own database. */
    default OptionalInt source() {
      return this instanceof Copy(int slot) ? OptionalInt.of(slot) : OptionalInt.empty();
    }

    /** Counts the old values in the local database, which must be complete. */
    record Vote() implements Pass {}

    /** Copies the records of another operator. */
    record Copy(int slot) implements Pass {}

    /** Removes old values from our own database, which may be incomplete. */
    record Sweep() implements Pass {}
  }

  /**
   * Plans a copy.
   *
   * @param statuses the repair status of the database behind each of the {@link #reads}
   */
  public static ShardCopy of(
      Attempt attempt, Map<Pass, RepairReply> statuses, ClusterView view, long nowUnixSeconds) {
    Map<Pass, Long> vouched = new HashMap<>();
    for (Pass voter : voters(attempt)) {
      if (statuses.get(voter) instanceof RepairReply.Status status) {
        vouched.put(voter, status.vouchedSeconds(view, attempt.anyShard()));
      }
    }
    boolean mayLackTombstones =
        statuses.values().stream().anyMatch(status -> status.mayLackTombstones(nowUnixSeconds));
    return new ShardCopy(
        attempt, vouched, mayLackTombstones, /* receivesWrites= */ true, nowUnixSeconds);
  }

  /**
   * Plans a copy from sources that have all their tombstones.
   *
   * @param vouchedSeconds the time up to which the database of each pass vouches for deletes. A
   *     pass without an entry vouches for nothing
   */
  public ShardCopy(Attempt attempt, Map<Pass, Long> vouchedSeconds, long nowUnixSeconds) {
    this(
        attempt,
        vouchedSeconds,
        /* mayLackTombstones= */ false,
        /* receivesWrites= */ true,
        nowUnixSeconds);
  }

  ShardCopy(
      Attempt attempt,
      Map<Pass, Long> vouchedSeconds,
      boolean mayLackTombstones,
      boolean receivesWrites,
      long nowUnixSeconds) {
    this.mayLackTombstones = mayLackTombstones;
    this.receivesWrites = receivesWrites;
    passes.addAll(reads(attempt));
    this.vouchedSeconds = Map.copyOf(vouchedSeconds);
    this.witnesses = attempt.witnesses();
    this.isPartial = attempt.isPartial();
    this.majority = attempt.transfer().majority();
    // With fewer holders, the replicas that were read and lack the value are a majority.
    this.minHolders = passes.isEmpty() ? 1 : passes.size() - witnesses.size() - majority + 1;
    this.nowUnixSeconds = nowUnixSeconds;
    // A joining replica has already deleted its stale copy of the shards.
    if (attempt.transfer().purpose() != Purpose.JOIN && minHolders > 0) {
      passes.add(new Pass.Sweep());
    }
  }

  /** Returns the passes that read a replica. Ask each for its repair status before it is read. */
  public static List<Pass> reads(Attempt attempt) {
    List<Pass> reads = new ArrayList<>();
    if (attempt.transfer().purpose() == Purpose.STAY) {
      reads.add(new Pass.Vote());
    }
    attempt.sources().forEach(slot -> reads.add(new Pass.Copy(slot)));
    return reads;
  }

  /** Returns the passes that vote on old values; none if fewer than a majority are read. */
  private static List<Pass> voters(Attempt attempt) {
    List<Pass> reads = reads(attempt);
    boolean isMajority = reads.size() - attempt.witnesses().size() >= attempt.transfer().majority();
    return isMajority ? reads : List.of();
  }

  /** Returns the passes in order. Each must finish before the next one starts. */
  public List<Pass> passes() {
    return List.copyOf(passes);
  }

  /**
   * Returns whether this copies from one possibly incomplete source, as no majority is complete.
   */
  public boolean isPartial() {
    return isPartial;
  }

  /**
   * Returns whether a source may lack tombstones. The database has to be told so before the first
   * pass, with {@link network.wcn.domain.replica.ShardChange.Kind#FROM_REFERENCE}.
   */
  public boolean mayLackTombstones() {
    return mayLackTombstones;
  }

  /** Returns whether {@code pass} takes what a database has, even if that is incomplete. */
  public boolean allowsIncomplete(Pass pass) {
    return isPartial || pass instanceof Pass.Sweep;
  }

  /** Returns whether {@code pass} is for the records of verified namespaces only. */
  public boolean isWitness(Pass pass) {
    return pass instanceof Pass.Copy(int slot) && witnesses.contains(slot);
  }

  /**
   * Returns what to store for a record that {@code pass} has read. Passing a record twice is
   * harmless.
   */
  public Optional<StoredRecord> toStore(Pass pass, RecordKey key, StoredRecord record) {
    boolean isVerified = key.namespace().isVerified();
    if (isWitness(pass) && !isVerified) {
      return Optional.empty();
    }
    RecordHeader header = record.header();
    boolean isVotedOn = minHolders > 0 && !isVerified && mayBeDeleted(header);
    return switch (pass) {
      case Pass.Vote unused -> {
        if (isVotedOn) {
          boolean unusedVerdict = addVote(pass, key, record);
        }
        yield Optional.empty();
      }
      case Pass.Copy unused ->
          !isVotedOn || addVote(pass, key, record) || !header.isLive(nowUnixSeconds)
              ? Optional.of(record)
              : Optional.empty();
      case Pass.Sweep unused ->
          isVotedOn && isToBeRemoved(key, header)
              ? Optional.of(OldValues.tombstoneFor(header, nowUnixSeconds))
              : Optional.empty();
    };
  }

  private boolean mayBeDeleted(RecordHeader header) {
    return mayLackTombstones
        ? header.kind() == PayloadKind.VALUE
        : OldValues.isOldValue(header, nowUnixSeconds);
  }

  /** Counts a replica's value, and returns whether it has enough holders by now. */
  private boolean addVote(Pass pass, RecordKey key, StoredRecord record) {
    long keyHash = hash(key);
    boolean isKept = hasEnoughHolders(addHolder(pass, keyHash), record.header());
    if (!mayLackTombstones || minHolders == 1) {
      return isKept;
    }
    long valueHash = Hashing.xxh3_64().hashBytesToLong(record.payload().unsafeArray());
    int withVersion = addHolder(pass, keyHash ^ record.header().version().micros());
    int withValue = addHolder(pass, keyHash ^ valueHash);
    boolean isConcurrent =
        record.header().version().unixSeconds() >= nowUnixSeconds - Retention.LEEWAY_SECONDS;
    boolean needsSecondHolder = withVersion != bitOf(pass) || (receivesWrites && isConcurrent);
    return isKept && (!needsSecondHolder || withValue != bitOf(pass));
  }

  /** Notes that {@code pass} has something. Returns a bit mask of all passes that had it so far. */
  private int addHolder(Pass pass, long hash) {
    return holdingPassesByKeyHash.merge(hash, bitOf(pass), (a, b) -> a | b);
  }

  /**
   * Returns whether enough replicas hold an old value to keep it. A replica's vouched time is
   * compared with the later of the value's two versions, because a replica that missed a recent TTL
   * change may have purged the value as expired.
   */
  private boolean hasEnoughHolders(int holdingPasses, RecordHeader header) {
    int count = Integer.bitCount(holdingPasses);
    if (count < minHolders) {
      return false;
    }
    return count >= majority
        || vouchedSeconds.entrySet().stream()
            .filter(voter -> OldValues.isOld(header.version(), voter.getValue()))
            .allMatch(voter -> (holdingPasses & bitOf(voter.getKey())) != 0);
  }

  private int bitOf(Pass pass) {
    return 1 << passes.indexOf(pass);
  }

  /**
   * Returns whether to remove a local value that too few replicas hold. As in a read, a value is
   * kept for an hour after it becomes old, to allow for clock skew.
   */
  private boolean isToBeRemoved(RecordKey key, RecordHeader header) {
    return !hasEnoughHolders(holdingPassesByKeyHash.getOrDefault(hash(key), 0), header)
        && OldValues.isPastTombstoneTtl(header.payloadVersion(), nowUnixSeconds);
  }

  private static long hash(RecordKey key) {
    HashStream64 stream = Hashing.xxh3_64().hashStream();
    stream.putByteArray(key.namespace().toBytes().unsafeArray());
    stream.putByteArray(key.key().unsafeArray());
    if (key instanceof RecordKey.Field field) {
      stream.putByteArray(field.field().unsafeArray());
    }
    return stream.getAsLong();
  }
}
