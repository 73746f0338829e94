package network.wcn.port.backup;

import network.wcn.domain.record.RecordKey;
import network.wcn.port.storage.ExportedRecord;

/**
 * Receives what {@link StoreEngine#salvage} finds. Records come in any order, and a key may come
 * several times. An exception from any method aborts the salvage.
 */
public interface SalvageSink {
  /** Receives an intact record. */
  void intact(ExportedRecord record);

  /** Receives an intact record that an unreadable one may have overwritten or deleted. */
  void possiblyOutdated(ExportedRecord record);

  /** Receives the key of a record whose value is unreadable. */
  void lost(RecordKey key);

  /** Receives a description of other damage, which names the file and what may be lost. */
  void damaged(String description);
}
