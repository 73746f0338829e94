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
 */
@SuppressWarnings("NullAway.Init") // The listener is set before anything happens.
final class UdpConnection implements QuicConnection, UdpSocket.Reader {
  private enum State {
    OPENING,
    OPEN,
    CLOSED
  }

  /** After so many packets other connections have their turn. */
  private static final int PACKETS_PER_ROUND = 64;

  /** So many packets may wait to be acknowledged; peers expect to hear of every second one. */
  private static final int MAX_UNACKNOWLEDGED = 1;

  /** How long they may wait, less than the 25 ms that peers expect. */
  private static final long ACKNOWLEDGEMENT_NANOS = 15_000_000;

  /** A peer can make the round trip seem as long as it likes, and time limits follow it. */
  private static final long MAX_ROUND_TRIP_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Asking the engine for the round trip is too slow to do it for each call. */
  private static final long ROUND_TRIP_CACHE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /**
   * Large requests and answers go last, and one after another. If they took turns on a slow path,
   * all of them would be late. The other streams keep the engine's order.
   */
  private static final Comparator<UdpStream> SEND_ORDER =
      Comparator.comparingLong(stream -> stream.endsWithLargePiece() ? stream.id() : -1);

  final UdpStack stack;
  final QuicEngine engine;
  private final UdpSocket socket;
  private final InetAddress own;
  private final Retirement retirement;
  private Listener listener;
  private Runnable whenClosed;
  private State state = State.OPENING;

  private final Map<Long, UdpStream> streams = new HashMap<>();

  /** Streams with more to send than the engine takes now. */
  private final Set<UdpStream> blocked = new LinkedHashSet<>();

  private long nextStream;
  private boolean wantsStreams;

  // What happens in each round of the event thread, made only once.
  private final Runnable readAll = this::readAll;
  private final Runnable flush = this::flush;
  private final Runnable wake = this::wake;
  private boolean isReadDue;
  private boolean isFlushDue;
  private UdpStack.@Nullable Timer timer;

  /** What has come since we sent something. */
  private int unacknowledged;

  private UdpStack.@Nullable Timer acknowledgement;

  private long roundTripNanos;
  private long roundTripReadNanos;

  UdpConnection(UdpStack stack, UdpSocket socket, Route route, QuicStack.Parameters parameters) {
    this.stack = stack;
    this.socket = socket;
    this.own = route.own().getAddress();
    this.engine = stack.newEngine(route, parameters);
    this.nextStream = StreamIds.first(route.isClient());
    this.retirement = new Retirement(stack, parameters.priority() == Priority.LOW, this::close);
  }

  /** Begins the handshake. */
  void begin(Listener who, Runnable atTheEnd) {
    listener = who;
    whenClosed = atTheEnd;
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

  // What comes.

  @Override
  public void received(ByteBuffer packet, InetSocketAddress from) {
    if (state == State.CLOSED || !packet.hasRemaining()) {
      return;
    }
    unacknowledged++;
    if (engine.receive(packet, from)) {
      sendAll();
    }
    if (!isReadDue) {
      isReadDue = true;
      stack.execute(readAll);
    }
  }

  /** Hands on what the packets of this round have brought. */
  private void readAll() {
    isReadDue = false;
    if (state == State.CLOSED) {
      return;
    }
    listener.onPacket();
    openIfProven();
    if (state == State.OPEN) {
      for (long number : engine.readable()) {
        read(number);
      }
      endAbandoned();
    }
    if (wantsStreams && mayOpenStream()) {
      wantsStreams = false;
      listener.streamLimitChanged();
    }
    endIfOver();
    acknowledgeSoon();
  }

  /**
   * Waits a moment, because data that goes to the peer takes the acknowledgement along. But if a
   * stream is blocked, the peer may just have made room for it.
   */
  private void acknowledgeSoon() {
    if (state != State.OPEN || !blocked.isEmpty() || unacknowledged > MAX_UNACKNOWLEDGED) {
      flushSoon();
    } else if (acknowledgement == null) {
      acknowledgement = stack.timer(flush, ACKNOWLEDGEMENT_NANOS);
    }
  }

  private void openIfProven() {
    if (state != State.OPENING || !engine.isEstablished()) {
      return;
    }
    state = State.OPEN;
    Optional<Bytes> certificate = engine.peerCertificate();
    if (certificate.isPresent()) {
      listener.opened(certificate.get());
    } else {
      leave(new LinkException(Kind.EXTRACT_PEER_ID, "the peer shows no certificate"));
    }
  }

  private void read(long number) {
    if (state != State.OPEN) {
      return;
    }
    UdpStream stream = streams.get(number);
    if (stream == null) {
      if (!StreamIds.isBidirectional(number)) {
        engine.stopReading(number);
        return;
      }
      stream = newStream(number);
      listener.streamOpened(stream);
    }
    stream.read();
  }

  /** Ends what the peer has given up, also where nobody reads or writes at the moment. */
  private void endAbandoned() {
    for (long number : engine.abandoned()) {
      read(number);
      UdpStream stream = streams.get(number);
      if (stream != null) {
        stream.endIfStopped();
      }
    }
  }

  private void endIfOver() {
    if (state != State.CLOSED && !isReadDue) {
      engine
          .end()
          .ifPresent(why -> {
            sendAll(); // Tells the peer what is wrong.
            over(why);
          });
    }
  }

  /** Handles an error such as that nobody listens at the peer's address; it can be forged. */
  @Override
  public void refused(IOException cause) {
    LinkException why = new LinkException(Kind.CONNECTION, cause.toString(), cause);
    if (state == State.OPEN) {
      listener.suspected(why);
    } else {
      over(why);
    }
  }

  // What we send.

  /** Sends what is due after the current tasks, so that it leaves together. */
  void flushSoon() {
    if (!isFlushDue) {
      isFlushDue = true;
      stack.execute(flush);
    }
  }

  /** Notes that {@code stream} has more to send than the engine takes now. */
  void blocked(UdpStream stream) {
    blocked.add(stream);
  }

  private void flush() {
    try {
      if (!blocked.isEmpty() && state == State.OPEN) {
        sendAll(); // What the engine has already, such as retransmissions, goes first.
        writeBlocked();
      }
    } finally {
      isFlushDue = false;
    }
    if (state != State.CLOSED) {
      unacknowledged = 0;
      if (acknowledgement != null) {
        acknowledgement.cancel();
        acknowledgement = null;
      }
      sendAll();
      openIfProven();
      setTimer();
    }
  }

  /** Lets blocked streams write on until the path is full. */
  private void writeBlocked() {
    List<UdpStream> writable = new ArrayList<>();
    for (long number : engine.writable()) {
      UdpStream stream = streams.get(number);
      if (stream != null && blocked.contains(stream)) {
        writable.add(stream);
      }
    }
    writable.sort(SEND_ORDER);
    for (UdpStream stream : writable) {
      if (blocked.remove(stream) && !stream.writeOn()) {
        return;
      }
    }
  }

  private void sendAll() {
    ByteBuffer packet = stack.packetOut;
    int count = 0;
    for (int size = engine.send(packet.clear()); size > 0; size = engine.send(packet.clear())) {
      socket.send(packet.limit(size), own, engine.peer());
      if (++count == PACKETS_PER_ROUND) {
        flushSoon();
        return;
      }
    }
  }

  /** Wakes the engine when it wants to be; an earlier timer stays, and is set anew when it runs. */
  private void setTimer() {
    long wait = engine.timeoutNanos();
    if (wait < 0 || state == State.OPENING) {
      endIfOver();
    }
    if (wait >= 0 && state != State.CLOSED && (timer == null || timer.isAfter(wait))) {
      cancelTimer();
      timer = stack.timer(wake, wait);
    }
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  private void wake() {
    timer = null;
    if (engine.timeoutNanos() == 0) {
      engine.onTimeout();
      endAbandoned();
      endIfOver();
      flush();
    } else {
      setTimer(); // A flush would send an acknowledgement that may still travel with data.
    }
  }

  // Streams.

  @Override
  public boolean mayOpenStream() {
    boolean isAllowed = state == State.OPEN && engine.mayOpenStream();
    wantsStreams |= !isAllowed;
    return isAllowed;
  }

  @Override
  public QuicStream openStream(QuicStream.Listener reader) {
    if (state != State.OPEN) {
      throw new LinkException(Kind.NOT_CONNECTED, "the connection is not open");
    }
    if (!engine.mayOpenStream()
        || !engine.send(nextStream, stack.streamOut.clear().limit(0), false)) {
      throw new LinkException(Kind.QUIC, "the peer allows no further stream now");
    }
    UdpStream stream = newStream(nextStream);
    nextStream += StreamIds.STEP;
    stream.start(reader);
    return stream;
  }

  private UdpStream newStream(long number) {
    UdpStream stream = new UdpStream(this, number);
    streams.put(number, stream);
    retirement.cancel();
    return stream;
  }

  /** Forgets a stream. */
  void ended(UdpStream stream) {
    streams.remove(stream.id());
    blocked.remove(stream);
    if (state == State.OPEN) {
      retirement.streamEnded(stream.id(), streams.size());
    }
  }

  // The end.

  @Override
  public void close() {
    leave(new LinkException(Kind.CONNECTION, "the connection is closed"));
  }

  private void leave(LinkException why) {
    if (state != State.CLOSED) {
      sendAll();
      engine.close();
      sendAll();
      over(why);
    }
  }

  private void over(LinkException why) {
    if (state != State.CLOSED) {
      state = State.CLOSED;
      cancelTimer();
      retirement.cancel();
      stack.execute(() -> {
        engine.free(); // Not before, because it may be in use further up.
        whenClosed.run();
        listener.closed(why);
        List.copyOf(streams.values()).forEach(UdpStream::end);
      });
    }
  }
}
