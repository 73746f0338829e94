package network.wcn.relay.delivery;

import network.wcn.relay.rules.ClientId;
import network.wcn.relay.rules.Content;

/** Wakes clients that are not connected, such as wallets in the background. */
public interface Notifier {
  /** Returns whether a message of this kind is worth it. */
  boolean wants(Content content);

  /** Tells a client of a message, without waiting. That may fail. */
  void send(ClientId client, Delivery delivery);
}
