package network.wcn.domain.operation;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;

/**
 * What a client can ask of a node, and a node of a database: to read or change one record, or to
 * read a map. Reads and writes have different types.
 *
 * <p>The reference's protocol has twelve operations, because each operation on a single record has
 * a counterpart for a field of a map. Here one type serves both, and the {@link RecordKey}
 * distinguishes them. This implementation adds {@linkplain Extension further operations}.
 *
 * @see "docs/internals/protocol.md#storage-api"
 */
public sealed interface Operation {
  Namespace namespace();

  /** Returns the key that decides the shard. */
  Bytes key();

  /** Returns whether this is a write that is decided by Paxos, and applied at most once. */
  default boolean isConditional() {
    return this instanceof CompareAndSet || this instanceof UpdateKey;
  }

  /** An operation that changes nothing that clients can see. */
  sealed interface Read extends Operation {}

  /** An operation on exactly one record. */
  sealed interface OfRecord extends Operation {
    RecordKey recordKey();

    @Override
    default Namespace namespace() {
      return recordKey().namespace();
    }

    @Override
    default Bytes key() {
      return recordKey().key();
    }
  }

  /** A read of exactly one record. */
  sealed interface RecordRead extends Read, OfRecord {}

  /** A read of a map. */
  sealed interface MapRead extends Read {
    MapKey mapKey();

    @Override
    default Namespace namespace() {
      return mapKey().namespace();
    }

    @Override
    default Bytes key() {
      return mapKey().key();
    }
  }

  /** An operation that changes one record. */
  sealed interface Write extends OfRecord {
    /** Version the write carries; the greatest version wins on every replica. */
    RecordVersion version();

    /**
     * Returns the record that replicas merge into their copy, or empty if the version is 0. Such a
     * write is acknowledged but never takes effect.
     */
    default Optional<StoredRecord> incoming() {
      return version().isNone()
          ? Optional.empty()
          : Optional.of(
              switch (this) {
                case Set set -> StoredRecord.value(set.value, set.expiration, set.version);
                case Del del -> StoredRecord.tombstone(del.version);
                case SetExp setExp ->
                    StoredRecord.bareExpiration(setExp.expiration, setExp.version);
              });
    }
  }

  /** Asks for a record. */
  record Get(RecordKey recordKey) implements RecordRead {
    /** Names a single record by its namespace and key. */
    public Get(Namespace namespace, Bytes key) {
      this(new RecordKey.Single(namespace, key));
    }
  }

  /** Asks when a record expires. */
  record GetExp(RecordKey recordKey) implements RecordRead {
    /** Names a single record by its namespace and key. */
    public GetExp(Namespace namespace, Bytes key) {
      this(new RecordKey.Single(namespace, key));
    }
  }

  /** Stores a record. */
  record Set(RecordKey recordKey, Bytes value, Expiration expiration, RecordVersion version)
      implements Write {
    /** Names a single record by its namespace and key. */
    public Set(
        Namespace namespace, Bytes key, Bytes value, Expiration expiration, RecordVersion version) {
      this(new RecordKey.Single(namespace, key), value, expiration, version);
    }
  }

  /** Deletes a record. */
  record Del(RecordKey recordKey, RecordVersion version) implements Write {
    /** Names a single record by its namespace and key. */
    public Del(Namespace namespace, Bytes key, RecordVersion version) {
      this(new RecordKey.Single(namespace, key), version);
    }
  }

  /** Changes when a record expires. */
  record SetExp(RecordKey recordKey, Expiration expiration, RecordVersion version)
      implements Write {
    /** Names a single record by its namespace and key. */
    public SetExp(Namespace namespace, Bytes key, Expiration expiration, RecordVersion version) {
      this(new RecordKey.Single(namespace, key), expiration, version);
    }
  }

  /** Asks how many live fields a map has. */
  record HCard(MapKey mapKey) implements MapRead {
    /** Names a map by its namespace and key. */
    public HCard(Namespace namespace, Bytes key) {
      this(new MapKey(namespace, key));
    }
  }

  /**
   * Asks for a page of a map.
   *
   * @param count how many live entries at most, unsigned 32 bits; 0 is served as 1
   * @param cursor field after which the page begins (it need not exist), or none for the start
   */
  record HScan(MapKey mapKey, int count, Optional<Bytes> cursor) implements MapRead {
    /** Names a map by its namespace and key. */
    public HScan(Namespace namespace, Bytes key, int count, Optional<Bytes> cursor) {
      this(new MapKey(namespace, key), count, cursor);
    }
  }

  /** An operation that only coordinators and databases of wcn-java support. */
  sealed interface Extension extends Operation {}

  /**
   * A compare-and-set: a {@link Conditional}, or an {@link Update}, which adds hints for
   * contention.
   */
  sealed interface CompareAndSet extends Extension, OfRecord {
    Write write();

    Condition condition();

    long id();

    /**
     * Returns when its client began to try, and whether it claims the next turn if it conflicts.
     */
    default Turn turn() {
      return new Turn(write().version(), 0);
    }

    /** Returns the TTL that the write's expiration stands for, if any. */
    default CountedTtls ttls() {
      return CountedTtls.NONE;
    }

    @Override
    default RecordKey recordKey() {
      return write().recordKey();
    }
  }

  /**
   * A compare-and-set: stores or deletes a record if a condition holds.
   *
   * @param write a {@link Set} or {@link Del}. Its version is only the time of the request; the
   *     coordinator chooses the version of the stored record
   * @param id a random request ID that is the same in every retry, so that the write is applied at
   *     most once
   * @see "docs/use/compare-and-set.md"
   */
  record Conditional(Write write, Condition condition, long id) implements CompareAndSet {
    public Conditional {
      if (write instanceof SetExp || write.version().isNone()) {
        throw new IllegalArgumentException("a conditional write is a set or del with a version");
      }
    }
  }

  /**
   * Asks for a page of the keys of a namespace, in the order of their shards.
   *
   * @param count about how many keys; a page has whole shards
   */
  record ListKeys(Namespace namespace, Bytes prefix, ShardId from, int count) implements Extension {
    /** Returns the prefix; a listing concerns all shards. */
    @Override
    public Bytes key() {
      return prefix;
    }
  }

  /**
   * One attempt of a read-modify-write. It has the guarantees of a {@link Conditional}.
   *
   * @param acknowledgedId the ID of an earlier request that has replaced a version of this record,
   *     and that the client will not send again, so that replicas can drop its outcome from their
   *     log; 0 for none
   */
  record Update(
      Write write, Condition condition, long id, Turn turn, long acknowledgedId, CountedTtls ttls)
      implements CompareAndSet {
    public Update {
      var unused = new Conditional(write, condition, id); // Validates the arguments.
    }

    public Update(Write write, Condition condition, long id, Turn turn, long acknowledgedId) {
      this(write, condition, id, turn, acknowledgedId, CountedTtls.NONE);
    }
  }

  /**
   * Plain operations of one namespace in one call. They are not atomic. A node may answer only the
   * first few, and the client then sends the others one by one. Older nodes answer only the first.
   *
   * @param firstCount how many parts run first, in any order; the others run after those have
   *     succeeded
   * @param stopsIfFound whether the other parts are skipped if the very first one finds anything
   */
  record Batch(List<Operation> parts, int firstCount, boolean stopsIfFound) implements Extension {
    /** The maximum number of parts in one call. */
    public static final int MAX_PARTS = 128;

    /** The size above which a request or a response takes no further part. */
    public static final int MAX_BYTES = 256 << 10;

    public Batch {
      parts = List.copyOf(parts);
      if (firstCount < 1 || firstCount > parts.size()) {
        throw new IllegalArgumentException(
            "a batch of %d operations cannot begin with %d".formatted(parts.size(), firstCount));
      }
      for (Operation part : parts) {
        if (part instanceof Extension || !part.namespace().equals(parts.getFirst().namespace())) {
          throw new IllegalArgumentException("a batch has only plain operations of one namespace");
        }
      }
    }

    /** Returns the parts that may run once the first ones have these answers; none at the end. */
    public List<Operation> next(List<Answer> answers) {
      if (answers.size() < firstCount) {
        return parts.subList(answers.size(), firstCount);
      }
      boolean isFound =
          switch (answers.getFirst()) {
            case Answer.Found(var record) -> record.isPresent();
            case Answer.Cardinality(long count) -> count != 0;
            case Answer other -> ListedKey.lives(other);
          };
      return stopsIfFound && isFound ? List.of() : parts.subList(answers.size(), parts.size());
    }

    @Override
    public Namespace namespace() {
      return parts.getFirst().namespace();
    }

    @Override
    public Bytes key() {
      return parts.getFirst().key();
    }
  }

  /**
   * An atomic step on the single record and the map with one key. It needs a network in native
   * mode.
   *
   * @see "docs/internals/atomic-keys.md"
   */
  sealed interface OfKey extends Extension {
    KeySelection selection();

    @Override
    default Namespace namespace() {
      return selection().key().namespace();
    }

    @Override
    default Bytes key() {
      return selection().key().key();
    }
  }

  /** Asks for a {@link KeySnapshot}. */
  record ReadKey(KeySelection selection) implements OfKey {}

  /**
   * A {@link ReadKey} that only the replicas in these slots may answer, because its client hears of
   * their later changes.
   */
  record ReadWatched(KeySelection selection, List<Integer> replicas) implements OfKey {
    public ReadWatched {
      replicas = List.copyOf(replicas);
    }
  }

  /** Asks for a {@link WatchReply}. It needs a network in native mode. */
  record Poll(Namespace namespace, WatchPoll poll) implements Extension {
    /** Returns an empty key; a poll concerns all shards of its replica. */
    @Override
    public Bytes key() {
      return Bytes.empty();
    }
  }

  /**
   * Applies a change atomically if a condition holds. A conflict is logged too, and so prevents an
   * earlier request with the same ID from being applied later.
   *
   * @param refusalOfGrowth the refusal to return if the change needs more space. Only the
   *     coordinator's admission check sets this, and it is not sent
   */
  record UpdateKey(
      KeyCondition condition,
      KeyChange change,
      UpdateId id,
      Turn turn,
      Optional<Refusal> refusalOfGrowth)
      implements OfKey {
    public UpdateKey {
      if (change.named().size() != 1 + condition.selection().fields().size()) {
        throw new IllegalArgumentException("a change needs an entry for each named record");
      }
    }

    public UpdateKey(KeyCondition condition, KeyChange change, UpdateId id, Turn turn) {
      this(condition, change, id, turn, Optional.empty());
    }

    /** Returns the request that completes the update {@code id}, or cancels it permanently. */
    public static UpdateKey settling(MapKey key, UpdateId id) {
      return claiming(key, id, new Turn(id.time(), 0));
    }

    /** Returns a request that never applies, and so only claims a turn. */
    public static UpdateKey claiming(MapKey key, UpdateId id, Turn turn) {
      KeySelection selection = KeySelection.of(key);
      return new UpdateKey(
          new KeyCondition(selection, 0, false, id.time().micros() / 1_000),
          KeyChange.none(selection),
          id,
          turn);
    }

    @Override
    public KeySelection selection() {
      return condition.selection();
    }

    public UpdateKey with(KeyCondition other, KeyChange otherChange) {
      return new UpdateKey(other, otherChange, id, turn, refusalOfGrowth);
    }
  }
}
