/**
 * Calls between processes over QUIC, whichever library speaks QUIC.
 *
 * <p>Start with {@link network.wcn.adapter.quic.QuicTransport}. Below it, {@link
 * network.wcn.adapter.quic.QuicStack} is all that is asked of a library: connections, streams, and
 * one thread for them. A transport has such a stack for each of its event loops. {@code
 * ServerConnection} and {@code ClientConnection} are the two ends of a connection.
 *
 * @see "docs/internals/protocol.md#preamble"
 * @see "docs/internals/protocol.md#calls"
 */
@NullMarked
package network.wcn.adapter.quic;

import org.jspecify.annotations.NullMarked;
