package network.wcn.domain.transfer;

import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.ShardSet;

/**
 * The progress of a keyspace change as the operator's database stores it, so that another node can
 * continue.
 *
 * @param driver the node that wrote this
 * @param savedAt when it did, nanoseconds since the Unix epoch
 * @param stage the migration that the rest is about
 * @param isClean whether the shards that the operator does not hold yet, or no longer, are
 *     forgotten
 * @param since when they were, or when the stage was first seen; nanoseconds since the Unix epoch
 * @param copied new shards of which everything is on disk
 */
public record TransferRecord(
    PeerId driver, long savedAt, Stage stage, boolean isClean, long since, ShardSet copied) {

  /**
   * The state of the network's latest migration.
   *
   * @param migration the latest one, unsigned 64 bits
   * @param isRunning whether it runs, or is over
   */
  public record Stage(long migration, boolean isRunning) {
    boolean isAfter(Stage other) {
      int order = Long.compareUnsigned(migration, other.migration);
      return order > 0 || (order == 0 && !isRunning && other.isRunning);
    }
  }

  TransferRecord savedBy(PeerId node, long now) {
    return new TransferRecord(node, now, stage, isClean, Math.min(since, now), copied);
  }

  TransferRecord cleaned(long now) {
    return new TransferRecord(driver, savedAt, stage, true, now, copied);
  }

  TransferRecord with(ShardSet newCopied) {
    return new TransferRecord(driver, savedAt, stage, isClean, since, newCopied);
  }
}
