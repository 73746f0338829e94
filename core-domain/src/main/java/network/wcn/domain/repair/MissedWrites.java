package network.wcn.domain.repair;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;

/**
 * What a node knows about the writes that replicas have missed, and has not told them yet.
 *
 * <p>A replica cannot know what never reached it, so this knowledge travels to it:
 *
 * <ol>
 *   <li>A {@link WriteWatch} at the coordinator enters the write's shard here.
 *   <li>The replica's nodes ask every node once a second ({@link PeerReports}). Asking also works
 *       behind a firewall that lets no call in.
 *   <li>They pass the shards to their database ({@link DatabaseGc#checkIn}), and only then
 *       acknowledge them.
 *   <li>The database lists them until its leader has fetched them ({@link ShardCatchUp}).
 * </ol>
 *
 * <p>Not thread-safe.
 *
 * @see "docs/internals/consistency.md#missed-writes"
 */
public final class MissedWrites implements WriteWatch.Listener {
  private final long runId;
  private final Map<Integer, MissedShardLog> logsBySlot = new HashMap<>();
  private final Map<Integer, Long> absentCheckInsBySlot = new HashMap<>();

  /**
   * Starts empty. {@code runId} is random, so that acknowledgements meant for an earlier run of
   * this node remove nothing.
   */
  public MissedWrites(long runId) {
    this.runId = runId;
  }

  @Override
  public void onMissed(int slot, ShardId shard) {
    logOf(slot).add(shard);
  }

  /**
   * Notes which peers this node reaches; call this with each check-in. A peer that stays out of
   * reach while a majority does not may miss writes in every shard, also from coordinators that
   * will never tell it, such as direct clients.
   */
  public void noteAbsences(Neighbours neighbours, IntPredicate reaches) {
    for (int slot : neighbours.slots()) {
      if (reaches.test(slot) || !neighbours.haveAnyQuorum(reaches)) {
        absentCheckInsBySlot.remove(slot);
      } else if (absentCheckInsBySlot.merge(slot, 1L, Long::sum) == DatabaseGc.LEASE_SECONDS) {
        logOf(slot).addAll(neighbours.sharedWith(slot));
      }
    }
  }

  /** Answers a request that {@link RepairRights} has allowed. */
  public RepairReply.Missed report(
      RepairRequest.GetMissed request, boolean reachesCaller, ClusterView view) {
    return report(request, reachesCaller, RepairHistory.primaryVersion(view));
  }

  RepairReply.Missed report(
      RepairRequest.GetMissed request, boolean reachesCaller, long primaryVersion) {
    MissedShardLog log = logOf(request.slot());
    log.acknowledge(request.acknowledgedMark());
    return new RepairReply.Missed(log.read(), reachesCaller, primaryVersion);
  }

  /** Returns the shards that the replica in {@code slot} has yet to acknowledge. */
  public ShardSet untold(int slot) {
    return logOf(slot).read().shards();
  }

  MissedShardLog logOf(int slot) {
    return logsBySlot.computeIfAbsent(slot, unused -> new MissedShardLog(runId));
  }
}
