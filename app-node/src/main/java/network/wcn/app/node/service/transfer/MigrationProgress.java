package network.wcn.app.node.service.transfer;

import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.transfer.MigrationStatus;

/**
 * Tells the status page and {@code wcn node refill} how far our operator is in copying shards.
 *
 * @param records copied so far, or by the last copy if none is under way
 * @param bytes of their keys and values
 * @param copying how long the copy has taken
 * @param databaseProblem why our own database fails, if it does
 */
public record MigrationProgress(
    MigrationStatus status,
    long records,
    long bytes,
    Duration copying,
    Optional<String> databaseProblem) {
  /** Of a node that has just started, and does not know yet what its database lacks. */
  public static final MigrationProgress NONE =
      new MigrationProgress(
          new MigrationStatus(
              MigrationStatus.Phase.IDLE,
              ShardId.COUNT,
              0,
              0,
              0,
              new TreeMap<>(),
              new TreeSet<>(),
              Optional.empty(),
              Optional.empty()),
          0,
          0,
          Duration.ZERO,
          Optional.empty());

  /** Returns the progress of an operator that copies nothing now. */
  MigrationProgress with(MigrationStatus now) {
    return new MigrationProgress(now, records, bytes, copying, Optional.empty());
  }

  /** Returns why our own database or the contract fails, if one does. */
  public Optional<String> problem() {
    return status.problem().or(() -> databaseProblem);
  }

  public long bytesPerSecond() {
    return copying.isZero() ? 0 : Math.round(bytes / (copying.toNanos() / 1e9));
  }

  /** Returns how long the rest takes at the pace so far, once there is one. */
  public Optional<Duration> left() {
    int left = status.shards() - status.copied();
    return status.copiedNow() == 0
        ? Optional.empty()
        : Optional.of(copying.multipliedBy(left).dividedBy(status.copiedNow()));
  }
}
