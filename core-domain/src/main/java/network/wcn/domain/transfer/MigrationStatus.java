package network.wcn.domain.transfer;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;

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
 * @param writes whether the node passes writes on to its database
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
    Writes writes,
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

  /** What a node does with writes; it moves only downwards in this list. */
  public enum Writes {
    /** The database has not said yet whether it is complete. */
    UNDECIDED,
    /** The network may be new, and a write could not outlast a machine yet. */
    HELD_BACK,
    TAKEN;

    /**
     * Returns whether {@code request} has to wait until writes are taken. A repair does not: it
     * shows that another replica holds a record, and a read of that record depends on it.
     */
    public static boolean mustWait(StorageRequest request) {
      return request.operation() instanceof Operation.Write
          && !(request.trailer().orElse(null) instanceof RequestTrailer.Repair);
    }
  }

  /** Returns whether the node passes writes on to its database. */
  public boolean takesWrites() {
    return writes == Writes.TAKEN;
  }

  public MigrationStatus {
    sources = new TreeMap<>(sources);
    awaited = new TreeSet<>(awaited);
  }
}
