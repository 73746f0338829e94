package network.wcn.adapter.quic;

import network.wcn.domain.Bytes;
import network.wcn.port.rpc.LinkException;

/** One end of a QUIC connection; lets servers and clients work with any QUIC library. */
public interface QuicConnection {
  /** Returns whether the peer allows another stream now. */
  boolean mayOpenStream();

  /**
   * Opens a bidirectional stream.
   *
   * @throws LinkException if that is not possible
   */
  QuicStream openStream(QuicStream.Listener listener);

  /** Returns the measured round-trip time, or 0 if it is not known. */
  default long roundTripNanos() {
    return 0;
  }

  /** Ends the connection with application code 0, also one that is not open yet. */
  void close();

  /** Receives the events of a connection. */
  interface Listener {
    /**
     * The handshake is over.
     *
     * @param certificate the only one that the peer has presented (DER); it holds the key
     */
    void opened(Bytes certificate);

    /** The peer has opened a bidirectional stream; nothing is read until it is started. */
    default void streamOpened(QuicStream stream) {
      stream.reset();
    }

    /** The peer may allow more streams than before. */
    default void streamLimitChanged() {}

    /** Packets have come. */
    default void onPacket() {}

    /** Something says that nobody listens at the peer's address any more; that can be forged. */
    default void suspected(LinkException cause) {}

    /**
     * The connection is over, or was never made; comes once.
     *
     * @param cause of kind {@link LinkException.Kind#REJECTED} if the peer closed it with
     *     application code 0
     */
    void closed(LinkException cause);
  }
}
