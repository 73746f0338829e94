/**
 * QUIC in pure Java, on top of the libraries kwik and agent15. No type of theirs leaves this
 * package. Start with {@code KwikConnection}.
 *
 * <p>The libraries supply the formats of packets, frames and TLS messages, all cryptography, and
 * the round-trip estimate. The state machines are ours:
 *
 * <ul>
 *   <li>TLS (RFC 8446, RFC 9001): {@code Handshake}, {@code KeySchedule}, {@code CryptoStream},
 *       {@code TransportParameterExchange}
 *   <li>receiving (RFC 9000): {@code CoalescedPackets}, {@code PacketProtection}, {@code
 *       ReceivedPackets}, {@code FrameParser}, {@code FrameHandler}
 *   <li>sending (RFC 9000): {@code SendQueue}, {@code PacketSender}, {@code PathMtu}
 *   <li>loss recovery and congestion control (RFC 9002): {@code LossRecovery}, {@code SentPackets},
 *       {@code NewReno}
 *   <li>streams and flow control (RFC 9000): {@code Streams}, {@code ReceivingPart}, {@code
 *       SendingPart}, {@code ReceiveWindow}, {@code SendCredit}, {@code ReassemblyBuffer}
 *   <li>the connection (RFC 9000): {@code ConnectionIds}, {@code IdleTimeout}
 * </ul>
 *
 * <p>Kwik's own connections cannot be used: its server asks clients for no certificate, and each
 * connection has several threads. Where a class here replaces one of kwik, it says why.
 *
 * <p>Only the event thread uses these classes. Times are nanoseconds of a monotonic clock.
 *
 * @see "docs/internals/threats.md#quic-and-tls"
 */
@NullMarked
package network.wcn.adapter.quic.kwik;

import org.jspecify.annotations.NullMarked;
