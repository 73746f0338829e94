package network.wcn.wire.storage;

import java.util.List;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.replica.ShardChange;
import network.wcn.wire.MalformedMessageException;

/**
 * Encodes the request of {@code forget}, with which a node tells its database to drop shards or
 * change their state: a bitmap of shards, and one byte for the kind of change.
 *
 * @see "docs/internals/protocol.md#our-extensions"
 */
public final class ShardChangeCodec {
  /** The index is the byte on the wire. */
  private static final List<ShardChange.Kind> KINDS =
      List.of(
          ShardChange.Kind.GIVEN_UP,
          ShardChange.Kind.EXPECTED,
          ShardChange.Kind.CLEARED,
          ShardChange.Kind.ARRIVED,
          ShardChange.Kind.HELD);

  private ShardChangeCodec() {}

  public static Bytes encode(ShardChange change) {
    return change.shards().toBytes().concat(Bytes.of((byte) KINDS.indexOf(change.kind())));
  }

  /**
   * Returns the change.
   *
   * @throws MalformedMessageException if {@code payload} is none
   */
  public static ShardChange decode(Bytes payload) {
    if (payload.size() != ShardSet.SIZE_BYTES + 1) {
      throw new MalformedMessageException(
          "a change of shards cannot have " + payload.size() + " bytes");
    }
    int kind = Byte.toUnsignedInt(payload.at(ShardSet.SIZE_BYTES));
    if (kind >= KINDS.size()) {
      throw new MalformedMessageException("unknown change of shards: " + kind);
    }
    return new ShardChange(
        KINDS.get(kind), ShardSet.fromBytes(payload.slice(0, ShardSet.SIZE_BYTES)));
  }
}
