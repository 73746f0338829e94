package network.wcn.wire.handshake;

/**
 * The four bytes before each message (frame), which tell its receiver how many bytes follow.
 *
 * @see "docs/internals/protocol.md#calls"
 */
public final class FrameHeader {
  public static final int SIZE_BYTES = 4;

  /** The largest payload that a frame may have. */
  public static final int MAX_PAYLOAD_BYTES = 8 * 1024 * 1024;

  private FrameHeader() {}
}
