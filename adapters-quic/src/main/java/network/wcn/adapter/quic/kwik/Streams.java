package network.wcn.adapter.quic.kwik;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import network.wcn.adapter.quic.QuicStack.Parameters;
import network.wcn.adapter.quic.udp.QuicEngine;
import network.wcn.adapter.quic.udp.StreamIds;
import org.jspecify.annotations.Nullable;
import tech.kwik.core.QuicConstants.TransportErrorCode;
import tech.kwik.core.frame.MaxDataFrame;
import tech.kwik.core.frame.MaxStreamDataFrame;
import tech.kwik.core.frame.MaxStreamsFrame;
import tech.kwik.core.frame.ResetStreamFrame;
import tech.kwik.core.frame.StopSendingFrame;
import tech.kwik.core.frame.StreamFrame;
import tech.kwik.core.impl.TransportError;
import tech.kwik.core.impl.TransportParameters;

/**
 * Opens and frees the streams of a connection, and enforces their shared limits. All streams are
 * bidirectional. Kwik's own streams are not used, because each blocks a thread, and they leak
 * credit when they are reset.
 *
 * <p>The methods that take no frame implement the stream methods of {@link QuicEngine}.
 *
 * @see "RFC 9000 sections 2 to 4"
 */
final class Streams {
  /** Kwik has 31 bits for a stream ID. */
  static final long MAX_ID = Integer.MAX_VALUE;

  /** The connection's window grows up to this size, unless it is larger from the start. */
  private static final long MAX_WINDOW_BYTES = 1 << 20;

  /** Determines the fragment limit, which is the largest window divided by this size. */
  private static final int MIN_AVERAGE_FRAGMENT_BYTES = 128;

  private record Stream(ReceivingPart input, SendingPart output) {}

  private final boolean isClient;
  private final SendQueue queue;
  private final BooleanSupplier hasRoom;

  // The limits that we impose on the peer.
  private final long streamWindowBytes;
  private final long maxStreamWindowBytes;
  private final ReceiveWindow dataWindow;
  private final ReceiveWindow peerStreamWindow;
  private final FragmentBudget fragments;

  // The limits that the peer imposes on us.
  private final SendCredit dataCredit = new SendCredit();
  private final SendCredit ownStreamCredit = new SendCredit();
  private long initialStreamCreditBytes;

  private final Map<Long, Stream> openStreams = new HashMap<>();

  /** Streams that the peer has opened implicitly, by using a later stream (section 3.2). */
  private final Set<Long> implicitlyOpened = new HashSet<>();

  // The events to report to the application.
  private final Set<Long> readable = new LinkedHashSet<>();
  private final Set<Long> blocked = new LinkedHashSet<>();
  private final Set<Long> stopped = new LinkedHashSet<>();
  private boolean hasLastReadEnded;

  /**
   * Creates the stream state of a new connection.
   *
   * @param queue the send queue of the application's packet number space
   * @param hasRoom whether the congestion window allows more data to be queued
   */
  Streams(boolean isClient, Parameters announced, SendQueue queue, BooleanSupplier hasRoom) {
    this.isClient = isClient;
    this.queue = queue;
    this.hasRoom = hasRoom;
    long maxWindowBytes = Math.max(announced.windowBytes(), MAX_WINDOW_BYTES);
    streamWindowBytes = announced.windowBytes() / 2;
    maxStreamWindowBytes = maxWindowBytes / 2;
    fragments = new FragmentBudget(maxWindowBytes / MIN_AVERAGE_FRAGMENT_BYTES);
    dataWindow =
        new ReceiveWindow(
            announced.windowBytes(),
            maxWindowBytes,
            TransportErrorCode.FLOW_CONTROL_ERROR,
            limit -> queue.add(new MaxDataFrame(limit)));
    peerStreamWindow =
        new ReceiveWindow(
            announced.streams(),
            announced.streams(),
            TransportErrorCode.STREAM_LIMIT_ERROR,
            limit -> queue.add(new MaxStreamsFrame(limit, /* appliesToBidirectional= */ true)));
  }

  /** Returns how much the peer may send on a new stream. */
  long streamWindowBytes() {
    return streamWindowBytes;
  }

  // Input from the peer. A frame that violates a limit causes a TransportError.

  /** Applies the limits in the peer's transport parameters. */
  void onPeerLimits(TransportParameters peer) {
    dataCredit.raise(peer.getInitialMaxData());
    ownStreamCredit.raise(peer.getInitialMaxStreamsBidi());
    // In this network only clients open streams.
    initialStreamCreditBytes =
        isClient
            ? peer.getInitialMaxStreamDataBidiRemote()
            : peer.getInitialMaxStreamDataBidiLocal();
  }

  void onStream(StreamFrame frame) throws TransportError {
    Stream stream = find(frame.getStreamId());
    if (stream != null) {
      stream.input().onData(frame);
      onInput(frame.getStreamId(), stream);
    }
  }

  void onResetStream(ResetStreamFrame frame) throws TransportError {
    Stream stream = find(frame.getStreamId());
    if (stream != null) {
      stream.input().onReset(frame);
      onInput(frame.getStreamId(), stream);
    }
  }

  private void onInput(long id, Stream stream) {
    if (stream.input().isBeingRead()) {
      readable.add(id);
    }
    freeIfClosed(id, stream);
  }

  void onStopSending(StopSendingFrame frame) throws TransportError {
    long id = frame.getStreamId();
    Stream stream = find(id);
    if (stream != null && !stream.output().isClosed()) {
      stream.output().reset(frame.getErrorCode());
      blocked.remove(id);
      stopped.add(id);
      freeIfClosed(id, stream);
    }
  }

  void onMaxData(MaxDataFrame frame) {
    dataCredit.raise(frame.getMaxData());
  }

  void onMaxStreamData(MaxStreamDataFrame frame) throws TransportError {
    Stream stream = find(frame.getStreamId());
    if (stream != null) {
      stream.output().raiseLimit(frame.getMaxData());
    }
  }

  void onMaxStreams(MaxStreamsFrame frame) {
    if (frame.isAppliesToBidirectional()) {
      ownStreamCredit.raise(frame.getMaxStreams());
    }
  }

  // Opening and freeing.

  /**
   * Returns the stream that a frame refers to, opening it if it is new, or null if it has been
   * freed.
   */
  private @Nullable Stream find(long id) throws TransportError {
    if (!StreamIds.isBidirectional(id)) {
      throw new TransportError(TransportErrorCode.STREAM_LIMIT_ERROR, "a unidirectional stream");
    }
    if (isOurs(id) && StreamIds.index(id) >= ownStreamCredit.used()) {
      throw new TransportError(TransportErrorCode.STREAM_STATE_ERROR, "we have not opened it");
    }
    long newStreams = isOurs(id) ? 0 : StreamIds.index(id) + 1 - peerStreamWindow.received();
    if (newStreams > 0) {
      peerStreamWindow.receive(newStreams);
      for (long i = 0; i < newStreams; i++) {
        implicitlyOpened.add(id - i * StreamIds.STEP);
      }
    }
    if (implicitlyOpened.remove(id)) {
      create(id);
    }
    return openStreams.get(id);
  }

  private boolean isOurs(long id) {
    return StreamIds.isClientInitiated(id) == isClient;
  }

  private void create(long id) {
    int shortId = Math.toIntExact(id);
    ReceiveWindow window =
        new ReceiveWindow(
            streamWindowBytes,
            maxStreamWindowBytes,
            TransportErrorCode.FLOW_CONTROL_ERROR,
            limit -> queue.add(new MaxStreamDataFrame(shortId, limit)));
    SendingPart output = new SendingPart(shortId, queue, dataCredit);
    output.raiseLimit(initialStreamCreditBytes);
    openStreams.put(id, new Stream(new ReceivingPart(fragments, window, dataWindow), output));
  }

  /** Frees a stream whose parts are both closed, which lets the peer open another. */
  private void freeIfClosed(long id, Stream stream) {
    if (stream.input().isClosed() && stream.output().isClosed()) {
      openStreams.remove(id);
      if (!isOurs(id)) {
        peerStreamWindow.consume(1);
      }
    }
  }

  // Calls from the application.

  boolean mayOpen() {
    return ownStreamCredit.available() > 0;
  }

  long[] takeReadable() {
    return take(readable);
  }

  long[] takeStopped() {
    return take(stopped);
  }

  private static long[] take(Set<Long> ids) {
    long[] taken = ids.stream().mapToLong(Long::longValue).toArray();
    ids.clear();
    return taken;
  }

  long[] writable() {
    return blocked.stream().filter(this::mayWrite).mapToLong(Long::longValue).toArray();
  }

  private boolean mayWrite(long id) {
    Stream stream = openStreams.get(id);
    return stream != null && stream.output().availableBytes() > 0 && hasRoom.getAsBoolean();
  }

  boolean isOutputClosed(long id) {
    Stream stream = openStreams.get(id);
    return stream == null || stream.output().isClosed();
  }

  int read(long id, ByteBuffer bytes) {
    Stream stream = openStreams.get(id);
    if (stream == null) {
      return QuicEngine.RESET;
    }
    int size = stream.input().read(bytes);
    hasLastReadEnded = stream.input().isClosed();
    if (hasLastReadEnded) {
      readable.remove(id);
    }
    freeIfClosed(id, stream);
    return size;
  }

  boolean hasLastReadEnded() {
    return hasLastReadEnded;
  }

  boolean write(long id, ByteBuffer bytes, boolean isLast) {
    if (isOurs(id) && StreamIds.index(id) == ownStreamCredit.used()) {
      ownStreamCredit.use(1);
      create(id);
    }
    // If the stream blocks again, it goes to the end of the queue, so that streams take turns.
    blocked.remove(id);
    Stream stream = openStreams.get(id);
    if (stream == null || stream.output().isClosed()) {
      stopped.remove(id);
      return false;
    }
    stream.output().write(bytes, isLast, hasRoom);
    if (bytes.hasRemaining()) {
      blocked.add(id);
    }
    freeIfClosed(id, stream);
    return true;
  }

  void stopReading(long id) {
    readable.remove(id);
    Stream stream = openStreams.get(id);
    if (stream != null && stream.input().isBeingRead()) {
      queue.add(new StopSendingFrame(Kwik.VERSION, Math.toIntExact(id), 0L));
      stream.input().discard();
      freeIfClosed(id, stream);
    }
  }

  void reset(long id) {
    blocked.remove(id);
    stopped.remove(id);
    Stream stream = openStreams.get(id);
    if (stream != null) {
      stream.output().reset(0);
      freeIfClosed(id, stream);
    }
  }
}
