package network.wcn.domain.transfer;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.wcn.domain.identity.PeerId;

/**
 * Shows an operator how far its nodes are with copying shards, in a migration or after a data loss.
 *
 * @param phase what it does now
 * @param missing how many shards its database does not answer reads of; all as long as that is
 *     unknown
 * @param shards how many have to be copied
 * @param copied how many of them are on disk
 * @param copiedNow how many of those were copied by this driver
 * @param sources what has come from other operators, by slot
 * @param awaited slots of the operators without which the refill cannot end
 * @param otherDriver the node that drives the migration instead of this one
 * @param problem why our own database or the contract fails, if one does
 */
public record MigrationStatus(
    Phase phase,
    int missing,
    int shards,
    int copied,
    int copiedNow,
    SortedMap<Integer, TransferSchedule.Sent> sources,
    SortedSet<Integer> awaited,
    Optional<PeerId> otherDriver,
    Optional<String> problem) {
  /** What an operator does. */
  public enum Phase {
    /** Nothing has to be copied. */
    IDLE,
    /** No migration runs, but the database has lost data, which is copied again. */
    REFILLING,
    /** The same, but too few operators send it: somebody has to act. */
    UNFILLED,
    /** Another node of the operator does the work. */
    STANDING_BY,
    /** Waits until every write reaches the new replicas. */
    PREPARING,
    PULLING,
    /** Has everything, and waits for the contract to say so. */
    REPORTING,
    /** Waits for other operators, or has no part in it. */
    DONE
  }

  public MigrationStatus {
    sources = new TreeMap<>(sources);
    awaited = new TreeSet<>(awaited);
  }

  /** Returns whether work is waiting for evidence that the cluster view is current. */
  public boolean isViewUnconfirmed() {
    return problem.equals(Optional.of(ViewConfirmation.PROBLEM));
  }
}
