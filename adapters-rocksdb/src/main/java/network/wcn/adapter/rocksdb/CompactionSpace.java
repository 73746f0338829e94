package network.wcn.adapter.rocksdb;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.File;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Measures and limits the temporary space of compactions, which write their output before they
 * delete their input. Thread-safe.
 *
 * <p>A compaction of level 0 rewrites all of that level and the whole next one. Every other
 * compaction, including each step of a full compaction, rewrites at most about {@link
 * #MAX_STEP_BYTES}.
 */
final class CompactionSpace {
  static final long MAX_STEP_BYTES = 512L << 20;

  /** One flush and one compaction. */
  private static final int MIN_JOBS = 2;

  private final RocksDB database;
  private final RocksMetrics metrics;
  private final File directory;
  private final int maxJobs;

  @GuardedBy("this")
  private int jobs;

  @GuardedBy("this")
  private long measuredVersion = -1;

  @GuardedBy("this")
  private long tableBytes;

  @GuardedBy("this")
  private long largestBytes;

  @GuardedBy("this")
  private Set<String> liveNames = Set.of();

  CompactionSpace(OpenDatabase open, RocksMetrics metrics) {
    this.database = open.rocks();
    this.metrics = metrics;
    this.directory = open.directory().data().toFile();
    this.maxJobs = open.options().database().maxBackgroundJobs();
    this.jobs = maxJobs;
  }

  /**
   * Returns the space that the largest compaction needs, minus what running compactions already
   * occupy.
   */
  synchronized long neededBytes() throws RocksDBException {
    File[] temporary;
    do {
      measure();
      Set<String> live = liveNames;
      temporary = directory.listFiles((_, name) -> name.endsWith(".sst") && !live.contains(name));
    } while (metrics.filesVersion() != measuredVersion);
    return temporary == null
        ? largestBytes
        : Math.max(0, largestBytes - Stream.of(temporary).mapToLong(File::length).sum());
  }

  boolean hasEnoughSpace() throws RocksDBException {
    return directory.getUsableSpace() > neededBytes();
  }

  /** Runs one compaction at a time while the disk has no room for more. */
  synchronized void limitConcurrency() throws RocksDBException {
    measure();
    boolean isTight = directory.getUsableSpace() < Math.min(tableBytes, maxJobs * largestBytes);
    int wanted = isTight ? MIN_JOBS : maxJobs;
    if (wanted != jobs) {
      // Record the limit first: RocksDB applies it even if saving its options file fails.
      jobs = wanted;
      database.setDBOptions(MutableDBOptions.builder().setMaxBackgroundJobs(wanted).build());
    }
  }

  /** Listing the files blocks other calls, so it is done only when they have changed. */
  @GuardedBy("this")
  private void measure() throws RocksDBException {
    long version = metrics.filesVersion();
    if (version == measuredVersion) {
      return;
    }
    List<LiveFileMetaData> files = database.getLiveFilesMetaData();
    long levelZeroBytes =
        files.stream().filter(file -> file.level() == 0).mapToLong(LiveFileMetaData::size).sum();
    tableBytes = files.stream().mapToLong(LiveFileMetaData::size).sum();
    largestBytes = Math.min(tableBytes, levelZeroBytes + MAX_STEP_BYTES);
    liveNames =
        files.stream().map(file -> new File(file.fileName()).getName()).collect(Collectors.toSet());
    measuredVersion = version;
  }
}
