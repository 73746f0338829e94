package network.wcn.domain.record;

import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;

/**
 * A view of a store in which the delete in one map's header is applied to the fields. Use it only
 * for that map and the single record with the same key.
 */
public record MapHeaderReader(RecordReader records, MapHeader header) implements RecordReader {
  /** Returns a view of {@code records} with the delete of {@code map} applied. */
  public static RecordReader of(RecordReader records, MapKey map) {
    return of(records, MapHeader.of(records.read(MapHeader.keyOf(map))));
  }

  /** Returns a view of {@code records} with the map's delete applied, given the map's header. */
  public static RecordReader of(RecordReader records, MapHeader header) {
    return header.clearedAt().isNone() ? records : new MapHeaderReader(records, header);
  }

  /** Reads the record at {@code key} from {@code stored}, and applies its map's delete. */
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
    Optional<RecordHeader> storedHeader = records.readHeader(key);
    return key instanceof RecordKey.Field
        ? header
            .appliedTo(storedHeader.map(MapHeaderReader::withoutPayload))
            .map(StoredRecord::header)
        : storedHeader;
  }

  @Override
  public void visitMap(MapKey map, Optional<Bytes> after, FieldVisitor visitor) {
    records.visitMap(
        map,
        after,
        (field, storedHeader, size, payload) -> {
          RecordHeader visible = header.appliedTo(withoutPayload(storedHeader)).header();
          return visible.kind() == PayloadKind.VALUE
              ? visitor.visit(field, visible, size, payload)
              : visitor.visit(field, visible, 0, Bytes::empty);
        });
  }

  private static StoredRecord withoutPayload(RecordHeader header) {
    return new StoredRecord(header, Bytes.empty());
  }
}
