package network.wcn.domain.repair;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.release.ServerReleases;

/**
 * A request to a database about repair. {@link RepairRights} says which of them other operators may
 * send.
 *
 * @see "docs/internals/protocol.md#full-repair"
 */
public sealed interface RepairRequest {
  /** Asks for the {@link RepairReply.Status}. */
  record GetStatus() implements RepairRequest {}

  /**
   * Makes the database remember an accepted loss, before it gets records that date from after it.
   */
  record InheritLoss(long sinceUnixMicros) implements RepairRequest {}

  /**
   * Asks for the status at the start of a session. The peer refuses if its clock differs too much
   * from the given time.
   */
  record Begin(long nowUnixSeconds) implements RepairRequest {}

  /**
   * Asks a node, not its database, for the {@link RepairReply.Missed} writes of the caller's
   * replica.
   *
   * @param slot the caller's operator
   * @param acknowledgedMark the mark of the latest reply that the caller's database has; 0 if none
   */
  record GetMissed(long nowUnixSeconds, int slot, long acknowledgedMark) implements RepairRequest {}

  /**
   * The part of a check-in that changes the database's {@link MissedShards}.
   *
   * @param reported the shards to add
   * @param fetchedMark the mark up to which the leader has fetched the shards; 0 if none
   */
  record MissedUpdate(ShardSet reported, long fetchedMark) {}

  /**
   * Asks for {@link RepairReply.Hashes}.
   *
   * @param scale the multiplier of the page size: 1, or 2 for the side whose page has to cover the
   *     other side's
   * @param nowUnixSeconds the time at which both sides decide what has expired
   * @param gcHorizonSeconds tombstones that were a day old at this time are left out
   */
  record Hash(RepairRange range, int scale, long nowUnixSeconds, long gcHorizonSeconds)
      implements RepairRequest {}

  /**
   * Asks for the {@link RepairReply.Rows} in some buckets, including all tombstones.
   *
   * @param longKey the digest of a {@linkplain RepairScan long key} to read instead of buckets
   */
  record Read(RepairRange range, List<Integer> buckets, Optional<Bytes> longKey)
      implements RepairRequest {
    public Read(RepairRange range, List<Integer> buckets) {
      this(range, buckets, Optional.empty());
    }
  }

  /** Merges records into the database. */
  record Store(List<RepairReply.Row> rows) implements RepairRequest {}

  /**
   * Takes or renews a node's lease, and reports its repair results.
   *
   * @param id identifies the node; chosen at random when it starts
   * @param isConnected whether the node reaches a quorum, and has a correct clock and a confirmed
   *     view
   * @param generation the generation to which the results belong
   * @param history empty unless the node holds the lease
   * @param releases the node's releases, which it adds before it sends this
   */
  record CheckIn(
      long id,
      boolean isConnected,
      long generation,
      Optional<RepairHistory> history,
      RepairProgress progress,
      Optional<ServerReleases> releases,
      MissedUpdate missed)
      implements RepairRequest {
    public CheckIn(
        long id,
        boolean isConnected,
        long generation,
        Optional<RepairHistory> history,
        RepairProgress progress) {
      this(
          id,
          isConnected,
          generation,
          history,
          progress,
          Optional.empty(),
          new MissedUpdate(ShardSet.EMPTY, 0));
    }

    public CheckIn withReleases(ServerReleases own) {
      return new CheckIn(id, isConnected, generation, history, progress, Optional.of(own), missed);
    }
  }

  /** Starts a repair with all peers now. */
  record RepairNow() implements RepairRequest {}
}
