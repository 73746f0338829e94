package network.wcn.adapter.quic;

import network.wcn.port.memory.MemoryBreaker;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.transport.PeerMemory;
import network.wcn.port.time.Ticker;
import network.wcn.wire.handshake.FrameHeader;
import network.wcn.wire.identity.SecretKey;

/**
 * The settings of a {@link QuicTransport}; {@link #of} has defaults for all but the identity.
 *
 * @param identity the key that every server and link of the transport proves
 * @param sharedStreams whether many calls share one stream where the peer can do so too
 * @param waitingBytes the most bytes of unfinished requests, and also the most bytes of answers
 *     that are not sent yet. Calls beyond that are ended without an answer
 * @param showsPeers whether each peer has its own series in the metrics, or all share one
 * @param metrics where calls and connections are counted
 * @param ticker the clock that deadlines refer to
 * @param breaker asked while a request or an answer arrives
 */
public record QuicSettings(
    SecretKey identity,
    boolean sharedStreams,
    long waitingBytes,
    boolean showsPeers,
    Metrics metrics,
    Ticker ticker,
    MemoryBreaker breaker) {
  private static final int HEAP_SHARE = 3;

  /**
   * So much that one client alone can send the largest request: {@link PeerMemory} gives clients
   * three eighths, and each at most half of that.
   */
  static final long MIN_WAITING_BYTES = 6L * FrameHeader.MAX_PAYLOAD_BYTES;

  /** Makes settings with the breaker of this process. */
  public QuicSettings(
      SecretKey identity,
      boolean sharedStreams,
      long waitingBytes,
      boolean showsPeers,
      Metrics metrics,
      Ticker ticker) {
    this(
        identity,
        sharedStreams,
        waitingBytes,
        showsPeers,
        metrics,
        ticker,
        MemoryBreaker.ofProcess());
  }

  /** Returns the defaults: shared streams, a third of the heap, no metrics. */
  public static QuicSettings of(SecretKey identity) {
    return new QuicSettings(
        identity,
        true,
        Math.max(MIN_WAITING_BYTES, Runtime.getRuntime().maxMemory() / HEAP_SHARE),
        false,
        Metrics.none(),
        Ticker.system());
  }

  /** Returns these settings with or without shared streams. */
  public QuicSettings withSharedStreams(boolean shared) {
    return new QuicSettings(identity, shared, waitingBytes, showsPeers, metrics, ticker, breaker);
  }

  /** Returns these settings with the metrics of a process; see {@link #showsPeers}. */
  public QuicSettings withMetrics(Metrics kept, boolean showsPeers) {
    return new QuicSettings(
        identity, sharedStreams, waitingBytes, showsPeers, kept, ticker, breaker);
  }

  /** Returns these settings with other memory limits. */
  public QuicSettings withMemory(long waitingBytes, MemoryBreaker breaker) {
    return new QuicSettings(
        identity, sharedStreams, waitingBytes, showsPeers, metrics, ticker, breaker);
  }
}
