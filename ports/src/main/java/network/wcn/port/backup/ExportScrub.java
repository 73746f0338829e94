package network.wcn.port.backup;

import java.util.Optional;
import java.util.function.IntConsumer;
import network.wcn.domain.record.RecordKey;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.RecordStore;

/**
 * Scrubs any engine by exporting its records. Each export is short, because it holds a snapshot.
 */
final class ExportScrub {
  private static final int STEP_BYTES = 1 << 20;

  /** Roughly what an engine stores with each key and value. */
  private static final int ROW_OVERHEAD_BYTES = 64;

  private ExportScrub() {}

  static void run(RecordStore store, IntConsumer throttle) {
    Optional<RecordKey> from = Optional.empty();
    do {
      int bytes = 0;
      try (ExportCursor cursor = store.export(PositionRange.ALL, from)) {
        Optional<ExportedRecord> next = cursor.next();
        while (next.isPresent() && bytes < STEP_BYTES) {
          bytes +=
              ROW_OVERHEAD_BYTES
                  + next.get().key().sizeBytes()
                  + next.get().record().payload().size();
          next = cursor.next();
        }
        from = next.map(ExportedRecord::key);
      }
      throttle.accept(bytes);
    } while (from.isPresent());
  }
}
