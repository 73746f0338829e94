package network.wcn.adapter.quic.udp;

import java.util.concurrent.TimeUnit;
import network.wcn.port.rpc.LinkException;

/**
 * Notices that a client has moved to an address where the server cannot follow it. The server then
 * closes the connection and says so at that address, and the client connects again at once.
 *
 * <p>One packet from there proves nothing: whoever sees a packet on its way can send a faster copy.
 * But then the original arrives, too. So the known paths have to stay silent for a while.
 *
 * @see "RFC 9000 section 9.3.3"
 */
public final class LostPathDetector {
  /** The transport error NO_VIABLE_PATH (RFC 9000 section 20.1). */
  public static final int ERROR_CODE = 0x10;

  private static final long SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private boolean isElsewhere;
  private long elsewhereSinceNanos;

  /** Notes a packet from an address that is followed; it may be a duplicate. */
  public void packetOnKnownPath() {
    isElsewhere = false;
  }

  /** Notes a new, authentic packet from another address, and returns whether the path is lost. */
  public boolean isLostAfterPacketElsewhere(long nowNanos) {
    if (!isElsewhere) {
      isElsewhere = true;
      elsewhereSinceNanos = nowNanos;
    }
    return nowNanos - elsewhereSinceNanos >= SILENCE_NANOS;
  }

  /** Returns why the connection has ended. */
  public static LinkException cause() {
    return new LinkException(
        LinkException.Kind.CONNECTION, "the peer has moved to an address that is not followed");
  }
}
