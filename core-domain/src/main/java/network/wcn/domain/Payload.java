package network.wcn.domain;

/**
 * The body of a request or response: {@link Bytes}, or an immutable message that is encoded only if
 * it has to leave the process. Servers in one process pass such messages to each other as they are.
 */
public interface Payload {
  /** Returns the bytes to send over a network. */
  Bytes encoded();

  /** Returns the size in bytes, for memory limits. For a message, this is an estimate. */
  int size();
}
