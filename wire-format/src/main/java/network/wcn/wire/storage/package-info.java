/**
 * The binary messages of the storage API: operations, what our nodes add to them, and bulk
 * transfers.
 *
 * <p>Start reading at {@link network.wcn.wire.storage.StorageCodec}. Frames themselves, and the
 * byte that names a call, belong to the transport.
 *
 * @see "docs/internals/protocol.md#storage-api"
 */
@NullMarked
package network.wcn.wire.storage;

import org.jspecify.annotations.NullMarked;
