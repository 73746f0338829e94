package network.wcn.relay.delivery;

import network.wcn.relay.rules.Content;
import network.wcn.relay.rules.Message;

/** A message with its content, as a client gets it. */
public record Delivery(Message message, Content content) {}
