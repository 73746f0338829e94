package network.wcn.domain.repair;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.ServerReleases;
import network.wcn.domain.replica.Loss;
import network.wcn.domain.replica.Provenance;

/**
 * The reply to a {@link RepairRequest}. A request that asks for no data is answered with the {@link
 * Status}.
 */
public sealed interface RepairReply {

  /**
   * Returns what this reply means in a network with these releases. A network in native mode has no
   * server without full repair, so there a call that ends without a reply has merely failed, as it
   * does under overload.
   */
  default RepairReply under(NetworkReleases releases) {
    return this instanceof Unsupported && releases.isNative()
        ? new Failed("it ends calls without a reply")
        : this;
  }

  /**
   * The state of a database's repairs.
   *
   * @param generation see {@link DatabaseGc}
   * @param gcHorizonSeconds see {@link GcState}
   * @param isCallerLeader whether the node that checked in holds the lease, and so runs the repairs
   * @param releases the database's releases, which it adds before it replies
   * @param missed the shards in which nodes have reported missed writes that are not fetched yet
   * @param loss why the database is incomplete, if it is. It adds this before it replies
   * @param provenance the past of its records, which it adds too
   */
  record Status(
      long generation,
      long gcHorizonSeconds,
      RepairHistory history,
      RepairProgress progress,
      DatabaseGc.Health health,
      boolean isCallerLeader,
      Optional<ServerReleases> releases,
      MissedShards missed,
      Optional<Loss> loss,
      Provenance provenance)
      implements RepairReply {
    public Status(
        long generation,
        long horizonSeconds,
        RepairHistory history,
        RepairProgress progress,
        DatabaseGc.Health health,
        boolean isCallerLeader) {
      this(
          generation,
          horizonSeconds,
          history,
          progress,
          health,
          isCallerLeader,
          Optional.empty(),
          MissedShards.NONE,
          Optional.empty(),
          Provenance.NONE);
    }

    public Status withReleases(ServerReleases own) {
      return new Status(
          generation,
          gcHorizonSeconds,
          history,
          progress,
          health,
          isCallerLeader,
          Optional.of(own),
          missed,
          loss,
          provenance);
    }

    /** Returns this status with where the records have come from, and what they may lack. */
    public Status withOrigin(Optional<Loss> own, Provenance ofRecords) {
      return new Status(
          generation,
          gcHorizonSeconds,
          history,
          progress,
          health,
          isCallerLeader,
          releases,
          missed,
          own,
          ofRecords);
    }

    /**
     * Returns whether the database has fetched its missed writes from the peers that can be
     * compared. {@link CatchUp} tells whether those peers are enough. Always false for a database
     * that refuses writes, because it may miss more at any moment.
     */
    public boolean isCaughtUp() {
      return isCaughtUpInOtherShards() && missed.shards().isEmpty();
    }

    /** Returns the same as {@link #isCaughtUp}, for the shards that are not in {@link #missed}. */
    boolean isCaughtUpInOtherShards() {
      return health == DatabaseGc.Health.OK && history.caughtUpGeneration() == generation;
    }

    /**
     * Returns whether the database has been compared with every peer since it last may have missed
     * a write. In compatible mode it then holds no outvoted copy, so the network may leave that
     * mode.
     */
    public boolean isSettled() {
      return isCaughtUp() && history.peers().keySet().stream().allMatch(this::hasFetchedFrom);
    }

    /** Returns whether the database has fetched all records of a peer in this generation. */
    boolean hasFetchedFrom(int slot) {
      return history.peer(slot).isDoneIn(generation) && !history.peer(slot).isReference();
    }

    /**
     * Returns the slots of the peers from which the database has not fetched in this generation.
     */
    public List<Integer> pendingPeers() {
      return history.peers().keySet().stream()
          .filter(slot -> !history.peer(slot).isDoneIn(generation))
          .toList();
    }
  }

  /**
   * A summary of a page of records, which are divided into buckets by the hash of their key.
   *
   * @param sums for each bucket that has records, the sum of their hashes
   * @param heldBytes the size of the tombstones that are more than a day old
   * @param cutAt the last key of the page; empty if the page covers the whole range
   * @param ofLongKeys the hash of each record with a {@linkplain RepairScan long key}, by the key's
   *     digest
   */
  record Hashes(
      Map<Integer, Long> sums,
      long records,
      long heldBytes,
      Optional<RecordKey> cutAt,
      Map<Bytes, Long> ofLongKeys)
      implements RepairReply {
    public Hashes(
        Map<Integer, Long> sums, long records, long heldBytes, Optional<RecordKey> cutAt) {
      this(sums, records, heldBytes, cutAt, Map.of());
    }
  }

  /**
   * Records, in the order of their range.
   *
   * @param isCut whether the reply was truncated, so that more records follow
   */
  record Rows(List<Row> rows, boolean isCut) implements RepairReply {
    Optional<RecordKey> cutAt() {
      return isCut && !rows.isEmpty() ? Optional.of(rows.getLast().key()) : Optional.empty();
    }
  }

  /**
   * The shards in which the caller's replica has missed writes, as far as one node knows.
   *
   * @param reachesCaller whether that node can send writes to the caller's operator
   * @param primaryVersion the version of the keyspace by which that node reads
   */
  record Missed(MissedShards missed, boolean reachesCaller, long primaryVersion)
      implements RepairReply {}

  /** A record and its key. */
  record Row(RecordKey key, StoredRecord record) {}

  /** The request cannot be served at the moment. */
  record Failed(String reason) implements RepairReply {}

  /** The server does not support full repair. */
  record Unsupported() implements RepairReply {}
}
