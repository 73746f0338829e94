package network.wcn.adapter.memory;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.port.rpc.LinkException;
import network.wcn.wire.handshake.FrameHeader;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a streaming call: a queue of frames that blocks its sender while it holds 1 MiB
 * or more. Thread-safe.
 */
final class FramePipe {
  private static final int WINDOW_BYTES = 1 << 20;

  /** Added to the size of each frame, so that empty ones fill the queue, too. */
  private static final int FRAME_OVERHEAD_BYTES = 100;

  private final int maxFrameBytes;

  @GuardedBy("this")
  private final Deque<Bytes> frames = new ArrayDeque<>();

  @GuardedBy("this")
  private long queuedBytes;

  @GuardedBy("this")
  private boolean isFinished;

  @GuardedBy("this")
  private @Nullable LinkException failure;

  /** Creates a pipe that is reset by any frame larger than {@code maxFrameBytes}. */
  FramePipe(int maxFrameBytes) {
    this.maxFrameBytes = maxFrameBytes;
  }

  static LinkException tooLarge(Bytes frame) {
    return new LinkException(
        LinkException.Kind.CODEC, "a frame of " + frame.size() + " bytes is too large");
  }

  synchronized void send(Bytes frame) {
    if (frame.size() > FrameHeader.MAX_PAYLOAD_BYTES) {
      throw tooLarge(frame);
    }
    if (frame.size() > maxFrameBytes) {
      reset(tooLarge(frame));
    }
    while (canSend() && queuedBytes >= WINDOW_BYTES) {
      awaitChange();
    }
    requireIntact();
    if (isFinished) {
      throw new LinkException(LinkException.Kind.STREAM_FINISHED, "this end has finished");
    }
    frames.add(frame);
    queuedBytes += frame.size() + FRAME_OVERHEAD_BYTES;
    notifyAll();
  }

  synchronized Optional<Bytes> receive() {
    while (canSend() && frames.isEmpty()) {
      awaitChange();
    }
    requireIntact();
    Bytes frame = frames.poll();
    if (frame != null) {
      queuedBytes -= frame.size() + FRAME_OVERHEAD_BYTES;
      notifyAll();
    }
    return Optional.ofNullable(frame);
  }

  synchronized boolean canSend() {
    return !isFinished && failure == null;
  }

  /**
   * Marks the end of the frames. Never fails, because the receiver may have replied and left
   * without waiting for the end.
   */
  synchronized void finish() {
    isFinished = true;
    notifyAll();
  }

  /** Discards the queued frames, and makes later sends and receives throw {@code cause}. */
  synchronized void reset(LinkException cause) {
    if (failure == null) {
      failure = cause;
      frames.clear();
      notifyAll();
    }
  }

  /** Like {@link #reset}, but the frames of a sender that has finished can still be received. */
  synchronized void resetUnlessFinished(LinkException cause) {
    if (!isFinished) {
      reset(cause);
    }
  }

  @GuardedBy("this")
  private void requireIntact() {
    if (failure != null) {
      throw failure;
    }
  }

  @GuardedBy("this")
  @SuppressWarnings("WaitNotInLoop") // Each caller calls this in a loop.
  private void awaitChange() {
    try {
      wait();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LinkException(LinkException.Kind.CLOSED, "interrupted", e);
    }
  }
}
