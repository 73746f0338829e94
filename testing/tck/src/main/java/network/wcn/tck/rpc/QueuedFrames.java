package network.wcn.tck.rpc;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkException;

/** Replaces a network stream in tests: the other end's messages (frames) are given in advance. */
public final class QueuedFrames implements FrameStream {
  private final Deque<Bytes> incoming;
  private final List<Bytes> sent = new ArrayList<>();
  private Runnable afterSending = () -> {};
  private int room = Integer.MAX_VALUE;
  private boolean isBroken;
  private boolean isFinished;
  private boolean isClosed;

  public QueuedFrames(List<Bytes> incoming) {
    this.incoming = new ArrayDeque<>(incoming);
  }

  /** Runs {@code action} after every frame that is sent from now on. */
  public void afterSending(Runnable action) {
    afterSending = action;
  }

  /** Makes sends fail after this many frames, as if the peer had stopped reading. */
  public QueuedFrames takingOnly(int frames) {
    room = frames;
    return this;
  }

  /** Makes the stream fail after the last frame that was given in advance. */
  public QueuedFrames breaking() {
    isBroken = true;
    return this;
  }

  public List<Bytes> sent() {
    return sent;
  }

  /** Returns the frames that have not been received yet. */
  public List<Bytes> left() {
    return List.copyOf(incoming);
  }

  public boolean isFinished() {
    return isFinished;
  }

  public boolean isClosed() {
    return isClosed;
  }

  @Override
  public void send(Bytes frame) {
    if (sent.size() >= room) {
      throw new LinkException(LinkException.Kind.STREAM_FINISHED, "for this test");
    }
    sent.add(frame);
    afterSending.run();
  }

  @Override
  public Optional<Bytes> receive() {
    if (isBroken && incoming.isEmpty()) {
      throw new LinkException(LinkException.Kind.CONNECTION, "for this test");
    }
    return Optional.ofNullable(incoming.poll());
  }

  @Override
  public boolean canSend() {
    return !isFinished && !isClosed;
  }

  @Override
  public void finish() {
    isFinished = true;
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
