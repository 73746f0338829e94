package io.netty.handler.codec.quic;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import network.wcn.adapter.quic.udp.QuicEngine;
import network.wcn.adapter.quic.udp.StreamIds;
import org.jspecify.annotations.NullMarked;

/**
 * Reads and writes the streams of a quiche connection, and ensures that quiche frees every stream,
 * however it ends.
 *
 * <p>A stream releases its memory and its credit (MAX_STREAMS) only when it is freed. Quiche frees
 * a stream that has ended in both directions only when its end is read, when one of its frames is
 * acknowledged, or when STOP_SENDING is reported to a writer. That misses three cases, which a
 * periodic sweep handles:
 *
 * <ul>
 *   <li>STOP_SENDING arrives after our last write. The sweep queries the capacity of every writable
 *       stream, which makes quiche report it.
 *   <li>The peer ends the stream after we have stopped reading. One of our frames must be
 *       acknowledged after that, so we delay our RESET_STREAM until the peer's end arrives, or send
 *       our FIN again.
 *   <li>RESET_STREAM arrives after an unread FIN. Quiche drops the data and reports nothing, so the
 *       sweep looks for streams that quiche considers finished although we have not read their end.
 * </ul>
 *
 * <p>Any packet may cause one of these cases, but few do. The interval between sweeps therefore
 * doubles after each sweep that finds nothing, and returns to its minimum when a stream is
 * abandoned.
 *
 * @see "RFC 9000 sections 3 and 4.6"
 */
@NullMarked
final class QuicheStreams {
  /** A sweep costs time for each open stream, so a busy connection does not sweep per packet. */
  private static final long MIN_SWEEP_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** The longest delay before an abandoned stream is detected. */
  private static final long MAX_SWEEP_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(160);

  /** How long we delay our RESET_STREAM if the peer does not react to STOP_SENDING. */
  private static final long MAX_RESET_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /**
   * How long we wait after RESET_STREAM before we send a FIN. A FIN that overtook a lost
   * RESET_STREAM would make a truncated stream look complete.
   */
  private static final long MIN_FIN_AFTER_RESET_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final int ITERATOR_BATCH = 64;
  private static final long NEVER = Long.MAX_VALUE;
  private static final long[] NO_STREAMS = {};

  private enum Input {
    OPEN,
    /** We have read its FIN or RESET_STREAM. */
    ENDED,
    /** We have stopped reading. Quiche discards further data, including the stream's end. */
    DISCARDED
  }

  private enum Output {
    OPEN,
    FINISHED,
    RESET_DELAYED,
    RESET,
    /** The peer's STOP_SENDING was reported to our caller. Quiche replies with RESET_STREAM. */
    STOPPED
  }

  private static final class Stream {
    Input input = Input.OPEN;
    Output output = Output.OPEN;

    /** When the output became {@code RESET_DELAYED} or {@code RESET}. */
    long resetNanos;
  }

  private final QuicheQuicConnection connection;
  private final LongSupplier clock;

  /**
   * Tracks each stream until our caller has seen both directions end and quiche is certain to free
   * it.
   */
  private final Map<Long, Stream> streams = new HashMap<>();

  /** Where quiche writes whether a read reached the end (1 byte), and an error code (8 bytes). */
  private final ByteBuf readResult = Unpooled.directBuffer(1 + Long.BYTES);

  private final long[] batch = new long[ITERATOR_BATCH];

  /**
   * The bytes of congestion window used by previously queued data since the last packet was
   * received. Quiche still offers this capacity to writers, so without this correction its backlog
   * would grow with each retransmission.
   */
  private long backlogSentBytes;

  private long sweepIntervalNanos = MIN_SWEEP_INTERVAL_NANOS;
  private long lastSweepNanos;
  private long nextSweepNanos = NEVER;

  QuicheStreams(QuicheQuicConnection connection, LongSupplier clock) {
    this.connection = connection;
    this.clock = clock;
    this.lastSweepNanos = clock.getAsLong() - MIN_SWEEP_INTERVAL_NANOS;
  }

  private long pointer() {
    return QuichePointers.of(connection);
  }

  void free() {
    readResult.release();
  }

  boolean mayOpen() {
    return Quiche.quiche_conn_peer_streams_left_bidi(pointer()) > 0;
  }

  long[] readable() {
    return ids(Quiche.quiche_conn_readable(pointer()));
  }

  long[] writable() {
    return ids(Quiche.quiche_conn_writable(pointer()));
  }

  private long[] ids(long iterator) {
    if (iterator == -1) {
      return NO_STREAMS;
    }
    try {
      int count = Quiche.quiche_stream_iter_next(iterator, batch);
      long[] ids = Arrays.copyOf(batch, count);
      while (count == batch.length) {
        count = Quiche.quiche_stream_iter_next(iterator, batch);
        int previousLength = ids.length;
        ids = Arrays.copyOf(ids, previousLength + count);
        System.arraycopy(batch, 0, ids, previousLength, count);
      }
      return ids;
    } finally {
      Quiche.quiche_stream_iter_free(iterator);
    }
  }

  int read(long id, ByteBuffer bytes) {
    Stream stream = stream(id);
    long result = readResult.setByte(0, 0).memoryAddress();
    int size =
        Quiche.quiche_conn_stream_recv(
            pointer(), id, QuichePointers.of(bytes), bytes.capacity(), result, result + 1);
    if (size == Quiche.QUICHE_ERR_DONE) {
      if (!isInputFinished(id)) {
        return 0;
      }
      // The peer reset the stream after its FIN. Stop reading, or quiche would report the stream as
      // readable forever.
      stopReading(id);
      return QuicEngine.RESET;
    }
    if (size < 0 || hasReadFin()) {
      stream.input = Input.ENDED;
      onDirectionEnded(id, stream);
    }
    return size < 0 ? QuicEngine.RESET : size;
  }

  boolean hasReadFin() {
    return readResult.getBoolean(0);
  }

  boolean write(long id, ByteBuffer bytes, boolean isLast) {
    Stream stream = stream(id);
    long from = QuichePointers.of(bytes) + bytes.position();
    int offered = writableBytes(id, bytes.remaining());
    boolean isFin = isLast && offered == bytes.remaining();
    int size = Quiche.quiche_conn_stream_send(pointer(), id, from, offered, isFin);
    bytes.position(bytes.position() + Math.max(0, size));
    backlogSentBytes -= Math.max(0, size);
    boolean isPeerReading = size >= 0 || (size == Quiche.QUICHE_ERR_DONE && capacity(id) >= 0);
    if (!isPeerReading || (isLast && !bytes.hasRemaining())) {
      stream.output = isPeerReading ? Output.FINISHED : Output.STOPPED;
      onDirectionEnded(id, stream);
    }
    return isPeerReading;
  }

  /**
   * Returns how many of {@code wantedBytes} to pass to quiche now. Small writes are never limited.
   */
  private int writableBytes(long id, int wantedBytes) {
    if (backlogSentBytes <= 0 || wantedBytes <= QuicEngine.MAX_PACKET_BYTES) {
      return wantedBytes;
    }
    long capacity = capacity(id);
    return capacity < 0 ? wantedBytes : Math.clamp(capacity - backlogSentBytes, 0, wantedBytes);
  }

  void packetReceived() {
    backlogSentBytes = 0;
    sweepSoon();
  }

  /**
   * Adds a sent packet to {@link #backlogSentBytes}. Only full packets count, because the peer is
   * certain to acknowledge them, which resets the count and lets blocked writers continue.
   */
  void packetSent(int sizeBytes) {
    if (sizeBytes >= QuicEngine.MIN_PACKET_BYTES) {
      backlogSentBytes += sizeBytes;
    }
  }

  void stopReading(long id) {
    Quiche.quiche_conn_stream_shutdown(pointer(), id, Quiche.QUICHE_SHUTDOWN_READ, 0);
    if (StreamIds.isBidirectional(id)) {
      Stream stream = stream(id);
      stream.input = Input.DISCARDED;
      onDirectionEnded(id, stream);
    }
  }

  void reset(long id) {
    Stream stream = stream(id);
    if (stream.input == Input.DISCARDED) {
      stream.output = Output.RESET_DELAYED;
      stream.resetNanos = clock.getAsLong();
    } else {
      sendReset(id, stream);
    }
    onDirectionEnded(id, stream);
  }

  private void sendReset(long id, Stream stream) {
    Quiche.quiche_conn_stream_shutdown(pointer(), id, Quiche.QUICHE_SHUTDOWN_WRITE, 0);
    stream.output = Output.RESET;
    stream.resetNanos = clock.getAsLong();
  }

  boolean isStopped(long id) {
    if (capacity(id) >= 0) {
      return false;
    }
    Stream stream = stream(id);
    stream.output = Output.STOPPED;
    onDirectionEnded(id, stream);
    return true;
  }

  private Stream stream(long id) {
    return streams.computeIfAbsent(id, unused -> new Stream());
  }

  /** Removes the stream, or schedules a sweep for it, once both of its directions have ended. */
  private void onDirectionEnded(long id, Stream stream) {
    if (stream.output == Output.OPEN) {
      return;
    }
    switch (stream.input) {
      case OPEN -> {}
      case ENDED -> streams.remove(id);
      case DISCARDED -> {
        resetSweepInterval();
        sweepSoon();
      }
    }
  }

  // The sweep.

  /** Schedules a sweep, after an event whose effect only a sweep would detect. */
  private void sweepSoon() {
    sweepAt(lastSweepNanos + sweepIntervalNanos);
  }

  private void resetSweepInterval() {
    sweepIntervalNanos = MIN_SWEEP_INTERVAL_NANOS;
  }

  private void sweepAt(long time) {
    nextSweepNanos = Math.min(nextSweepNanos, time);
  }

  /** Returns the time until {@link #abandoned} has work, or -1 if it has none. */
  long timeoutNanos() {
    return nextSweepNanos == NEVER ? -1 : Math.max(0, nextSweepNanos - clock.getAsLong());
  }

  long[] abandoned() {
    long now = clock.getAsLong();
    if (now < nextSweepNanos) {
      return NO_STREAMS;
    }
    lastSweepNanos = now;
    nextSweepNanos = NEVER;
    sweepIntervalNanos = Math.min(2 * sweepIntervalNanos, MAX_SWEEP_INTERVAL_NANOS);
    Set<Long> abandoned = new LinkedHashSet<>();
    for (long id : writable()) {
      if (isNewlyStopped(id)) {
        abandoned.add(id);
      }
    }
    for (long id : streams.keySet().toArray(new Long[0])) {
      Stream stream = stream(id);
      if (stream.input == Input.DISCARDED) {
        resetSweepInterval();
        release(id, stream, now);
      } else if (stream.input == Input.OPEN && isInputFinished(id)) {
        resetSweepInterval();
        abandoned.add(id);
      }
    }
    return abandoned.isEmpty()
        ? NO_STREAMS
        : abandoned.stream().mapToLong(Long::longValue).toArray();
  }

  /**
   * Returns whether a writable stream received a STOP_SENDING that our caller has not seen. As a
   * side effect, quiche frees the stream if it is stopped and its input has ended.
   */
  private boolean isNewlyStopped(long id) {
    boolean isStopped = capacity(id) < 0;
    if (isStopped) {
      resetSweepInterval();
    }
    if (!streams.containsKey(id) && isStopped && isFreed(id)) {
      return false;
    }
    return stream(id).output == Output.OPEN && isStopped;
  }

  /** Makes quiche free a stream whose input is being discarded, as soon as that is possible. */
  private void release(long id, Stream stream, long now) {
    boolean isInputFinished = isInputFinished(id);
    long sinceReset = now - stream.resetNanos;
    switch (stream.output) {
      case OPEN -> {}
      case RESET_DELAYED -> {
        if (isInputFinished) {
          sendReset(id, stream);
          streams.remove(id);
        } else if (sinceReset >= MAX_RESET_DELAY_NANOS) {
          sendReset(id, stream);
        } else {
          sweepAt(stream.resetNanos + MAX_RESET_DELAY_NANOS);
        }
      }
      case RESET -> {
        if (isInputFinished && sinceReset >= MIN_FIN_AFTER_RESET_NANOS) {
          sendFinAndRemove(id);
        } else if (isInputFinished) {
          sweepAt(stream.resetNanos + MIN_FIN_AFTER_RESET_NANOS);
        }
      }
      case FINISHED, STOPPED -> {
        if (isInputFinished) {
          sendFinAndRemove(id);
        }
      }
    }
  }

  /**
   * Sends a FIN, and stops tracking the stream. Quiche frees the stream when the FIN is
   * acknowledged, or at once if it is stopped.
   */
  private void sendFinAndRemove(long id) {
    Quiche.quiche_conn_stream_send(pointer(), id, readResult.memoryAddress(), 0, /* fin= */ true);
    streams.remove(id);
  }

  /** Returns whether all input has arrived and been read. True for a freed stream. */
  private boolean isInputFinished(long id) {
    return Quiche.quiche_conn_stream_finished(pointer(), id);
  }

  private boolean isFreed(long id) {
    return capacity(id) == Quiche.QUICHE_ERR_INVALID_STREAM_STATE;
  }

  /** Returns how many bytes can be written to the stream now, or a negative error code. */
  private long capacity(long id) {
    return Quiche.quiche_conn_stream_capacity(pointer(), id);
  }
}
