package network.wcn.domain.transfer;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import network.wcn.domain.record.OldValues;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.transfer.ShardTransfer.Purpose;
import network.wcn.domain.transfer.TransferSchedule.Attempt;

/**
 * Decides what one copy stores in our database, of the records that its sources send.
 *
 * <p>That is everything, except for an {@linkplain OldValues old value} that a majority of the
 * replicas lack. It was deleted or never acknowledged, and a copy could bring it to a majority. So
 * it is not stored, and removed if our database has it.
 *
 * <p>The replicas are read one after another, and for each old value it is noted which had it.
 * Example: four of five replicas are read, so a value needs two holders, and is stored from its
 * second holder on. Leaving out the first loses nothing: at most two replicas missed an
 * acknowledged write, so at least two of the four have it. With three replicas to read, one holder
 * is enough: in doubt a value is kept. So a partial copy, which has one source, takes everything.
 *
 * <p>An expired value is always stored. Else it could be left out as the first holder's, and the
 * second may have missed the change of its expiration.
 *
 * <p>There is no vote on the records of verified namespaces: their deletions outlive all values,
 * and a liar would have a say.
 *
 * <p>Not safe for use by several threads at once.
 *
 * @see "docs/internals/consistency.md#deletes-and-tombstone-gc"
 */
public final class ShardCopy {
  private final List<Pass> passes = new ArrayList<>();
  private final List<Integer> witnesses;
  private final boolean isPartial;
  private final int minHolders;
  private final long nowUnixSeconds;

  /**
   * The passes that had an old value, one bit each, by the hash of its key. If two keys collide, a
   * value is kept.
   */
  private final Map<Long, Integer> holders = new HashMap<>();

  /** One reading of the shards, from one database. */
  public sealed interface Pass {
    /** Returns the slot of the operator to read from; nothing for our own database. */
    default OptionalInt source() {
      return this instanceof Copy(int slot) ? OptionalInt.of(slot) : OptionalInt.empty();
    }

    /** Counts the vote of our own database, which has to be complete. */
    record Vote() implements Pass {}

    /** Copies the records of another operator. */
    record Copy(int slot) implements Pass {}

    /** Removes old values from our own database, which may be incomplete. */
    record Sweep() implements Pass {}
  }

  public ShardCopy(Attempt attempt, long nowUnixSeconds) {
    Purpose purpose = attempt.transfer().purpose();
    if (purpose == Purpose.STAY) {
      passes.add(new Pass.Vote());
    }
    attempt.sources().forEach(slot -> passes.add(new Pass.Copy(slot)));
    this.witnesses = attempt.witnesses();
    this.isPartial = attempt.isPartial();
    this.minHolders = passes.size() - witnesses.size() - attempt.transfer().majority() + 1;
    this.nowUnixSeconds = nowUnixSeconds;
    // A joiner has removed what it had of the shards.
    if (purpose != Purpose.JOIN && minHolders > 0) {
      passes.add(new Pass.Sweep());
    }
  }

  /** Returns what is to be read, in this order. A pass begins when the one before is complete. */
  public List<Pass> passes() {
    return List.copyOf(passes);
  }

  /** Returns whether the one source sends what it has, because no majority is complete. */
  public boolean isPartial() {
    return isPartial;
  }

  /** Returns whether {@code pass} takes what a database has, even if that is incomplete. */
  public boolean allowsIncomplete(Pass pass) {
    return isPartial || pass instanceof Pass.Sweep;
  }

  /** Returns whether {@code pass} is for the records of verified namespaces only. */
  public boolean isWitness(Pass pass) {
    return pass instanceof Pass.Copy(int slot) && witnesses.contains(slot);
  }

  /** Takes a record that {@code pass} has read, maybe twice, and returns what is to be stored. */
  public Optional<StoredRecord> toStore(Pass pass, RecordKey key, StoredRecord record) {
    boolean isVerified = key.namespace().isVerified();
    if (isWitness(pass) && !isVerified) {
      return Optional.empty();
    }
    RecordHeader header = record.header();
    boolean isVotedOn =
        minHolders > 0 && !isVerified && OldValues.isOldValue(header, nowUnixSeconds);
    return switch (pass) {
      case Pass.Vote _ -> {
        if (isVotedOn) {
          countHolder(pass, key);
        }
        yield Optional.empty();
      }
      case Pass.Copy _ ->
          !isVotedOn || countHolder(pass, key) >= minHolders || !header.isLive(nowUnixSeconds)
              ? Optional.of(record)
              : Optional.empty();
      case Pass.Sweep _ ->
          isVotedOn && isToBeRemoved(key, header)
              ? Optional.of(OldValues.removal(header, nowUnixSeconds))
              : Optional.empty();
    };
  }

  /** Returns how many passes had the value so far, this one included. */
  private int countHolder(Pass pass, RecordKey key) {
    return Integer.bitCount(holders.merge(hash(key), 1 << passes.indexOf(pass), (a, b) -> a | b));
  }

  /** As in a read, a value stays for an hour after it became old: clocks differ. */
  private boolean isToBeRemoved(RecordKey key, RecordHeader header) {
    return Integer.bitCount(holders.getOrDefault(hash(key), 0)) < minHolders
        && OldValues.isForgotten(header.payloadVersion(), nowUnixSeconds);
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
