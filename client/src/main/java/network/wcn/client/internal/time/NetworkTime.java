package network.wcn.client.internal.time;

import java.time.Duration;
import network.wcn.domain.record.TimeToLive;
import network.wcn.port.time.Ticker;

/** The local clock, corrected by the time that nodes report. */
public interface NetworkTime {
  /** Returns microseconds since the Unix epoch. Never blocks. */
  long unixMicros();

  /**
   * Returns the time for a write. After a jump of the local clock, blocks to sample the nodes'
   * time.
   */
  long unixMicrosForWrite();

  /** Returns the monotonic clock against which a jump of this time shows. */
  default Ticker tickerOr(Ticker usual) {
    return usual;
  }

  /** Returns whether {@link #unixMicrosForWrite} would wait now. */
  default boolean mustSynchronize() {
    return false;
  }

  /** Returns whether nodes have confirmed or corrected this time. Never blocks. */
  default boolean agreesWithNodes() {
    return true;
  }

  /** Requests a new time sample, because a node may have refused a write for its timestamp. */
  void requestResync();

  /** Returns the maximum TTL, which nodes report along with their time. Never blocks. */
  default Duration maxTtl() {
    return TimeToLive.MAX;
  }

  /**
   * Returns whether the network has atomic keys, which nodes report along with their time. Blocks
   * only if no node has responded yet.
   */
  default boolean hasAtomicKeys() {
    return false;
  }

  /**
   * Notes that the view, or the refusal of a node, has shown that the network is in native mode.
   */
  default void onNativeMode() {}

  /** Returns whether one database holds all keys, as far as nodes have reported. Never blocks. */
  default boolean hasOneReplica() {
    return false;
  }
}
