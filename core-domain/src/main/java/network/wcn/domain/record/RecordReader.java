package network.wcn.domain.record;

import java.util.Optional;
import network.wcn.domain.Bytes;

/** Reads stored records from a storage engine, so that a database can answer reads. */
public interface RecordReader {
  /** Returns the record under {@code key}, even if it is a tombstone or has expired. */
  Optional<StoredRecord> read(RecordKey key);

  /** Returns the header of the record under {@code key} without reading its payload. */
  Optional<RecordHeader> readHeader(RecordKey key);

  /**
   * Passes the fields of {@code map} to {@code visitor}, including deleted and expired ones, in
   * {@link FieldOrder} and from one consistent state.
   *
   * @param after field after which to begin, which need not exist; empty for the first one
   */
  void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor);

  /**
   * Returns a version that no stored record in the shard of {@code key} exceeds, if the engine
   * knows one without reading anything.
   */
  default Optional<RecordVersion> versionBound(RecordKey key) {
    return Optional.empty();
  }
}
