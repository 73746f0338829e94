package io.netty.handler.codec.quic;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import network.wcn.adapter.quic.udp.BlackHoleGuard;
import network.wcn.adapter.quic.udp.LostPathDetector;
import network.wcn.adapter.quic.udp.QuicEngine;
import network.wcn.adapter.quic.udp.Route;
import network.wcn.domain.Bytes;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkException.Kind;
import network.wcn.port.time.Ticker;
import org.jspecify.annotations.NullMarked;

/**
 * Runs one QUIC connection by calling quiche, the native library inside Netty, directly. Netty's
 * own channels would take twice the CPU time.
 *
 * <p>This class is in Netty's package because the native functions are package-private.
 */
@NullMarked
public final class QuicheConnection implements QuicEngine {
  /** The quiche result code for "no work to do", which is not a failure. */
  private static final int DONE = Quiche.QUICHE_ERR_DONE;

  /** Quiche reports packet loss only in its statistics, which are too slow to read per packet. */
  private static final long LOSS_CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** The empty close reason. Quiche requires a valid pointer even for zero bytes. */
  private static final ByteBuffer NO_REASON = ByteBuffer.allocateDirect(1);

  private final QuicSslEngine tls;
  private final QuicheQuicConnection handle;
  private final boolean isServer;
  private boolean isEstablished;

  /** The quiche error code that ended the connection, or 0. */
  private int error;

  private final QuichePaths paths;
  private final QuicheStreams streams;
  private final Ticker ticker = Ticker.system();

  /** Quiche discovers the path's MTU, but does not notice when it shrinks. */
  private final BlackHoleGuard blackHoles = new BlackHoleGuard();

  private long lostPackets;
  private long lostPacketsReadNanos;

  /** Whether a packet arrived or a timeout fired since {@link #lostPackets} was read. */
  private boolean mayHaveLostPackets;

  /**
   * Whether quiche is sending probe packets after a timeout. They must be small enough to arrive,
   * or the loss is never detected.
   */
  private boolean isProbing;

  private QuicheConnection(QuicSslEngine tls, QuicheQuicConnection handle, Route route) {
    this.tls = tls;
    this.handle = handle;
    this.isServer = !route.isClient();
    this.paths = new QuichePaths(handle, route.peer(), ticker::nanos);
    this.streams = new QuicheStreams(handle, ticker::nanos);
  }

  /**
   * Creates a client or server connection, depending on {@code route}.
   *
   * @param tls the TLS engine for our side of the handshake
   */
  public static QuicheConnection open(QuicSslEngine tls, QuicheSettings settings, Route route) {
    long config = settings.pointer();
    int idSize = route.ownId().size();
    int firstIdSize = route.isClient() ? -1 : route.firstId().size();
    ByteBuf ids =
        Unpooled.directBuffer()
            .writeBytes(route.ownId().unsafeArray())
            .writeBytes(route.firstId().unsafeArray());
    ByteBuf addresses = Quiche.allocateNativeOrder(2 * Quiche.SIZEOF_SOCKADDR_STORAGE);
    ByteBuffer from = addresses.nioBuffer(0, Quiche.SIZEOF_SOCKADDR_STORAGE);
    ByteBuffer to =
        addresses.nioBuffer(Quiche.SIZEOF_SOCKADDR_STORAGE, Quiche.SIZEOF_SOCKADDR_STORAGE);
    try {
      QuicheQuicConnection handle =
          ((QuicheQuicSslEngine) tls)
              .createConnection(ssl ->
                  Quiche.quiche_conn_new_with_tls(
                      Quiche.readerMemoryAddress(ids),
                      idSize,
                      route.isClient() ? -1 : Quiche.readerMemoryAddress(ids) + idSize,
                      firstIdSize,
                      Quiche.memoryAddressWithPosition(from),
                      SockaddrIn.setAddress(from, QuichePaths.OWN_ALIAS),
                      Quiche.memoryAddressWithPosition(to),
                      SockaddrIn.setAddress(to, QuichePaths.FIRST_ALIAS),
                      config,
                      ssl,
                      !route.isClient()));
      if (handle == null) {
        throw new IllegalStateException("quiche could not create a connection");
      }
      return new QuicheConnection(tls, handle, route);
    } finally {
      addresses.release();
      ids.release();
    }
  }

  @Override
  public boolean receive(ByteBuffer packet, InetSocketAddress from) {
    recordError(paths.receive(packet, from, isServer && isEstablished()));
    if (paths.isLost()) {
      close(/* isByApplication= */ false, LostPathDetector.ERROR_CODE);
    }
    streams.packetReceived();
    mayHaveLostPackets = true;
    // Sending derives the keys that may be needed to decrypt the next packet.
    return !isEstablished && runTlsTasks();
  }

  /** Records {@code result} if it is the connection's first error. */
  private void recordError(int result) {
    if (error == 0 && result < 0 && result != DONE) {
      error = result;
    }
  }

  /** Runs the pending TLS tasks, and returns whether there were any. */
  private boolean runTlsTasks() {
    boolean hasRun = false;
    for (Runnable task = handle.sslTask(); task != null; task = handle.sslTask()) {
      task.run();
      hasRun = true;
    }
    return hasRun;
  }

  @Override
  public int send(ByteBuffer packet) {
    int size = writeNextPacket(packet);
    while (size == DONE && !isEstablished && runTlsTasks()) {
      size = writeNextPacket(packet);
    }
    boolean isFatal = size < 0 && size != DONE && (!isEstablished || Quiche.shouldClose(size));
    if (isFatal && error == 0) {
      recordError(size);
      size = writeNextPacket(packet); // Tells the peer about the error, such as a bad certificate.
    }
    return Math.max(0, size);
  }

  private int writeNextPacket(ByteBuffer packet) {
    long now = ticker.nanos();
    if (blackHoles.hasSentLargePackets() && isLossCheckDue(now)) {
      checkForLosses(now);
    }
    boolean mayBeLarge = isEstablished && !isProbing && blackHoles.allowsLargePackets(now);
    int size = paths.send(packet, mayBeLarge ? packet.capacity() : MIN_PACKET_BYTES);
    if (size > MIN_PACKET_BYTES && !blackHoles.hasSentLargePackets()) {
      checkForLosses(now); // Earlier losses must not be attributed to this large packet.
    }
    blackHoles.onPacketSent(size, now);
    streams.packetSent(size);
    isProbing &= size > 0;
    return size;
  }

  private boolean isLossCheckDue(long now) {
    return mayHaveLostPackets
        && (isProbing || now - lostPacketsReadNanos >= LOSS_CHECK_INTERVAL_NANOS);
  }

  private void checkForLosses(long now) {
    long before = lostPackets;
    lostPackets = paths.stats().lost();
    lostPacketsReadNanos = now;
    mayHaveLostPackets = false;
    if (lostPackets > before) {
      blackHoles.onPacketsLost(lostPackets - before, now, roundTripNanos());
    }
  }

  @Override
  public InetSocketAddress peer() {
    return paths.destination();
  }

  @Override
  public long roundTripNanos() {
    return paths.roundTripNanos();
  }

  @Override
  public boolean isEstablished() {
    isEstablished = isEstablished || Quiche.quiche_conn_is_established(pointer());
    return isEstablished;
  }

  @Override
  public Optional<Bytes> peerCertificate() {
    try {
      Certificate[] chain = tls.getSession().getPeerCertificates();
      return chain.length == 1 ? Optional.of(Bytes.wrap(chain[0].getEncoded())) : Optional.empty();
    } catch (SSLPeerUnverifiedException | CertificateException unused) {
      return Optional.empty();
    }
  }

  @Override
  public Optional<LinkException> end() {
    QuicConnectionCloseEvent close = Quiche.quiche_conn_peer_error(pointer());
    if (close != null) {
      return Optional.of(QuicEngine.closedByPeer(close.error(), close.isApplicationClose()));
    }
    if (paths.isLost()) {
      return Optional.of(LostPathDetector.cause());
    }
    if (error != 0) {
      return Optional.of(
          new LinkException(Kind.QUIC, "the peer breaks the protocol, quiche error " + error));
    }
    return Quiche.quiche_conn_is_closed(pointer())
        ? Optional.of(new LinkException(Kind.CONNECTION, "the peer stopped responding"))
        : Optional.empty();
  }

  @Override
  public long timeoutNanos() {
    long timeout = Quiche.quiche_conn_timeout_as_nanos(pointer());
    long streamsTimeout = streams.timeoutNanos();
    // A negative value means "no timeout". Return the earlier of the timeouts that are set.
    return timeout < 0 || streamsTimeout < 0
        ? Math.max(timeout, streamsTimeout)
        : Math.min(timeout, streamsTimeout);
  }

  @Override
  public void onTimeout() {
    if (Quiche.quiche_conn_timeout_as_nanos(pointer()) == 0) {
      Quiche.quiche_conn_on_timeout(pointer());
      paths.takeEvents();
      isProbing = true;
      mayHaveLostPackets = true;
    }
  }

  @Override
  public void close() {
    close(/* isByApplication= */ true, 0);
  }

  private void close(boolean isByApplication, long code) {
    Quiche.quiche_conn_close(pointer(), isByApplication, code, QuichePointers.of(NO_REASON), 0);
  }

  @Override
  public void free() {
    if (!handle.isFreed()) {
      handle.free();
      streams.free();
    }
  }

  @Override
  public boolean mayOpenStream() {
    return streams.mayOpen();
  }

  @Override
  public long[] readable() {
    return streams.readable();
  }

  @Override
  public long[] writable() {
    return streams.writable();
  }

  @Override
  public long[] abandoned() {
    return streams.abandoned();
  }

  @Override
  public boolean isStopped(long stream) {
    return streams.isStopped(stream);
  }

  @Override
  public int receive(long stream, ByteBuffer bytes) {
    return streams.read(stream, bytes);
  }

  @Override
  public boolean hasEnded() {
    return streams.hasReadFin();
  }

  @Override
  public boolean send(long stream, ByteBuffer bytes, boolean isLast) {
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

  long pointer() {
    return QuichePointers.of(handle);
  }
}
