package network.wcn.adapter.quic.udp;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import network.wcn.adapter.quic.QuicConnection;
import network.wcn.adapter.quic.QuicStack;
import network.wcn.adapter.quic.QuicStream;
import network.wcn.domain.Bytes;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkException.Kind;
import network.wcn.port.rpc.Priority;
import org.jspecify.annotations.Nullable;

/**
 * Moves data between a UDP socket, a QUIC library ({@link QuicEngine}) and the streams of calls.
 *
 * <pre>
 * OPENING --peer proven--> OPEN --> CLOSED
 *     \---------------------------> CLOSED
 * </pre>
 *
 * <p>Each received packet goes to the engine immediately. Reading streams and sending packets are
 * deferred to tasks of the event loop, so that they are batched. Streams are only read while the
 * connection is {@code OPEN}. Only for use on the event thread.
 */
@SuppressWarnings("NullAway.Init") // begin() sets the listener before any callback.
final class UdpConnection implements QuicConnection, UdpSocket.Reader {
  private enum State {
    OPENING,
    OPEN,
    CLOSED
  }

  /** After sending this many packets, a connection yields to other connections. */
  private static final int PACKETS_PER_ROUND = 64;

  /**
   * How many packets may have their acknowledgement delayed. Peers expect one for every second
   * packet.
   */
  private static final int MAX_UNACKNOWLEDGED = 1;

  /** The longest delay of an acknowledgement, below the 25 ms that peers expect. */
  private static final long MAX_ACK_DELAY_NANOS = 15_000_000;

  /** Caps the measured round-trip time, because timeouts depend on it and a peer can inflate it. */
  private static final long MAX_ROUND_TRIP_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How long the round-trip time is cached. Asking the engine on each call would be too slow. */
  private static final long ROUND_TRIP_CACHE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /**
   * Large requests and responses are sent last, one after another. If they were interleaved on a
   * slow path, all of them would be late. The other streams keep the engine's order.
   */
  private static final Comparator<UdpStream> SEND_ORDER =
      Comparator.comparingLong(stream -> stream.endsWithLargeChunk() ? stream.id() : -1);

  final UdpStack stack;
  final QuicEngine engine;
  private final UdpSocket socket;
  private final InetAddress localAddress;
  private final ConnectionRecycler recycler;
  private Listener listener;
  private Runnable whenClosed;
  private State state = State.OPENING;

  private final Map<Long, UdpStream> streams = new HashMap<>();

  /** The streams with more data to send than the engine currently accepts. */
  private final Set<UdpStream> blocked = new LinkedHashSet<>();

  private long nextStreamId;
  private boolean awaitsStreamCredit;

  // The tasks of each event loop iteration, allocated only once.
  private final Runnable readAll = this::readAll;
  private final Runnable flush = this::flush;
  private final Runnable onTimer = this::onTimer;
  private boolean isReadScheduled;
  private boolean isFlushScheduled;
  private UdpStack.@Nullable Timer timer;

  /** The number of packets received since the last flush. */
  private int unacknowledgedPackets;

  private UdpStack.@Nullable Timer ackTimer;

  private long roundTripNanos;
  private long roundTripReadNanos;

  UdpConnection(UdpStack stack, UdpSocket socket, Route route, QuicStack.Parameters parameters) {
    this.stack = stack;
    this.socket = socket;
    this.localAddress = route.own().getAddress();
    this.engine = stack.newEngine(route, parameters);
    this.nextStreamId = StreamIds.first(route.isClient());
    this.recycler =
        new ConnectionRecycler(stack, parameters.priority() == Priority.LOW, this::close);
  }

  /** Sets the callbacks, and starts the handshake. */
  void begin(Listener connectionListener, Runnable onClosed) {
    listener = connectionListener;
    whenClosed = onClosed;
    flushSoon();
  }

  boolean isOpen() {
    return state == State.OPEN;
  }

  @Override
  public long roundTripNanos() {
    long now = stack.nanos();
    boolean isStale = roundTripNanos == 0 || now - roundTripReadNanos >= ROUND_TRIP_CACHE_NANOS;
    if (state == State.OPEN && isStale) {
      roundTripReadNanos = now;
      roundTripNanos = Math.min(engine.roundTripNanos(), MAX_ROUND_TRIP_NANOS);
    }
    return roundTripNanos;
  }

  // Receiving.

  @Override
  public void received(ByteBuffer packet, InetSocketAddress from) {
    if (state == State.CLOSED || !packet.hasRemaining()) {
      return;
    }
    unacknowledgedPackets++;
    if (engine.receive(packet, from)) {
      sendAll();
    }
    if (!isReadScheduled) {
      isReadScheduled = true;
      stack.execute(readAll);
    }
  }

  /** Delivers the events and stream data from the packets of this event loop iteration. */
  private void readAll() {
    isReadScheduled = false;
    if (state == State.CLOSED) {
      return;
    }
    listener.onPacket();
    openIfEstablished();
    if (state == State.OPEN) {
      for (long id : engine.readable()) {
        read(id);
      }
      endAbandoned();
    }
    if (awaitsStreamCredit && mayOpenStream()) {
      awaitsStreamCredit = false;
      listener.streamLimitChanged();
    }
    closeIfEngineEnded();
    acknowledgeSoon();
  }

  /**
   * Delays the acknowledgement, so that it can share a packet with outgoing data. Flushes without
   * delay if a stream is blocked, because the peer may just have made room for it.
   */
  private void acknowledgeSoon() {
    if (state != State.OPEN || !blocked.isEmpty() || unacknowledgedPackets > MAX_UNACKNOWLEDGED) {
      flushSoon();
    } else if (ackTimer == null) {
      ackTimer = stack.startTimer(flush, MAX_ACK_DELAY_NANOS);
    }
  }

  private void openIfEstablished() {
    if (state != State.OPENING || !engine.isEstablished()) {
      return;
    }
    state = State.OPEN;
    Optional<Bytes> certificate = engine.peerCertificate();
    if (certificate.isPresent()) {
      listener.opened(certificate.get());
    } else {
      closeAndNotifyPeer(new LinkException(Kind.EXTRACT_PEER_ID, "the peer shows no certificate"));
    }
  }

  private void read(long id) {
    if (state != State.OPEN) {
      return;
    }
    UdpStream stream = streams.get(id);
    if (stream == null) {
      if (!StreamIds.isBidirectional(id)) {
        engine.stopReading(id);
        return;
      }
      stream = newStream(id);
      listener.streamOpened(stream);
    }
    stream.read();
  }

  /** Ends the streams that the peer has abandoned, even if they are not being read or written. */
  private void endAbandoned() {
    for (long id : engine.abandoned()) {
      read(id);
      UdpStream stream = streams.get(id);
      if (stream != null) {
        stream.endIfStopped();
      }
    }
  }

  private void closeIfEngineEnded() {
    if (state != State.CLOSED && !isReadScheduled) {
      engine
          .end()
          .ifPresent(reason -> {
            sendAll(); // Tells the peer about the error.
            markClosed(reason);
          });
    }
  }

  /** Handles a socket error such as ICMP "port unreachable", which can be forged. */
  @Override
  public void refused(IOException cause) {
    LinkException reason = new LinkException(Kind.CONNECTION, cause.toString(), cause);
    if (state == State.OPEN) {
      listener.suspected(reason);
    } else {
      markClosed(reason);
    }
  }

  // Sending.

  /** Schedules a flush after the queued tasks, so that their writes share packets. */
  void flushSoon() {
    if (!isFlushScheduled) {
      isFlushScheduled = true;
      stack.execute(flush);
    }
  }

  /** Records that {@code stream} has more data to send than the engine currently accepts. */
  void blocked(UdpStream stream) {
    blocked.add(stream);
  }

  private void flush() {
    try {
      if (!blocked.isEmpty() && state == State.OPEN) {
        sendAll(); // The engine's pending data, such as retransmissions, goes first.
        writeBlocked();
      }
    } finally {
      isFlushScheduled = false;
    }
    if (state != State.CLOSED) {
      unacknowledgedPackets = 0;
      if (ackTimer != null) {
        ackTimer.cancel();
        ackTimer = null;
      }
      sendAll();
      openIfEstablished();
      setTimer();
    }
  }

  /** Resumes blocked streams until the engine accepts no more data. */
  private void writeBlocked() {
    List<UdpStream> writable = new ArrayList<>();
    for (long id : engine.writable()) {
      UdpStream stream = streams.get(id);
      if (stream != null && blocked.contains(stream)) {
        writable.add(stream);
      }
    }
    writable.sort(SEND_ORDER);
    for (UdpStream stream : writable) {
      if (blocked.remove(stream) && !stream.resumeWriting()) {
        return;
      }
    }
  }

  private void sendAll() {
    ByteBuffer packet = stack.packetOut;
    int count = 0;
    for (int size = engine.send(packet.clear()); size > 0; size = engine.send(packet.clear())) {
      socket.send(packet.limit(size), localAddress, engine.peer());
      if (++count == PACKETS_PER_ROUND) {
        flushSoon();
        return;
      }
    }
  }

  /**
   * Sets the timer for the engine's next timeout. An earlier timer is kept, and is rescheduled when
   * it fires.
   */
  private void setTimer() {
    long delayNanos = engine.timeoutNanos();
    if (delayNanos < 0 || state == State.OPENING) {
      closeIfEngineEnded();
    }
    if (delayNanos >= 0 && state != State.CLOSED && (timer == null || timer.isAfter(delayNanos))) {
      cancelTimer();
      timer = stack.startTimer(onTimer, delayNanos);
    }
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  private void onTimer() {
    timer = null;
    if (engine.timeoutNanos() == 0) {
      engine.onTimeout();
      endAbandoned();
      closeIfEngineEnded();
      flush();
    } else {
      setTimer(); // Do not flush: a delayed acknowledgement may still go out with data.
    }
  }

  // Streams.

  @Override
  public boolean mayOpenStream() {
    boolean isAllowed = state == State.OPEN && engine.mayOpenStream();
    awaitsStreamCredit |= !isAllowed;
    return isAllowed;
  }

  @Override
  public QuicStream openStream(QuicStream.Listener reader) {
    if (state != State.OPEN) {
      throw new LinkException(Kind.NOT_CONNECTED, "the connection is not open");
    }
    if (!engine.mayOpenStream()
        || !engine.send(nextStreamId, stack.streamOut.clear().limit(0), /* isLast= */ false)) {
      throw new LinkException(Kind.QUIC, "the peer allows no further stream now");
    }
    UdpStream stream = newStream(nextStreamId);
    nextStreamId += StreamIds.STEP;
    stream.start(reader);
    return stream;
  }

  private UdpStream newStream(long id) {
    UdpStream stream = new UdpStream(this, id);
    streams.put(id, stream);
    recycler.cancel();
    return stream;
  }

  /** Removes a stream that has ended in both directions. */
  void removeStream(UdpStream stream) {
    streams.remove(stream.id());
    blocked.remove(stream);
    if (state == State.OPEN) {
      recycler.onStreamEnded(stream.id(), streams.size());
    }
  }

  // Closing.

  @Override
  public void close() {
    closeAndNotifyPeer(new LinkException(Kind.CONNECTION, "the connection is closed"));
  }

  private void closeAndNotifyPeer(LinkException reason) {
    if (state != State.CLOSED) {
      sendAll();
      engine.close();
      sendAll();
      markClosed(reason);
    }
  }

  private void markClosed(LinkException reason) {
    if (state != State.CLOSED) {
      state = State.CLOSED;
      cancelTimer();
      recycler.cancel();
      stack.execute(() -> {
        engine.free(); // Deferred, because a caller may still be using the engine.
        whenClosed.run();
        listener.closed(reason);
        List.copyOf(streams.values()).forEach(UdpStream::onConnectionClosed);
      });
    }
  }
}
