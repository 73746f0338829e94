package network.wcn.app.db.service.request;

import java.util.function.LongUnaryOperator;
import javax.inject.Inject;
import javax.inject.Singleton;
import network.wcn.app.db.service.commit.StoreRefusals;
import network.wcn.app.db.store.ManifestFile;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.FutureVersions;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.WallClock;

/**
 * Applies {@link FutureVersions} to committed writes. Not thread-safe: the committer answers one
 * write at a time.
 *
 * <p>To notice that the clock was set back across a restart, it keeps the latest time of any write
 * in the manifest.
 */
@Singleton
public final class FutureVersionCheck {

  private final RecordReader records;
  private final LongUnaryOperator latestWriteSeconds;
  private final WallClock clock;
  private final Metrics.Counter blocked;

  @Inject
  FutureVersionCheck(
      RecordReader records, ManifestFile manifest, WallClock clock, Metrics metrics) {
    this(records, manifest::noteAction, clock, metrics);
  }

  /**
   * {@code latestWriteSeconds} is given the time of each write, and returns the latest such time.
   */
  public FutureVersionCheck(
      RecordReader records,
      LongUnaryOperator latestWriteSeconds,
      WallClock clock,
      Metrics metrics) {
    this.records = records;
    this.latestWriteSeconds = latestWriteSeconds;
    this.clock = clock;
    this.blocked = metrics.counter("wcn_db_future_version_conflicts");
  }

  /**
   * Returns {@code response}, or a refusal if a stored version from the future hides the committed
   * write.
   */
  public StorageResponse responseTo(ReplicaRequest request, StorageResponse response) {
    long now = clock.unixSeconds();
    long latestUnixSeconds = latestWriteSeconds.applyAsLong(now);
    try {
      if (response instanceof StorageResponse.Refused
          || !FutureVersions.blocks(request, records, now, latestUnixSeconds)) {
        return response;
      }
    } catch (RuntimeException failure) {
      return StorageResponse.of(StoreRefusals.log("A read", failure));
    }

    blocked.increment();
    return StorageResponse.of(FutureVersions.REFUSAL);
  }
}
