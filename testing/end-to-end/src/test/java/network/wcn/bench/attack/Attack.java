package network.wcn.bench.attack;

/** The attacks that unknown peers try, to use up a node's memory, CPU or streams. */
enum Attack {
  /** Leaves in the middle of the handshake, without a word. */
  HALF_HANDSHAKE,
  /** Fills streams with bytes, and never says which API it wants. */
  NO_PREAMBLE,
  /** Asks for the cluster's view as fast as it is answered. */
  GREED,
  /** Breaks off each stream at once, and opens another one. */
  BROKEN_STREAMS,
  /** Asks for the cluster's view again and again, and reads no answer. */
  UNREAD_ANSWERS,
  /** Opens event streams, and reads none. */
  EVENT_STREAMS,
  /** Announces the largest frame on each stream, and sends a byte a second. */
  SLOW_FRAMES,
  /** Opens streams with random bytes. */
  GARBAGE
}
