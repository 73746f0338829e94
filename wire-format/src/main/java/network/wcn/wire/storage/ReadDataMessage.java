package network.wcn.wire.storage;

import network.wcn.domain.operation.Refusal;

/**
 * A message of the answer to a {@link ReadDataRequest}: accepted or refused, then records.
 *
 * <p>It belongs to bulk transfer, by which operators copy whole shards from each other. A client's
 * read is answered with what {@link StorageCodec} encodes.
 *
 * @see "docs/internals/protocol.md#bulk-transfer"
 */
public sealed interface ReadDataMessage {
  /** Items follow; {@code isSelective} if only those of the shards that the request named. */
  record Accepted(boolean isSelective) implements ReadDataMessage {}

  /** The request is not served; nothing follows. */
  record Refused(Refusal refusal) implements ReadDataMessage {}

  /** A record, or the end. */
  record Item(DataItem item) implements ReadDataMessage {}

  /** The transfer was aborted; what came is not all. */
  record Failed(Refusal refusal) implements ReadDataMessage {}
}
