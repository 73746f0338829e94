package network.wcn.domain.repair;

import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.membership.ClusterView;

/**
 * A database's recent statement that it has caught up, on which a node may answer reads from that
 * database alone. It is short, so that a node that was suspended does not rely on it.
 *
 * @param keyspaceVersion together with {@code isMigrating}, the assignment of shards under which
 *     the database has caught up
 * @param askedNanos when the node asked the database, on a monotonic clock
 */
public record CaughtUpLease(long keyspaceVersion, boolean isMigrating, long askedNanos) {
  /** How long a lease is valid. A node renews it with each check-in, once a second. */
  private static final Duration LENGTH = Duration.ofSeconds(3);

  /** Returns the lease that a reply to a check-in grants, if it grants one. */
  public static Optional<CaughtUpLease> of(
      RepairReply reply, Neighbours neighbours, long askedNanos) {
    return reply instanceof RepairReply.Status status
            && CatchUp.of(reply, neighbours) == CatchUp.COMPLETE
        ? Optional.of(
            new CaughtUpLease(
                status.history().keyspaceVersion(), status.history().isMigrating(), askedNanos))
        : Optional.empty();
  }

  public boolean isValid(ClusterView view, long nowNanos) {
    return nowNanos - askedNanos < LENGTH.toNanos()
        && keyspaceVersion == view.contract().keyspaceVersion()
        && isMigrating == view.migration().isPresent();
  }
}
