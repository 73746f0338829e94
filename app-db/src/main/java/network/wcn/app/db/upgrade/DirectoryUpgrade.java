package network.wcn.app.db.upgrade;

import java.util.Map;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.upgrade.RangeWrites;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.RecordStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the records of an open database to the format of this release, before it serves. Each step
 * can be interrupted and repeated. The engines convert their own files when they open them.
 *
 * @see "docs/reference/compatibility.md#migrations"
 */
public final class DirectoryUpgrade {
  private static final Logger log = LoggerFactory.getLogger(DirectoryUpgrade.class);

  private DirectoryUpgrade() {}

  /** Closes {@code store} if it fails. */
  public static void run(RecordStore store) {
    try {
      int maps = RangeWrites.applyPending(store, writes -> store(store, writes));
      if (maps > 0) {
        log.atInfo().addKeyValue("maps", maps).log("Maps of release 0.7.0 were converted");
      }
    } catch (RuntimeException e) {
      store.close();
      throw e;
    }
  }

  private static void store(RecordStore store, Map<RecordKey, StoredRecord> writes) {
    var _ =
        store.apply(
            writes.entrySet().stream()
                .map(write -> new Merge(write.getKey(), write.getValue()))
                .toList());
  }
}
