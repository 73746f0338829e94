package network.wcn.app.db.service.request;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.inject.Inject;
import javax.inject.Singleton;
import network.wcn.app.db.service.commit.StoreRefusals;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.FutureVersions;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.WallClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies {@link FutureVersions} to committed writes. Not thread-safe: the committer answers one
 * write at a time.
 *
 * <p>To notice that the clock was set back across a restart, it keeps the latest time of any write
 * in a file, as decimal Unix seconds. The file is not synced. If it is lost, versions that are more
 * than three minutes ahead are still detected.
 */
@Singleton
public final class FutureVersionCheck {
  private static final String FILE = "CLOCK.written";
  private static final Logger log = LoggerFactory.getLogger(FutureVersionCheck.class);

  private final RecordReader records;
  private final Path file;
  private final WallClock clock;
  private final Metrics.Counter blocked;
  private long latestUnixSeconds;

  @Inject
  public FutureVersionCheck(
      RecordReader records, Path directory, WallClock clock, Metrics metrics) {
    this.records = records;
    this.file = directory.resolve(FILE);
    this.clock = clock;
    this.blocked = metrics.counter("wcn_db_future_version_conflicts");
    this.latestUnixSeconds = load(file);
  }

  /**
   * Returns {@code response}, or a refusal if a stored version from the future hides the committed
   * write.
   */
  public StorageResponse responseTo(ReplicaRequest request, StorageResponse response) {
    long now = clock.unixSeconds();
    if (now > latestUnixSeconds) {
      latestUnixSeconds = now;
      save();
    }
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

  private static long load(Path file) {
    try {
      return Long.parseLong(Files.readString(file).strip());
    } catch (IOException | NumberFormatException _) {
      return 0; // The next write replaces a missing or damaged file.
    }
  }

  /** Overwrites the file in place, so that a killed process cannot leave it empty. */
  private void save() {
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      out.writeBytes(latestUnixSeconds + "\n");
      out.setLength(out.getFilePointer());
    } catch (IOException e) {
      log.atDebug().addKeyValue("file", file).setCause(e).log("A file cannot be written yet");
    }
  }
}
