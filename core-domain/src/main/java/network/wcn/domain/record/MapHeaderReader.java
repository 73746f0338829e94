package network.wcn.domain.record;

import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;

/**
 * Shows the fields of one map as they are after the range writes of its header. Use it only for
 * that map and the single record with the same key.
 */
public record MapHeaderReader(RecordReader records, MapHeader header) implements RecordReader {
  /** Returns {@code records} as readers of {@code map} must see them. */
  public static RecordReader of(RecordReader records, MapKey map) {
    return of(records, MapHeader.of(records.read(MapHeader.keyOf(map))));
  }

  /** Returns the same, given the header that has been read from {@code records}. */
  public static RecordReader of(RecordReader records, MapHeader header) {
    return header.rangeVersion().isNone() ? records : new MapHeaderReader(records, header);
  }

  /** Returns the record at {@code key} as readers see it, given the stored records. */
  public static Optional<StoredRecord> read(
      RecordKey key, Function<RecordKey, Optional<StoredRecord>> stored) {
    return key instanceof RecordKey.Field field
        ? MapHeader.of(stored.apply(MapHeader.keyOf(field.map()))).appliedTo(stored.apply(key))
        : stored.apply(key);
  }

  @Override
  public Optional<StoredRecord> read(RecordKey key) {
    return key instanceof RecordKey.Field ? header.appliedTo(records.read(key)) : records.read(key);
  }

  @Override
  public Optional<RecordHeader> readHeader(RecordKey key) {
    Optional<RecordHeader> own = records.readHeader(key);
    return key instanceof RecordKey.Field
        ? header.appliedTo(own.map(MapHeaderReader::withoutPayload)).map(StoredRecord::header)
        : own;
  }

  @Override
  public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
    records.visitMap(
        map,
        after,
        (field, own, size, payload) -> {
          RecordHeader shown = header.appliedTo(withoutPayload(own)).header();
          return shown.kind() == PayloadKind.VALUE
              ? visitor.visit(field, shown, size, payload)
              : visitor.visit(field, shown, 0, Bytes::empty);
        });
  }

  private static StoredRecord withoutPayload(RecordHeader header) {
    return new StoredRecord(header, Bytes.empty());
  }
}
