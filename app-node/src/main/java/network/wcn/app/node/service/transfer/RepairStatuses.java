package network.wcn.app.node.service.transfer;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.wcn.app.node.service.repair.RepairCalls;
import network.wcn.app.node.service.transfer.ShardReader.MissedException;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.transfer.TransferSchedule;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * Fetches the repair status of the sources of a copy or backup, which shows how complete their
 * knowledge of deletes is. Replies are cached for a minute. Thread-safe.
 */
final class RepairStatuses {
  private static final Duration MAX_AGE = Duration.ofMinutes(1);

  private final Ticker ticker;
  private final Map<LinkTarget, CachedReply> cache = new ConcurrentHashMap<>();

  private record CachedReply(RepairReply reply, Deadline validUntil) {}

  RepairStatuses(Ticker ticker) {
    this.ticker = ticker;
  }

  /**
   * Returns the status of the database behind {@code link}. May block.
   *
   * @throws MissedException if it does not answer; copying from it anyway could undo deletes
   */
  RepairReply ask(RpcLink link, NetworkReleases releases) throws MissedException {
    CachedReply recent = cache.get(link.target());
    if (recent != null && !recent.validUntil().hasPassed(ticker)) {
      return recent.reply();
    }
    RepairReply reply =
        RepairCalls.ask(link, new RepairRequest.GetStatus(), ticker).under(releases);
    if (reply instanceof RepairReply.Failed(String reason)) {
      throw new MissedException(reason, TransferSchedule.FailureKind.FAILED);
    }
    cache.put(link.target(), new CachedReply(reply, Deadline.after(ticker, MAX_AGE)));
    return reply;
  }

  /**
   * Returns the status's {@code vouchedSeconds} for a shard, or 0 for a server that does not
   * support full repair.
   */
  static long vouchedSeconds(RepairReply reply, ClusterView view, ShardId shard) {
    return reply instanceof RepairReply.Status status ? status.vouchedSeconds(view, shard) : 0;
  }
}
