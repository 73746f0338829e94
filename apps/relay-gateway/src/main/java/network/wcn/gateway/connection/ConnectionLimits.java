package network.wcn.gateway.connection;

/**
 * How much the clients of a gateway may ask at once.
 *
 * @param maxParallel commands of one connection that are under way; 1 runs them one after another
 * @param maxBufferBytes memory of the requests and replies of all connections
 */
public record ConnectionLimits(int maxParallel, long maxBufferBytes) {
  private static final long MAX_MESSAGE_BYTES = 512 << 20;

  /** Returns the most that one request or one reply may have. */
  long maxMessageBytes() {
    return Math.min(maxBufferBytes / 4, MAX_MESSAGE_BYTES);
  }
}
