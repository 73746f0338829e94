package network.wcn.domain.replication;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.FieldFilter;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.RequestTrailer.Detail;

/**
 * What a coordinator asks of a replica. {@link ReplicaMessages} converts it to and from the {@link
 * StorageRequest} that is sent.
 */
public sealed interface ReplicaRequest {

  /**
   * Reads a record or a map.
   *
   * @param metadata the metadata to return with the answer. The reference implementation neither
   *     asks for metadata nor sends it
   */
  record Read(Operation.Read operation, Optional<RequestTrailer.Read> metadata)
      implements ReplicaRequest {}

  /**
   * Stores a client's write.
   *
   * @param allowsLongLifetime whether a node has checked a lifetime of more than 30 days against
   *     the network's settings
   */
  record Write(Operation.Write operation, boolean allowsLongLifetime) implements ReplicaRequest {}

  /** Merges a record that another replica holds, or that a compare-and-set has chosen. */
  record Repair(RecordKey key, StoredRecord record) implements ReplicaRequest {
    /** Returns the plain write that comes closest to this repair. It has only one version. */
    public Operation.Write asWrite() {
      RecordHeader header = record.header();
      return switch (header.kind()) {
        case VALUE ->
            new Operation.Set(key, record.payload(), header.expiration(), header.version());
        case TOMBSTONE -> new Operation.Del(key, header.version());
        case NONE -> new Operation.SetExp(key, header.expiration(), header.version());
      };
    }
  }

  /** A Paxos request about one record, which the replica answers with a vote. */
  sealed interface Paxos extends ReplicaRequest {
    RecordKey key();

    RecordVersion ballot();
  }

  /** Paxos phase 1: asks for the promise to reject lower ballots, and for the last accepted log. */
  record Prepare(RecordKey key, RecordVersion ballot) implements Paxos {}

  /** Paxos phase 2: proposes a decision log, in its stored form. */
  record Accept(RecordKey key, RecordVersion ballot, Bytes log) implements Paxos {}

  /**
   * Asks a record's only replica to run a whole compare-and-set.
   *
   * @param nowUnixSeconds the coordinator's time
   */
  record Decide(Operation.CompareAndSet operation, long nowUnixSeconds) implements ReplicaRequest {}

  /**
   * Lists a page of keys.
   *
   * @param nowUnixSeconds the coordinator's time
   */
  record ListKeys(Operation.ListKeys operation, long nowUnixSeconds) implements ReplicaRequest {}

  /**
   * Reads several records of one key.
   *
   * @param detail {@code FULL} for the values, or {@code DIGEST}
   */
  record ReadKey(KeySelection selection, Detail detail, long nowUnixSeconds)
      implements ReplicaRequest {}

  /** A Paxos request about a whole key. */
  sealed interface KeyPaxos extends ReplicaRequest {
    MapKey key();

    RecordVersion ballot();
  }

  /** Asks for the promise to reject lower ballots, and for the records at the given time. */
  record PrepareKey(
      KeySelection selection, RecordVersion ballot, Detail detail, long viewUnixMillis)
      implements KeyPaxos {
    @Override
    public MapKey key() {
      return selection.key();
    }
  }

  /**
   * Proposes a key's log, in its stored form.
   *
   * @param completesQuorum whether enough others have accepted it that this replica's vote makes it
   *     chosen. If the replica grants that vote, it commits the log at once
   */
  record AcceptKey(MapKey key, RecordVersion ballot, Bytes log, boolean completesQuorum)
      implements KeyPaxos {
    public AcceptKey(MapKey key, RecordVersion ballot, Bytes log) {
      this(key, ballot, log, /* completesQuorum= */ false);
    }
  }

  /** Stores a chosen log and all of its writes in one batch. */
  record CommitKey(MapKey key, RecordVersion ballot, Bytes log) implements KeyPaxos {}

  /**
   * Asks a key's only replica to run a whole atomic update.
   *
   * @param nowUnixSeconds the coordinator's time
   */
  record DecideKey(Operation.UpdateKey operation, long nowUnixSeconds) implements ReplicaRequest {}

  /** Asks which fields a change of the whole map has to rewrite, beginning after a field. */
  record ScanFields(MapKey map, FieldFilter filter, Optional<Bytes> after)
      implements ReplicaRequest {}
}
