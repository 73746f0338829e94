package network.wcn.adapter.quic.kwik;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import tech.kwik.core.frame.CryptoFrame;
import tech.kwik.core.frame.QuicFrame;
import tech.kwik.core.frame.StreamFrame;

/**
 * The frames that wait to be sent or retransmitted in one packet number space.
 *
 * @see "RFC 9000 sections 13 and 13.3"
 */
final class SendQueue {
  /** The largest header of a STREAM or CRYPTO frame: a type and three integers. */
  private static final int MAX_FRAME_HEADER_BYTES = 1 + 3 * Long.BYTES;

  /** Less data than this is not worth splitting a frame. */
  private static final int MIN_SPLIT_BYTES = 64;

  private final Deque<QuicFrame> frames = new ArrayDeque<>();
  private long sizeBytes;

  void add(QuicFrame frame) {
    frames.addLast(frame);
    sizeBytes += frame.getFrameLength();
  }

  /** Puts lost frames at the front of the queue, keeping their order. */
  void addFirst(List<QuicFrame> lost) {
    for (QuicFrame frame : lost.reversed()) {
      frames.addFirst(frame);
      sizeBytes += frame.getFrameLength();
    }
  }

  int frameCount() {
    return frames.size();
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /** Removes as many frames as fit into {@code roomBytes}, splitting the last one if necessary. */
  List<QuicFrame> take(int roomBytes) {
    List<QuicFrame> taken = new ArrayList<>();
    int room = roomBytes;
    while (!frames.isEmpty() && (frames.element().getFrameLength() <= room || splitFirst(room))) {
      QuicFrame frame = remove();
      room -= frame.getFrameLength();
      taken.add(frame);
    }
    return taken;
  }

  private QuicFrame remove() {
    QuicFrame frame = frames.remove();
    sizeBytes -= frame.getFrameLength();
    return frame;
  }

  /** Replaces the first frame by two, of which the first fits; false if that is not possible. */
  private boolean splitFirst(int roomBytes) {
    int head = roomBytes - MAX_FRAME_HEADER_BYTES;
    if (head < MIN_SPLIT_BYTES) {
      return false;
    }
    List<QuicFrame> parts =
        switch (frames.element()) {
          case StreamFrame whole -> split(whole, head);
          case CryptoFrame whole -> split(whole, head);
          default -> List.of();
        };
    if (parts.isEmpty()) {
      return false;
    }
    remove();
    addFirst(parts);
    return true;
  }

  private static List<QuicFrame> split(StreamFrame whole, int head) {
    int id = whole.getStreamId();
    byte[] data = whole.getStreamData();
    int tail = data.length - head;
    return List.of(
        new StreamFrame(id, whole.getOffset(), data, 0, head, false),
        new StreamFrame(id, whole.getOffset() + head, data, head, tail, whole.isFinal()));
  }

  private static List<QuicFrame> split(CryptoFrame whole, int head) {
    byte[] data = whole.getStreamData();
    byte[] tail = Arrays.copyOfRange(data, head, data.length);
    return List.of(
        new CryptoFrame(Kwik.VERSION, whole.getOffset(), Arrays.copyOf(data, head)),
        new CryptoFrame(Kwik.VERSION, whole.getOffset() + head, tail));
  }
}
