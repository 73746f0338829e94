/**
 * Postcard, the network's binary format, as far as the network uses it.
 *
 * @see "docs/internals/protocol.md#postcard"
 */
@NullMarked
package network.wcn.wire.postcard;

import org.jspecify.annotations.NullMarked;
