/**
 * What happens before the first call: certificates, the connection preamble, and its answer.
 *
 * <p>Start with {@link network.wcn.wire.handshake.Libp2pCertificate} and {@link
 * network.wcn.wire.handshake.Preamble}. Sockets, TLS and the calls themselves live in the transport
 * adapters.
 *
 * @see "docs/internals/protocol.md#quic-and-tls"
 * @see "docs/internals/protocol.md#preamble"
 * @see "docs/internals/protocol.md#calls"
 */
@NullMarked
package network.wcn.wire.handshake;

import org.jspecify.annotations.NullMarked;
