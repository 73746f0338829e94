package network.wcn.domain.transfer;

import java.time.Duration;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.upgrade.GivenUpReplicas;

/**
 * The progress of a migration as the operator's database stores it, so that another node can
 * resume. It also serves as the lease of the node that wrote it. Times are Unix nanoseconds.
 *
 * @param driver the node that wrote this record
 * @param savedAt when it was written
 * @param stage the migration to which the other components refer
 * @param isClean whether the stale data of shards that the operator does not hold yet, or no longer
 *     holds, has been dropped
 * @param since when that data was dropped, or else when the stage was first seen
 * @param copied the new shards that are completely on disk
 */
public record TransferRecord(
    PeerId driver, long savedAt, Stage stage, boolean isClean, long since, ShardSet copied) {

  private static final Duration MAX_REST =
      Duration.ofSeconds(GivenUpReplicas.MAX_ROUND_AGE_SECONDS);

  /**
   * The state of the network's latest migration.
   *
   * @param migration its ID, unsigned 64 bits
   * @param isRunning false once it has completed or was aborted
   */
  public record Stage(long migration, boolean isRunning) {
    static Stage of(ContractView view) {
      return new Stage(view.migration().id(), view.migration().isRunning());
    }

    boolean isAfter(Stage other) {
      int order = Long.compareUnsigned(migration, other.migration);
      return order > 0 || (order == 0 && !isRunning && other.isRunning);
    }
  }

  /**
   * Returns the progress on which a node may build at the time {@code now}. A copy that has rested
   * for days starts over, because sources of release 0.8.0 may have purged tombstones meanwhile.
   */
  TransferRecord resumedAt(long now) {
    return stage.isRunning && now - savedAt > MAX_REST.toNanos()
        ? new TransferRecord(driver, savedAt, stage, /* isClean= */ false, since, ShardSet.EMPTY)
        : this;
  }

  TransferRecord savedBy(PeerId node, long now) {
    return new TransferRecord(node, now, stage, isClean, Math.min(since, now), copied);
  }

  TransferRecord cleaned(long now) {
    return new TransferRecord(driver, savedAt, stage, /* isClean= */ true, now, copied);
  }

  TransferRecord withCopied(ShardSet newCopied) {
    return new TransferRecord(driver, savedAt, stage, isClean, since, newCopied);
  }
}
