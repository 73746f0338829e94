package network.wcn.domain.repair;

import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;

/**
 * The recent statement of a database and of a majority of its peers that it has caught up, on which
 * a node may answer reads from that database alone.
 *
 * @param keyspaceVersion together with {@code isMigrating}, the assignment of shards under which
 *     the database has caught up
 * @param missed the shards that the lease does not cover
 * @param agreedAt when the node asked the peers
 */
public record CaughtUpLease(
    long keyspaceVersion, boolean isMigrating, ShardSet missed, Moment agreedAt) {
  /** How long a lease is valid. A node renews it with each check-in, once a second. */
  private static final Duration LENGTH = Duration.ofSeconds(5);

  /** Returns the lease that a reply to a check-in grants, if it grants one. */
  public static Optional<CaughtUpLease> of(
      RepairReply reply, Neighbours neighbours, Optional<Moment> agreedAt) {
    return reply instanceof RepairReply.Status status
            && CatchUp.ofFullRepair(reply, neighbours) == CatchUp.COMPLETE
        ? agreedAt.map(at ->
            new CaughtUpLease(
                status.history().keyspaceVersion(),
                status.history().isMigrating(),
                status.missed().shards(),
                at))
        : Optional.empty();
  }

  public boolean covers(ShardId shard, ClusterView view, Moment now) {
    return agreedAt.isYoungerThan(LENGTH, now)
        && !missed.contains(shard)
        && keyspaceVersion == view.contract().keyspaceVersion()
        && isMigrating == view.migration().isPresent();
  }
}
