package network.wcn.adapter.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Detects acknowledged writes that are missing from the files of a closed database. RocksDB would
 * open the database without them, and report nothing.
 *
 * <p>Every write is in a table file, or in a write-ahead log that the {@link Manifest} needs.
 * RocksDB checks that the table files exist. This class checks that the logs form an unbroken
 * chain:
 *
 * <ul>
 *   <li>The chain begins where the table files end. An older or truncated MANIFEST also breaks this
 *       rule.
 *   <li>No empty log precedes a non-empty one, because RocksDB switches logs only after a write.
 *   <li>The sequence numbers of the batches have no gap.
 *   <li>The chain reaches the position of the last acknowledged write.
 * </ul>
 *
 * <p>A crash breaks none of these rules: it can only cut off a write that was not acknowledged.
 */
final class LogChain {
  /** A batch begins with its first sequence number (8 bytes) and its count of entries (4 bytes). */
  private static final int BATCH_HEADER_BYTES = 12;

  private final Path data;
  private final Manifest manifest;
  private final RocksSettings.WalRecovery recovery;
  private long nextSequence;
  private LogPosition end;
  private Optional<Path> emptyLog = Optional.empty();
  private Optional<String> loss = Optional.empty();

  private LogChain(Path data, Manifest manifest, RocksSettings.WalRecovery recovery) {
    this.data = data;
    this.manifest = manifest;
    this.recovery = recovery;
    nextSequence = manifest.namesOldestLog() ? Long.MAX_VALUE : manifest.sequenceAtOpening() + 1;
    end = new LogPosition(manifest.oldestLog(), 0);
  }

  /**
   * Returns the first evidence that writes up to {@code committed} are missing, if there is any.
   */
  static Optional<String> findLoss(
      Path data, LogPosition committed, RocksSettings.WalRecovery recovery) throws IOException {
    return new LogChain(data, Manifest.in(data), recovery).findLoss(committed);
  }

  private Optional<String> findLoss(LogPosition committed) throws IOException {
    long oldest = manifest.oldestLog();
    List<Long> logs = LogPosition.logsIn(data).stream().filter(log -> log >= oldest).toList();
    if (manifest.namesOldestLog() && !logs.contains(oldest)) {
      recordLoss(LogPosition.fileOf(data, oldest) + " is missing" + orOlderManifest());
    }
    if (manifest.endsWithinOpening()) {
      recordLoss(manifest.file() + " is truncated");
    }
    for (long log : logs) {
      read(log);
    }
    if (end.packed() < committed.packed()) {
      Path last = LogPosition.fileOf(data, committed.log());
      recordLoss(
          logs.contains(committed.log())
              ? last + " ends before byte " + committed.offset()
              : last + " is missing" + orOlderManifest());
    }
    return loss;
  }

  private void read(long log) throws IOException {
    Path file = LogPosition.fileOf(data, log);
    OptionalLong damage =
        LogCheck.read(file, (batch, offset) -> add(batch, new LogPosition(log, offset)));
    if (recovery == RocksSettings.WalRecovery.REFUSE) {
      LogFiles.throwIfDamaged(file, damage);
    }
    damage.ifPresent(at -> recordLoss(file + " is damaged at byte " + at));
    if (end.log() != log || end.offset() == 0) {
      emptyLog = Optional.of(file);
    }
  }

  private void add(ByteBuffer batch, LogPosition batchEnd) {
    if (batch.remaining() < BATCH_HEADER_BYTES) {
      return; // Too short for a batch, so RocksDB itself refuses this record.
    }
    long sequence = batch.getLong();
    emptyLog.ifPresent(log -> recordLoss(log + " holds no write, but a later log does"));
    if (sequence > nextSequence) {
      Path log = LogPosition.fileOf(data, batchEnd.log());
      recordLoss("the log before " + log + " is missing or truncated" + orOlderManifest());
    }
    nextSequence = sequence + Integer.toUnsignedLong(batch.getInt());
    end = batchEnd;
  }

  private String orOlderManifest() {
    return ", or " + manifest.file() + " is truncated or an older copy";
  }

  private void recordLoss(String evidence) {
    loss = loss.or(() -> Optional.of(evidence));
  }
}
