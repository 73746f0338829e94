package network.wcn.domain.transfer;

import java.util.Set;
import network.wcn.domain.InvariantException;

/**
 * The states of a {@link MigrationDriver}, and the legal transitions between them.
 *
 * <p>A migration usually goes through LOADING, CLAIMING, LOADING, CLEANING, WAITING, COPYING,
 * REPORTING and IDLE.
 *
 * <p>Only one node of an operator drives a migration or rebuild, and holds a lease in the {@link
 * TransferRecord}. The transitions enforce two rules. A node starts to copy or report only after it
 * has read from the database that it holds the lease. And a node that copies or reports stands by
 * only after it has read that another node holds it.
 */
enum MigrationState {
  /** Decides nothing, because the node's clock is wrong. */
  SUSPENDED,
  /** Reads the transfer record from the operator's database. */
  LOADING,
  /** Leaves the work to another node of the operator, and watches its lease. */
  STANDING_BY,
  /**
   * Writes this node's ID into the transfer record, so that the operator's other nodes stand by.
   */
  CLAIMING,
  /**
   * Drops stale data of the shards that are new to the operator, because it could bring deleted
   * records back. An hour after a migration, drops the shards that the operator gave up.
   */
  CLEANING,
  /** Waits until every write reaches the new replicas, or all nodes know of an abort. */
  WAITING,
  /** Copies new or lost shards from other operators. */
  COPYING,
  /** Tells the contract that the operator has all of its shards. */
  REPORTING,
  IDLE;

  /**
   * Returns {@code next}. Any state may be followed by itself, by SUSPENDED, and by LOADING: when a
   * migration starts or ends, the database has lost data, or the record has changed.
   *
   * @throws InvariantException if the move is illegal
   */
  MigrationState moveTo(MigrationState next) {
    if (next != this && next != SUSPENDED && next != LOADING && !successors().contains(next)) {
      throw new InvariantException("a migration cannot go from " + this + " to " + next);
    }
    return next;
  }

  private Set<MigrationState> successors() {
    return switch (this) {
      // Any state may follow, depending on the transfer record that is read.
      case SUSPENDED, LOADING -> Set.of(values());
      // A lease expires or is renewed, or the other node has finished a rebuild.
      case STANDING_BY, CLAIMING -> Set.of(STANDING_BY, CLAIMING, CLEANING, IDLE);
      // A node may be in these states without the lease. If a rebuild begins, one of the operator's
      // nodes has to take the lease.
      case CLEANING, IDLE ->
          Set.of(STANDING_BY, CLAIMING, CLEANING, WAITING, COPYING, REPORTING, IDLE);
      // A rebuild may last until the given-up shards are due to be dropped.
      case WAITING, COPYING -> Set.of(WAITING, COPYING, REPORTING, CLEANING, IDLE);
      // Goes back if the clock is set back, or if lost shards still have to be copied.
      case REPORTING -> Set.of(WAITING, COPYING, IDLE);
    };
  }
}
