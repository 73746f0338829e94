package network.wcn.tck.storage;

import java.util.Comparator;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.KeyPosition;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;

/**
 * The order in which engines must return records: single ones before the fields of maps, then by
 * position, namespace, key and field.
 *
 * <p>Written from the description of the format, without its codec, so that the tests also find
 * errors of the codec.
 *
 * @see "docs/internals/protocol.md#stored-form"
 */
record SortKey(boolean isField, long position, Bytes namespace, Bytes key, Bytes field)
    implements Comparable<SortKey> {
  private static final Comparator<SortKey> ORDER =
      Comparator.comparing(SortKey::isField)
          .thenComparing(SortKey::position, Long::compareUnsigned)
          .thenComparingInt(place -> place.key().size())
          .thenComparing(SortKey::namespace)
          .thenComparing(SortKey::key)
          .thenComparing(SortKey::field, FieldOrder.INSTANCE);

  static SortKey of(RecordKey record) {
    Bytes field = record instanceof RecordKey.Field of ? of.field() : Bytes.empty();
    return new SortKey(
        record instanceof RecordKey.Field,
        KeyPosition.of(record.key()),
        record.namespace().toBytes(),
        record.key(),
        field);
  }

  boolean isOf(MapKey map) {
    return isField && key.equals(map.key()) && namespace.equals(map.namespace().toBytes());
  }

  @Override
  public int compareTo(SortKey other) {
    return ORDER.compare(this, other);
  }
}
