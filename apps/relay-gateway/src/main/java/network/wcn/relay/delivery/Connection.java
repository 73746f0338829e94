package network.wcn.relay.delivery;

/** The way to one connected client. No method waits. */
public interface Connection {
  /** Returns false once nothing more can be sent, which may be before {@link Session#close}. */
  boolean isOpen();

  /** Returns whether the client has read enough to get more; see {@link Session#resume}. */
  boolean isWritable();

  void push(Delivery delivery);
}
