package network.wcn.client.internal.time;

import java.time.Duration;
import network.wcn.domain.record.TimeToLive;

/** The machine's clock, corrected by the time that nodes tell. */
public interface NetworkTime {
  /** Returns microseconds since the Unix epoch. Never blocks. */
  long unixMicros();

  /** Returns the same for a write. After a jump of the machine's clock it waits for the nodes. */
  long unixMicrosForWrite();

  /** Returns whether {@link #unixMicrosForWrite} would wait now. */
  default boolean mustSynchronize() {
    return false;
  }

  /** Returns whether nodes have confirmed or corrected this time. Never blocks. */
  default boolean agreesWithNodes() {
    return true;
  }

  /** Notes that a node has refused a write, perhaps for its time: nodes are asked again. */
  void askAgain();

  /** Returns the longest lifetime, as nodes have told with their time. Never blocks. */
  default Duration maxTtl() {
    return TimeToLive.MAX;
  }

  /**
   * Returns whether nodes have said with their time that the network has atomic keys. Blocks only
   * as long as no node has responded at all.
   */
  default boolean hasAtomicKeys() {
    return false;
  }
}
