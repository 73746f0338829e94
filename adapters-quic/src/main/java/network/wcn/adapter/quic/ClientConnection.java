package network.wcn.adapter.quic;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.handshake.ConnectionStatus;
import network.wcn.wire.handshake.HandshakeSuffix;
import network.wcn.wire.handshake.Libp2pCertificate;
import network.wcn.wire.handshake.Preamble;
import org.jspecify.annotations.Nullable;

/**
 * The client's end of one connection of a {@link QuicLink}. Sends calls until the connection is
 * lost.
 *
 * <pre>
 * CONNECTING --peer proven--> ASKING --status 0--> ACCEPTED --> LOST
 *      \-------------------------\---------------------------> LOST
 * </pre>
 *
 * <p>{@code CONNECTING} covers the TLS handshake and the check of the server's peer ID. In {@code
 * ASKING}, the client has sent the preamble, which names the API, and waits for the server's
 * status. No call is sent before {@code ACCEPTED}.
 *
 * <p>Unary calls share one stream if both ends support that. Otherwise each call has its own
 * stream, and is queued while the server's stream limit is reached.
 */
final class ClientConnection extends Deadlines.Entry implements QuicConnection.Listener {
  private static final Duration MIN_SILENCE_TIMEOUT = Duration.ofSeconds(1);

  /** The shortest idle timeout that we announce; the peer may announce a shorter one. */
  private static final Duration MIN_IDLE_TIMEOUT = Duration.ofSeconds(20);

  /** Ping interval of an idle connection. */
  private static final long PING_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

  private static final long WINDOW_BYTES = 8 << 20;

  /** The minimum time that a peer has to acknowledge a ping after a socket error. */
  private static final long MIN_SUSPICION_NANOS = Duration.ofMillis(50).toNanos();

  /** A connection attempt fails after this many consecutive checks without a packet. */
  private static final int SILENT_CHECKS = 10;

  /** A connection attempt fails after this many checks, even if packets arrive. */
  private static final int MAX_CHECKS = 10 * SILENT_CHECKS;

  private enum State {
    CONNECTING,
    ASKING,
    ACCEPTED,
    LOST
  }

  private final QuicTransport transport;
  private final QuicLink link;
  private final EventLoop loop;
  private final SilentPeerDetector silenceDetector;
  private final QuicConnection quic;
  private final Queue<ClientCall> queuedCalls = new ArrayDeque<>();
  private State state = State.CONNECTING;
  private @Nullable QuicStream preambleStream;
  private @Nullable SharedClientStream sharedStream;
  private Optional<Release> peerRelease = Optional.empty();
  private int connectChecks;
  private int silentChecks;
  private boolean isSuspected;

  /** Starts to connect. The link is notified when the connection ends. */
  ClientConnection(QuicTransport transport, QuicLink link) {
    this.transport = transport;
    this.link = link;
    this.loop = link.loop;
    LinkSettings settings = link.settings;
    Duration idle = settings.idleTimeout();
    Duration silence = longer(idle, MIN_SILENCE_TIMEOUT);
    this.silenceDetector = new SilentPeerDetector(loop.deadlines(), this, silence.toNanos());
    scheduleConnectCheck();
    this.quic =
        loop.stack()
            .connect(
                link.target().address(),
                new QuicStack.Parameters(
                    settings.priority(),
                    settings.maxConcurrentRpcs(),
                    WINDOW_BYTES,
                    announcedIdleTimeout(idle)),
                this);
  }

  /** Returns the idle timeout to announce to the peer, given the configured one. */
  static Duration announcedIdleTimeout(Duration idle) {
    return longer(idle, MIN_IDLE_TIMEOUT);
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  private LinkTarget target() {
    return link.target();
  }

  private void scheduleConnectCheck() {
    Deadlines deadlines = loop.deadlines();
    Duration silence = link.settings.connectTimeout().plus(link.roundTrip().multipliedBy(2));
    deadlines.add(this, deadlines.nanos() + silence.toNanos() / SILENT_CHECKS);
  }

  /**
   * Fails the connection attempt if the peer is silent. Counts checks instead of elapsed time, so
   * that delays in this process do not count. Otherwise a slow process could never connect.
   */
  @Override
  void expired() {
    connectChecks++;
    silentChecks++;
    if (silentChecks >= SILENT_CHECKS || connectChecks >= MAX_CHECKS) {
      closeWithError(
          new LinkException(
              LinkException.Kind.TIMEOUT, target() + " did not accept the connection in time"));
    } else {
      scheduleConnectCheck();
    }
  }

  @Override
  public void opened(Bytes certificate) {
    if (state != State.CONNECTING) {
      return;
    }
    try {
      PeerId peer = Libp2pCertificate.verify(certificate.unsafeArray(), Instant.now()).peer();
      if (peer.equals(target().peer())) {
        sendPreamble();
      } else {
        failHandshake(LinkException.Kind.WRONG_PEER_ID, "is another peer, " + peer);
      }
    } catch (MalformedMessageException e) {
      failHandshake(
          LinkException.Kind.EXTRACT_PEER_ID, "could not prove its peer ID: " + e.getMessage());
    }
  }

  /** Opens the first stream, and sends the preamble that requests the API. */
  private void sendPreamble() {
    state = State.ASKING;
    Bytes preamble = Preamble.encode(target().api().wireName());
    HandshakeSuffix suffix =
        new HandshakeSuffix(transport.settings.sharedStreams(), Optional.of(ReleaseFence.OWN));
    preambleStream = quic.openStream(new StatusReader());
    preambleStream.write(new BytesChunk(preamble.concat(suffix.encode(target().api()))));
  }

  /** Handles the status with which the server replied to the preamble. */
  private void onStatus(ConnectionStatus status, HandshakeSuffix suffix) {
    if (state != State.ASKING) {
      return;
    }
    switch (status) {
      case ConnectionStatus.Accepted unused -> {
        peerRelease = suffix.senderRelease();
        fenceRefusal().ifPresentOrElse(this::refusePeer, () -> onAccepted(suffix.sharesStream()));
      }
      case ConnectionStatus.UnsupportedProtocol unused ->
          failHandshake(
              LinkException.Kind.UNSUPPORTED_PROTOCOL, "does not speak our protocol version");
      case ConnectionStatus.UnknownApi unused ->
          failHandshake(LinkException.Kind.UNKNOWN_API, "does not offer that API");
      case ConnectionStatus.Unauthorized unused ->
          failHandshake(LinkException.Kind.REJECTED, "says we are not authorized");
      case ConnectionStatus.Rejected rejected ->
          failHandshake(LinkException.Kind.REJECTED, "rejected us, reason " + rejected.reason());
      case ConnectionStatus.Undefined undefined ->
          failHandshake(LinkException.Kind.UNKNOWN_STATUS, "answered status " + undefined.code());
    }
  }

  /** Closes an accepted connection if a fence refuses it by now. */
  void applyFences() {
    if (state == State.ACCEPTED) {
      fenceRefusal().ifPresent(this::refusePeer);
    }
  }

  private Optional<String> fenceRefusal() {
    return transport.fenceRefusal(target().peer(), target().api(), peerRelease);
  }

  /** Calls in flight may have taken effect, so this ends like any lost connection. */
  private void refusePeer(String reason) {
    failHandshake(LinkException.Kind.CONNECTION, reason);
  }

  private void failHandshake(LinkException.Kind kind, String reason) {
    closeWithError(new LinkException(kind, target() + " " + reason));
  }

  private void onAccepted(boolean sharesStreams) {
    state = State.ACCEPTED;
    link.recordRoundTrip(roundTripNanos());
    loop.deadlines().remove(this);
    if (sharesStreams) {
      sharedStream =
          new SharedClientStream(
              loop, transport.unfinishedAnswers, transport.settings.breaker(), this, quic);
    }
    loop.stack().schedule(this::pingIfSilent, PING_INTERVAL_NANOS);
    link.onConnectionUsable(this);
  }

  private void pingIfSilent() {
    if (state == State.ACCEPTED) {
      silenceDetector.pingIfSilentFor(PING_INTERVAL_NANOS / 2);
      loop.stack().schedule(this::pingIfSilent, PING_INTERVAL_NANOS);
    }
  }

  /** Returns whether the send queue has room for a request of this size. */
  boolean hasRoomFor(int bytes) {
    return sharedStream == null || isToCoordinator() || sharedStream.hasRoomFor(bytes);
  }

  private boolean isToCoordinator() {
    return target().api() == Api.COORDINATOR;
  }

  /**
   * Returns whether a call uses the shared stream. Between a client and its coordinator, map scans
   * and large requests get their own streams: that path may be slow, and they would delay small
   * calls.
   */
  private boolean usesSharedStream(SharedClientStream stream, ClientCall call) {
    int bytes = call.request.size();
    return !isToCoordinator()
        || (!call.method.equals(StorageMethod.HSCAN)
            && bytes <= SharedStreamFormat.MAX_UNSPLIT_BYTES
            && stream.hasRoomFor(bytes));
  }

  /** Sends a started call now, or queues it until the server allows another stream. */
  void send(ClientCall call) {
    silenceDetector.expectPacket();
    if (sharedStream != null && usesSharedStream(sharedStream, call)) {
      sharedStream.send(call);
    } else if (quic.mayOpenStream()) {
      call.sendOn(quic, transport.settings.breaker());
    } else {
      if (queuedCalls.size() >= link.settings.maxConcurrentRpcs()) {
        queuedCalls.removeIf(each -> !each.isInFlight());
      }
      queuedCalls.add(call);
    }
  }

  @Override
  public void streamLimitChanged() {
    while (!queuedCalls.isEmpty() && quic.mayOpenStream()) {
      ClientCall call = queuedCalls.remove();
      if (call.isInFlight()) {
        call.sendOn(quic, transport.settings.breaker());
      }
    }
  }

  /** Opens a streaming call. */
  BlockingFrames open(RpcMethod method) {
    if (!quic.mayOpenStream()) {
      throw new LinkException(
          LinkException.Kind.TOO_MANY_CALLS, target() + " allows no further streams now");
    }
    BlockingFrames frames = new BlockingFrames(loop.stack(), null, () -> {});
    QuicStream stream = quic.openStream(frames);
    frames.begin(stream);
    stream.write(BytesChunk.of(method.id()));
    return frames;
  }

  /** Returns the measured round-trip time. */
  long roundTripNanos() {
    return quic.roundTripNanos();
  }

  /** Returns whether calls are in flight. */
  boolean expectsAnswers() {
    return link.hasCallsInFlight();
  }

  /**
   * Sends a byte that the peer acknowledges and ignores. A peer that forbids this byte sends its
   * own pings.
   */
  void ping() {
    if (preambleStream != null) {
      preambleStream.write(BytesChunk.of(0));
    }
  }

  /** Keeps new calls off this connection until a packet arrives. */
  void suspected() {
    link.onConnectionSuspected(this);
  }

  /** Allows new calls on this connection again. */
  void onPeerRecovered() {
    if (state == State.ACCEPTED) {
      link.onConnectionUsable(this);
    }
  }

  /** Closes the connection because the peer was silent for too long. */
  void onPeerTimeout() {
    closeWithError(
        new LinkException(LinkException.Kind.CONNECTION, target() + " stopped responding"));
  }

  /**
   * Pings the peer after a socket error, and closes the connection unless a packet arrives in time.
   */
  @Override
  public void suspected(LinkException cause) {
    if (!isSuspected) {
      isSuspected = true;
      long pingNanos = loop.deadlines().nanos();
      ping();
      loop.stack()
          .schedule(
              () -> {
                isSuspected = false;
                if (!silenceDetector.hasReceivedSince(pingNanos)) {
                  closed(cause);
                }
              },
              MIN_SUSPICION_NANOS + 2 * roundTripNanos());
    }
  }

  @Override
  public void onPacket() {
    silentChecks = 0;
    silenceDetector.onPacket();
    if (state == State.ACCEPTED) {
      link.recordRoundTrip(roundTripNanos());
    }
  }

  @Override
  public void closed(LinkException cause) {
    boolean isRefusal = cause.kind() == LinkException.Kind.REJECTED;
    if (isRefusal && state == State.ASKING) {
      failHandshake(LinkException.Kind.REJECTED, "refused us without a reason");
    } else {
      closeWithError(
          new LinkException(
              isRefusal ? LinkException.Kind.CONNECTION : cause.kind(),
              "cannot talk to " + target() + ": " + cause.getMessage(),
              cause));
    }
  }

  /** Closes the connection, fails its calls and notifies the link. Idempotent. */
  void closeWithError(LinkException fault) {
    if (state == State.LOST) {
      return;
    }
    state = State.LOST;
    loop.deadlines().remove(this);
    silenceDetector.stop();
    // Notify the link first, so that a retry of a failed call does not choose it again.
    link.onConnectionLost(this, fault);
    if (sharedStream != null) {
      sharedStream.failAll(fault);
    }
    queuedCalls.forEach(call -> call.fail(fault));
    queuedCalls.clear();
    quic.close();
  }

  /** Reads the status from the first stream and ignores what follows. */
  private final class StatusReader implements QuicStream.Listener {
    private final byte[] bytes =
        new byte[ConnectionStatus.SIZE_BYTES + HandshakeSuffix.MAX_SIZE_BYTES];
    private int bytesRead;

    @Override
    public void received(ByteBuffer in) {
      int wanted = Math.min(bytes.length - bytesRead, in.remaining());
      in.get(bytes, bytesRead, wanted);
      bytesRead += wanted;
      if (bytesRead >= ConnectionStatus.SIZE_BYTES) {
        byte[] following = Arrays.copyOfRange(bytes, ConnectionStatus.SIZE_BYTES, bytesRead);
        onStatus(
            ConnectionStatus.of(ByteBuffer.wrap(bytes).getInt()),
            HandshakeSuffix.decode(target().api(), Bytes.wrap(following)));
      }
    }

    @Override
    public void finished() {
      // Deferred, because the connection may close in the same event loop iteration.
      loop.stack().execute(this::endWithoutStatus);
    }

    private void endWithoutStatus() {
      if (state == State.ASKING) {
        closeWithError(
            new LinkException(
                LinkException.Kind.IO, target() + " ended the preamble without a status"));
      }
    }

    @Override
    public void broken(Throwable cause) {
      finished();
    }

    @Override
    public void closed() {}
  }
}
