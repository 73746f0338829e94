package network.wcn.adapter.quic;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import network.wcn.domain.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Writes messages to a shared stream (one QUIC stream that multiplexes many calls), and batches
 * those that are ready at the same time.
 *
 * <p>Large payloads are written in parts, so that a small message waits for at most one part. While
 * the peer reads slowly, requests are queued here, and a queued request whose call has ended is
 * never sent.
 */
final class SharedOutbox {
  /** How many bytes of requests may wait for a slow peer; further calls fail at once. */
  static final int MAX_BYTES = 32 << 20;

  /**
   * Up to this backlog, small requests are written even if the stream is blocked, so that a fast
   * peer never waits for us.
   */
  private static final int WRITE_AHEAD_BYTES = 1 << 20;

  /** How several large payloads share the stream. */
  enum LargePayloads {
    /** Round-robin, part by part, so that no payload waits for a much larger one. */
    IN_TURNS,

    /**
     * One after another, so that some arrive in time on a slow path, and the peer buffers only one.
     */
    IN_ORDER
  }

  private final LargePayloads order;
  private final QuicStack stack;
  private final QuicStream stream;
  private final @Nullable PeerUsage usage;
  private final Runnable onWritten;

  /** The next part of each large payload. */
  private final Deque<Batch> largeParts = new ArrayDeque<>();

  private List<Message> smallMessages = new ArrayList<>();

  /** The callbacks of sent or discarded responses, which run after the current writes. */
  private List<Runnable> afterSending = new ArrayList<>();

  private long unsentBytes;
  private boolean isFlushScheduled;

  /**
   * Creates the outbox of one stream.
   *
   * @param usage accounts for the unsent responses on a server, and is null on a client
   * @param onWritten runs after each completed write
   */
  SharedOutbox(
      QuicStack stack,
      QuicStream stream,
      @Nullable PeerUsage usage,
      LargePayloads order,
      Runnable onWritten) {
    this.order = order;
    this.stack = stack;
    this.stream = stream;
    this.usage = usage;
    this.onWritten = onWritten;
  }

  /**
   * Sends a request.
   *
   * @param isAwaited whether the caller still waits for the response
   */
  void sendRequest(
      int callId, int method, int budgetMicros, Bytes payload, BooleanSupplier isAwaited) {
    add(
        new Message(
            SharedStreamFormat.REQUEST,
            callId,
            method,
            budgetMicros,
            payload,
            isAwaited,
            () -> {}));
  }

  /** Returns whether the queue has room for a request of this size. */
  boolean hasRoomFor(int bytes) {
    if (unsentBytes + bytes > MAX_BYTES) {
      dropAbandonedRequests();
    }
    return unsentBytes + bytes <= MAX_BYTES;
  }

  private void dropAbandonedRequests() {
    smallMessages.removeIf(this::releaseIfAbandoned);
    largeParts.removeIf(next -> next.offset == 0 && releaseIfAbandoned(next.messages.getFirst()));
  }

  private boolean releaseIfAbandoned(Message message) {
    if (message.isAwaited.getAsBoolean()) {
      return false;
    }
    release(message);
    return true;
  }

  /**
   * Sends a response. {@code whenSent} runs once QUIC has accepted all of it, or it is discarded.
   */
  void sendResponse(int callId, Bytes payload, Runnable whenSent) {
    add(new Message(SharedStreamFormat.RESPONSE, callId, 0, 0, payload, () -> true, whenSent));
  }

  void sendFailure(int callId) {
    add(new Message(SharedStreamFormat.FAILURE, callId, 0, 0, Bytes.empty(), () -> true, () -> {}));
  }

  private void add(Message message) {
    unsentBytes += message.size();
    if (message.payload.size() <= SharedStreamFormat.MAX_UNSPLIT_BYTES) {
      smallMessages.add(message);
    } else {
      largeParts.add(new Batch(List.of(message), 0, SharedStreamFormat.PART_BYTES));
    }
    if (!isFlushScheduled) {
      isFlushScheduled = true;
      stack.execute(this::flush);
    }
  }

  /**
   * Writes newly queued messages. Also called right after a read, so that they share a packet with
   * the acknowledgement.
   */
  void flush() {
    if (isFlushScheduled) {
      isFlushScheduled = false;
      writeWaiting();
    }
  }

  /** Writes queued messages, large payloads in parts, for as long as the stream accepts more. */
  void writeWaiting() {
    boolean isServer = usage != null;
    if (isServer || unsentBytes <= WRITE_AHEAD_BYTES || stream.isWritable()) {
      dropAbandonedRequests();
      if (!smallMessages.isEmpty()) {
        List<Message> due = smallMessages;
        smallMessages = new ArrayList<>();
        write(new Batch(due, 0, SharedStreamFormat.MAX_UNSPLIT_BYTES));
      }
    }
    while (!largeParts.isEmpty() && stream.isWritable()) {
      Batch next = largeParts.remove();
      if (!next.messages.getFirst().endsWithin(next.offset, next.maxPartBytes)) {
        Batch rest = new Batch(next.messages, next.offset + next.maxPartBytes, next.maxPartBytes);
        switch (order) {
          case IN_TURNS -> largeParts.addLast(rest);
          case IN_ORDER -> largeParts.addFirst(rest);
        }
      }
      write(next);
    }
  }

  private void write(Batch batch) {
    if (usage != null) {
      usage.onWriteStart();
    }
    stream.write(batch);
  }

  /** Returns how many bytes QUIC has not accepted yet. */
  long unsentBytes() {
    return unsentBytes;
  }

  /** Drops all messages that were not written. */
  void discard() {
    smallMessages.forEach(this::release);
    largeParts.forEach(next -> next.messages.forEach(this::release));
    smallMessages.clear();
    largeParts.clear();
  }

  private void release(Message message) {
    unsentBytes -= message.size();
    if (usage != null && message.kind == SharedStreamFormat.RESPONSE) {
      usage.releaseAnswer(PeerUsage.chargedBytes(message.payload.size()));
      if (afterSending.isEmpty()) {
        // Deferred, because the callbacks must not write while the stream is being written.
        stack.execute(this::runAfterSending);
      }
      afterSending.add(message.whenSent);
    }
  }

  private void runAfterSending() {
    List<Runnable> due = afterSending;
    afterSending = new ArrayList<>();
    due.forEach(Runnable::run);
  }

  /** Messages, or one part of a large one, that are written at once. */
  private final class Batch implements QuicStream.Chunk {
    private final List<Message> messages;
    private final int offset;
    private final int maxPartBytes;
    private final int size;

    Batch(List<Message> messages, int offset, int maxPartBytes) {
      this.messages = messages;
      this.offset = offset;
      this.maxPartBytes = maxPartBytes;
      int sum = 0;
      for (Message message : messages) {
        sum += message.partSize(offset, maxPartBytes);
      }
      this.size = sum;
    }

    @Override
    public int size() {
      return size;
    }

    @Override
    public void writeTo(ByteBuffer out) {
      for (Message message : messages) {
        message.writePart(out, offset, maxPartBytes);
      }
    }

    @Override
    public void onWriteComplete(boolean isSuccess) {
      if (usage != null) {
        usage.onWriteEnd();
      }
      for (Message message : messages) {
        if (message.endsWithin(offset, maxPartBytes)) {
          release(message);
        }
      }
      onWritten.run();
    }
  }

  private record Message(
      int kind,
      int callId,
      int method,
      int budgetMicros,
      Bytes payload,
      BooleanSupplier isAwaited,
      Runnable whenSent) {
    int size() {
      return SharedStreamFormat.HEADER_BYTES + payload.size();
    }

    /** Returns the size of the part that begins at {@code offset}, with its header. */
    int partSize(int offset, int maxPartBytes) {
      int extra = kind == SharedStreamFormat.REQUEST ? SharedStreamFormat.REQUEST_EXTRA_BYTES : 0;
      return SharedStreamFormat.HEADER_BYTES
          + extra
          + Math.min(maxPartBytes, payload.size() - offset);
    }

    boolean endsWithin(int offset, int maxPartBytes) {
      return payload.size() - offset <= maxPartBytes;
    }

    void writePart(ByteBuffer out, int offset, int maxPartBytes) {
      int size = Math.min(maxPartBytes, payload.size() - offset);
      int moreFlag = endsWithin(offset, maxPartBytes) ? 0 : SharedStreamFormat.MORE;
      out.putInt(size).put((byte) (kind | moreFlag)).putInt(callId);
      if (kind == SharedStreamFormat.REQUEST) {
        out.put((byte) method).putInt(budgetMicros);
      }
      out.put(payload.unsafeArray(), offset, size);
    }
  }
}
