package network.wcn.domain.transfer;

import java.util.Set;
import network.wcn.domain.InvariantException;

/**
 * What a {@link MigrationDriver} does, and what it may do next.
 *
 * <p>A migration usually goes through LOADING, CLAIMING, LOADING, CLEANING, WAITING, COPYING,
 * REPORTING and IDLE. The table guards two rules. A node that does not have the work begins to copy
 * or report only after it has read in the database that the work is its own. And a node that copies
 * or reports gives the work up only by reading that it is another's.
 */
enum MigrationState {
  /** Decides nothing, because the node's clock is wrong. */
  SUSPENDED,
  /** Reads the operator's record from its database. */
  LOADING,
  /** Leaves the work to another node of the operator, and watches its lease. */
  STANDING_BY,
  /** Writes its name into the record, so that the operator's other nodes stand by. */
  CLAIMING,
  /**
   * Removes old data of shards that are new to the operator, which could bring deleted records
   * back; an hour after a migration, the shards that it gave up.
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
      // The record that was read decides.
      case SUSPENDED, LOADING -> Set.of(values());
      // A lease expires or is valid again, or the other node has finished a refill.
      case STANDING_BY, CLAIMING -> Set.of(STANDING_BY, CLAIMING, CLEANING, IDLE);
      // Any node of the operator may be here. If a refill begins, one has to take the work.
      case CLEANING, IDLE ->
          Set.of(STANDING_BY, CLAIMING, CLEANING, WAITING, COPYING, REPORTING, IDLE);
      // A refill may last until the shards that were given up are due for removal.
      case WAITING, COPYING -> Set.of(WAITING, COPYING, REPORTING, CLEANING, IDLE);
      // It goes back if the clock is set back, or lost shards are still to be copied.
      case REPORTING -> Set.of(WAITING, COPYING, IDLE);
    };
  }
}
