package network.wcn.relay.delivery;

/** The way to one connected client. No method waits. */
public interface Connection {
  /** Returns whether the client has read enough to get more; see {@link Session#resume}. */
  boolean isWritable();

  void push(Delivery delivery);
}
