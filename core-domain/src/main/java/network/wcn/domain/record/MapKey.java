package network.wcn.domain.record;

import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;

/** Identifies a stored map by its namespace and key. */
public record MapKey(Namespace namespace, Bytes key) {
  /** Returns the map that {@link #toBytes} has encoded. */
  public static MapKey fromBytes(Bytes name) {
    return new MapKey(
        Namespace.fromBytes(name.slice(0, Namespace.SIZE_BYTES)),
        name.slice(Namespace.SIZE_BYTES, name.size()));
  }

  /** Returns the namespace followed by the key. Stored lists of maps name their entries so. */
  public Bytes toBytes() {
    return namespace.toBytes().concat(key);
  }

  public RecordKey.Field field(Bytes field) {
    return new RecordKey.Field(namespace, key, field);
  }
}
