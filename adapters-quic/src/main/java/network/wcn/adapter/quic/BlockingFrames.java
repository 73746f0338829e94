package network.wcn.adapter.quic;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import network.wcn.domain.Bytes;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.handshake.FrameHeader;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives the frames of a streaming call, such as a bulk transfer. A slow peer blocks
 * the caller's thread, but never the event thread.
 *
 * <p>At most 256 KiB (or one frame) are buffered in each direction, and less for peers that send no
 * bulk data. If the reader is slow, QUIC's flow control blocks {@link #send} at the other end.
 */
@SuppressWarnings("NullAway.Init") // begin() sets the stream before first use.
final class BlockingFrames implements FrameStream, QuicStream.Listener {
  private static final int MAX_BUFFERED_BYTES = 256 * 1024;

  /**
   * Limits the number of buffered frames to the byte limit divided by this size, because a tiny
   * frame uses far more memory than its payload.
   */
  private static final int MIN_FRAME_BYTES = 8;

  private final QuicStack stack;
  private final @Nullable PeerUsage usage;
  private final int maxBufferedBytes;
  private final FrameAssembler assembler;
  private QuicStream stream;

  /** Runs once, when the stream is closed or aborted. */
  private @Nullable Runnable closeCallback;

  @GuardedBy("this")
  private final Queue<Bytes> received = new ArrayDeque<>();

  @GuardedBy("this")
  private int receivedBytes;

  @GuardedBy("this")
  private boolean isReadingPaused;

  @GuardedBy("this")
  private boolean isInputFinished;

  @GuardedBy("this")
  private @Nullable LinkException inputFault;

  @GuardedBy("this")
  private final List<Bytes> toSend = new ArrayList<>();

  @GuardedBy("this")
  private int unsentBytes;

  @GuardedBy("this")
  private boolean isWriteScheduled;

  @GuardedBy("this")
  private boolean isOutputFinished;

  @GuardedBy("this")
  private @Nullable LinkException outputFault;

  /**
   * Creates the buffers of one call.
   *
   * @param usage the resource usage of the peer that opened the stream, or null if we opened it
   */
  BlockingFrames(QuicStack stack, @Nullable PeerUsage usage, Runnable closeCallback) {
    this.stack = stack;
    this.usage = usage;
    this.closeCallback = closeCallback;
    int maxFrameBytes =
        usage == null ? FrameHeader.MAX_PAYLOAD_BYTES : usage.budget().maxStreamFrameBytes();
    this.maxBufferedBytes = Math.min(maxFrameBytes, MAX_BUFFERED_BYTES);
    this.assembler = new FrameAssembler(maxFrameBytes);
  }

  /** Sets the stream that carries the frames. */
  void begin(QuicStream carrier) {
    stream = carrier;
  }

  @Override
  public synchronized void send(Bytes frame) {
    if (frame.size() > FrameHeader.MAX_PAYLOAD_BYTES) {
      throw new LinkException(
          LinkException.Kind.CODEC,
          "a frame can have at most %d bytes, got %d"
              .formatted(FrameHeader.MAX_PAYLOAD_BYTES, frame.size()));
    }
    while (outputFault == null && unsentBytes >= maxBufferedBytes) {
      await();
    }
    if (outputFault != null) {
      throw outputFault;
    }
    if (isOutputFinished) {
      throw new LinkException(LinkException.Kind.CLOSED, "a frame after the end of its stream");
    }
    toSend.add(frame);
    unsentBytes += frame.size() + FrameHeader.SIZE_BYTES;
    scheduleWrite();
  }

  @Override
  public synchronized Optional<Bytes> receive() {
    while (received.isEmpty() && !isInputFinished && inputFault == null) {
      await();
    }
    Bytes frame = received.poll();
    if (frame != null) {
      receivedBytes -= PeerUsage.chargedBytes(frame.size());
      if (isReadingPaused && receivedBytes <= maxBufferedBytes / 2) {
        isReadingPaused = false;
        stack.execute(() -> stream.setReading(true));
      }
      return Optional.of(frame);
    }
    if (inputFault != null) {
      throw inputFault;
    }
    return Optional.empty();
  }

  @Override
  public synchronized boolean canSend() {
    return outputFault == null && !isOutputFinished;
  }

  @Override
  public synchronized void finish() {
    if (!isOutputFinished && outputFault == null) {
      isOutputFinished = true;
      scheduleWrite();
    }
  }

  @Override
  public synchronized void close() {
    LinkException closed = new LinkException(LinkException.Kind.CLOSED, "the stream was closed");
    boolean abortsInput = !isInputFinished && inputFault == null;
    boolean abortsOutput = !isOutputFinished && outputFault == null;
    if (abortsInput) {
      inputFault = closed;
      received.clear();
    }
    if (abortsOutput) {
      outputFault = closed;
    }
    if (abortsInput || abortsOutput) {
      notifyAll();
      stack.execute(() -> abort(abortsOutput));
    }
  }

  private void abort(boolean abortsOutput) {
    if (abortsOutput) {
      stream.reset();
    } else {
      stream.stopReading();
    }
    runCloseCallback();
  }

  @GuardedBy("this")
  @SuppressWarnings("WaitNotInLoop") // Each caller calls this in a loop.
  private void await() {
    try {
      wait();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LinkException(
          LinkException.Kind.CLOSED, "interrupted while waiting for a frame", e);
    }
  }

  @GuardedBy("this")
  private void scheduleWrite() {
    if (!isWriteScheduled) {
      isWriteScheduled = true;
      stack.execute(this::writeAll);
    }
  }

  private synchronized void writeAll() {
    isWriteScheduled = false;
    if (!toSend.isEmpty()) {
      if (usage != null) {
        usage.onWriteStart();
      }
      stream.write(new Frames(List.copyOf(toSend)));
      toSend.clear();
    }
    if (isOutputFinished) {
      stream.finish();
    }
  }

  /** Frames that are sent together. */
  private final class Frames implements QuicStream.Chunk {
    private final List<Bytes> frames;
    private final int size;

    Frames(List<Bytes> frames) {
      this.frames = frames;
      this.size = frames.stream().mapToInt(each -> each.size() + FrameHeader.SIZE_BYTES).sum();
    }

    @Override
    public int size() {
      return size;
    }

    @Override
    public void writeTo(ByteBuffer out) {
      for (Bytes frame : frames) {
        out.putInt(frame.size()).put(frame.unsafeArray());
      }
    }

    @Override
    public void onWriteProgress() {
      if (usage != null) {
        usage.onWriteProgress();
      }
    }

    @Override
    public void onWriteComplete(boolean isSuccess) {
      if (usage != null) {
        usage.onWriteEnd();
      }
      BlockingFrames.this.onFramesWritten(size, isSuccess);
    }
  }

  private synchronized void onFramesWritten(int bytes, boolean isSuccess) {
    unsentBytes -= bytes;
    if (!isSuccess) {
      stopped();
    }
    notifyAll();
  }

  @Override
  public synchronized void stopped() {
    if (outputFault == null) {
      outputFault = new LinkException(LinkException.Kind.IO, "the peer no longer accepts data");
      notifyAll();
    }
  }

  @Override
  public synchronized void received(ByteBuffer in) {
    if (inputFault != null) {
      return;
    }
    try {
      for (Bytes frame = assembler.next(in); frame != null; frame = assembler.next(in)) {
        received.add(frame);
        receivedBytes += PeerUsage.chargedBytes(frame.size());
        if (received.size() > maxBufferedBytes / MIN_FRAME_BYTES) {
          throw new MalformedMessageException("thousands of tiny frames at once");
        }
      }
      if (receivedBytes >= maxBufferedBytes && !isReadingPaused) {
        isReadingPaused = true;
        stream.setReading(false);
      }
    } catch (MalformedMessageException e) {
      inputFault =
          new LinkException(LinkException.Kind.CODEC, "malformed frame: " + e.getMessage(), e);
    }
    notifyAll();
  }

  @Override
  public void finished() {
    // Deferred, because the connection may close in the same event loop iteration.
    stack.execute(this::endInput);
  }

  /** Ends the input: normally if the peer finished after a whole frame, otherwise with an error. */
  private void endInput() {
    if (!stream.isConnected()) {
      markInputEnded(connectionLost());
    } else if (assembler.isInsideFrame()) {
      markInputEnded(
          new LinkException(LinkException.Kind.STREAM_FINISHED, "the stream ends inside a frame"));
    } else {
      markInputEnded(null);
    }
  }

  private static LinkException connectionLost() {
    return new LinkException(LinkException.Kind.CONNECTION, "the connection is lost");
  }

  @Override
  public void broken(Throwable cause) {
    markInputEnded(new LinkException(LinkException.Kind.IO, "the stream broke: " + cause, cause));
  }

  @Override
  public synchronized void closed() {
    endInput();
    if (outputFault == null) {
      outputFault = connectionLost();
    }
    notifyAll();
    runCloseCallback();
  }

  private synchronized void markInputEnded(@Nullable LinkException fault) {
    if (!isInputFinished && inputFault == null) {
      inputFault = fault;
      isInputFinished = fault == null;
      notifyAll();
    }
  }

  private void runCloseCallback() {
    Runnable action = closeCallback;
    closeCallback = null;
    if (action != null) {
      action.run();
    }
  }
}
