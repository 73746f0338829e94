package network.wcn.adapter.quic.kwik;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.LongSupplier;
import network.wcn.adapter.quic.QuicStack.Parameters;
import network.wcn.adapter.quic.udp.LostPathDetector;
import network.wcn.adapter.quic.udp.QuicEngine;
import network.wcn.adapter.quic.udp.Route;
import network.wcn.domain.Bytes;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkException.Kind;
import network.wcn.wire.handshake.IssuedCertificate;
import org.jspecify.annotations.Nullable;
import tech.kwik.agent15.TlsProtocolException;
import tech.kwik.agent15.alert.ErrorAlert;
import tech.kwik.core.QuicConstants.TransportErrorCode;
import tech.kwik.core.common.EncryptionLevel;
import tech.kwik.core.frame.ConnectionCloseFrame;
import tech.kwik.core.impl.TransportError;
import tech.kwik.core.packet.RetryPacket;

/**
 * One QUIC connection in pure Java. Wires the classes of this package together, and itself decides
 * only when the connection ends.
 *
 * <p>A received datagram passes through {@link CoalescedPackets}, {@link PacketProtection}, {@link
 * FrameParser} and {@link FrameHandler}. Outgoing frames wait in a {@link SendQueue} until {@link
 * PacketSender} puts them into packets.
 *
 * @see "RFC 9000 section 10"
 */
final class KwikConnection implements QuicEngine {
  /**
   * The limit of frames queued for a slow peer. Data frames are also limited by the congestion
   * window.
   */
  private static final int MAX_QUEUED_FRAMES = 100_000;

  /** Kwik stores some packet numbers in 31 bits. The last numbers are reserved for closing. */
  private static final long MAX_PACKET_NUMBER = (1L << 31) - 1_000;

  private final Route route;
  private final LongSupplier clock;
  private final PacketNumberSpaces spaces = new PacketNumberSpaces();
  private final ConnectionIds ids;
  private final PacketProtection protection;
  private final LossRecovery recovery;
  private final PacketSender sender;
  private final IdleTimeout idleTimeout;
  private final Streams streams;
  private final Handshake handshake;
  private final FrameHandler frames;
  private final LostPathDetector lostPath = new LostPathDetector();
  private InetSocketAddress peer;

  /** Why the connection has ended, or null while it is open. */
  private @Nullable LinkException closeCause;

  /**
   * Creates a connection and starts its handshake.
   *
   * @param ownParameters our transport parameters
   * @param clock a monotonic clock, in nanoseconds
   */
  KwikConnection(
      IssuedCertificate certificate, Parameters ownParameters, Route route, LongSupplier clock) {
    this.route = route;
    this.clock = clock;
    this.peer = route.peer();
    SendQueue applicationQueue = spaces.get(EncryptionLevel.App).queue();
    PathMtu mtu = new PathMtu();
    ids = new ConnectionIds(route, applicationQueue);
    protection = new PacketProtection(route.isClient(), ids);
    recovery = new LossRecovery(spaces, mtu, route.isClient(), clock.getAsLong());
    idleTimeout = new IdleTimeout(ownParameters.idleTimeout(), clock.getAsLong());
    sender = new PacketSender(spaces, protection, recovery, mtu, idleTimeout);
    streams =
        new Streams(route.isClient(), ownParameters, applicationQueue, sender::hasRoomForData);
    TransportParameterExchange parameters =
        new TransportParameterExchange(route, ownParameters, ids, streams, idleTimeout, mtu);
    handshake =
        new Handshake(route.isClient(), certificate, parameters, protection, spaces, recovery);
    frames = new FrameHandler(handshake, streams, recovery, ids, this::closedByPeer);
  }

  // Receiving.

  @Override
  public boolean receive(ByteBuffer datagram, InetSocketAddress from) {
    if (from.getAddress().equals(peer.getAddress())) {
      lostPath.onPacketOnKnownPath();
    }
    for (CoalescedPackets.Packet packet : CoalescedPackets.of(datagram)) {
      switch (packet.type()) {
        case INITIAL -> receive(packet.bytes(), EncryptionLevel.Initial, from);
        case HANDSHAKE -> receive(packet.bytes(), EncryptionLevel.Handshake, from);
        case ONE_RTT -> receive(packet.bytes(), EncryptionLevel.App, from);
        case RETRY -> receiveRetry(packet.bytes());
        case ZERO_RTT -> {} // No session is resumed.
      }
    }
    return false;
  }

  private void receive(ByteBuffer bytes, EncryptionLevel level, InetSocketAddress from) {
    PacketNumberSpace space = spaces.get(level);
    ReceivedPackets received = space.received();
    PacketProtection.Opened packet = protection.open(bytes, level, received.largest());
    if (closeCause != null || packet == null || !received.add(packet.number())) {
      return; // Anybody can forge or replay a packet, so this must not end the connection.
    }
    long now = clock.getAsLong();
    idleTimeout.onPacketReceived(now);
    if (level == EncryptionLevel.Initial) {
      ids.onInitialPacket(packet.sourceId());
    }
    if (level == EncryptionLevel.App && packet.number() == received.largest()) {
      updatePeerAddress(from, now);
    }
    receiveFrames(ByteBuffer.wrap(packet.payload().unsafeArray()), space, now);
  }

  /**
   * Switches to the peer's new port (section 9.3). A new IP address would need path validation, so
   * a server closes the connection instead, once the old path is silent.
   */
  private void updatePeerAddress(InetSocketAddress from, long now) {
    if (from.getAddress().equals(peer.getAddress())) {
      peer = from;
    } else if (!route.isClient() && lostPath.isLostAfterPacketElsewhere(now)) {
      peer = from;
      closeImmediately(
          LostPathDetector.cause(),
          new ConnectionCloseFrame(
              Kwik.VERSION, LostPathDetector.ERROR_CODE, /* quicError= */ true, ""));
    }
  }

  /** Handles the frames of an authenticated packet. An invalid frame closes the connection. */
  void receiveFrames(ByteBuffer payload, PacketNumberSpace space, long now) {
    try {
      while (payload.hasRemaining() && closeCause == null) {
        frames.handle(FrameParser.next(payload), space, now);
      }
      if (spaces.get(EncryptionLevel.App).queue().frameCount() > MAX_QUEUED_FRAMES) {
        throw new TransportError(
            TransportErrorCode.INTERNAL_ERROR, "the peer acknowledges too little");
      }
    } catch (TransportError e) {
      fail(e.getTransportErrorCode().value, e);
    } catch (ErrorAlert e) {
      fail(TransportErrorCode.CRYPTO_ERROR.value + e.alertDescription().value, e);
    } catch (TlsProtocolException | RuntimeException e) {
      // Agent15 also reports malformed messages by unchecked exceptions.
      fail(TransportErrorCode.PROTOCOL_VIOLATION.value, e);
    }
  }

  /**
   * Resends the first flight with the ID and token of a Retry packet (RFC 9000 section 17.2.5.2).
   */
  private void receiveRetry(ByteBuffer bytes) {
    RetryPacket retry = protection.openRetry(bytes, route.firstId());
    if (retry != null && ids.onRetry(retry)) {
      protection.installInitialKeys();
      recovery.onRetry(clock.getAsLong());
    }
  }

  // Sending.

  @Override
  public int send(ByteBuffer datagram) {
    if (spaces.get(EncryptionLevel.App).largestPacketNumber() > MAX_PACKET_NUMBER) {
      close(); // Packet numbers are exhausted, so the link has to reconnect.
    }
    byte[] packet = sender.nextPacket(clock.getAsLong());
    datagram.put(0, packet);
    return packet.length;
  }

  @Override
  public InetSocketAddress peer() {
    return peer;
  }

  // Timers.

  @Override
  public long timeoutNanos() {
    long deadline = Math.min(recovery.deadline(), idleDeadline());
    return closeCause == null ? Math.max(0, deadline - clock.getAsLong()) : -1;
  }

  @Override
  public void onTimeout() {
    long now = clock.getAsLong();
    if (closeCause == null && idleDeadline() <= now) {
      closeCause = new LinkException(Kind.CONNECTION, "the peer stopped responding");
      sender.stop();
    }
    recovery.onTimeout(now);
  }

  private long idleDeadline() {
    return idleTimeout.deadline(recovery.probeTimeoutNanos());
  }

  @Override
  public long roundTripNanos() {
    return recovery.smoothedRttNanos();
  }

  // Handshake result and closing.

  @Override
  public boolean isEstablished() {
    return handshake.isComplete();
  }

  @Override
  public Optional<Bytes> peerCertificate() {
    return handshake.peerCertificate();
  }

  @Override
  public void close() {
    // Before the handshake is complete, only a transport error may be sent (section 10.2.3).
    boolean isTransportError = !isEstablished();
    closeImmediately(
        new LinkException(Kind.CONNECTION, "the connection is closed"),
        new ConnectionCloseFrame(Kwik.VERSION, 0, isTransportError, ""));
  }

  private void fail(long errorCode, Exception cause) {
    closeImmediately(
        new LinkException(Kind.QUIC, "the peer breaks the protocol: " + cause, cause),
        new ConnectionCloseFrame(Kwik.VERSION, errorCode, /* quicError= */ true, ""));
  }

  private void closeImmediately(LinkException cause, ConnectionCloseFrame frame) {
    if (closeCause == null) {
      closeCause = cause;
      sender.stopAfter(frame);
    }
  }

  private void closedByPeer(LinkException cause) {
    closeCause = cause;
    sender.stop();
  }

  @Override
  public Optional<LinkException> end() {
    return Optional.ofNullable(closeCause);
  }

  // Streams.

  @Override
  public boolean mayOpenStream() {
    return streams.mayOpen();
  }

  @Override
  public long[] readable() {
    return streams.takeReadable();
  }

  @Override
  public long[] writable() {
    return streams.writable();
  }

  @Override
  public long[] abandoned() {
    return streams.takeStopped();
  }

  @Override
  public boolean isStopped(long stream) {
    return streams.isOutputClosed(stream);
  }

  @Override
  public int receive(long stream, ByteBuffer bytes) {
    return streams.read(stream, bytes);
  }

  @Override
  public boolean hasEnded() {
    return streams.hasLastReadEnded();
  }

  @Override
  public boolean send(long stream, ByteBuffer bytes, boolean isLast) {
    if (stream > Streams.MAX_ID) {
      close(); // Stream IDs are exhausted, so the link has to reconnect.
      return false;
    }
    return streams.write(stream, bytes, isLast);
  }

  @Override
  public void stopReading(long stream) {
    streams.stopReading(stream);
  }

  @Override
  public void reset(long stream) {
    streams.reset(stream);
  }

  // For tests that simulate a faulty peer.

  PacketNumberSpace space(EncryptionLevel level) {
    return spaces.get(level);
  }

  ConnectionIds ids() {
    return ids;
  }

  PacketProtection protection() {
    return protection;
  }
}
