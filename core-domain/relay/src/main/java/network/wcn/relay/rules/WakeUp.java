package network.wcn.relay.rules;

import java.util.Optional;

/**
 * Notifies a relay that a message is waiting for one of its clients.
 *
 * @param previous the same publisher's preceding undelivered message. A relay that has not seen it
 *     has missed a wake-up, and reads the mailbox instead, to preserve the order.
 */
public record WakeUp(ClientId client, Message message, Optional<MessageId> previous) {
  /**
   * Returns a wake-up without a message, which makes a relay read the topic if the client is
   * connected there.
   */
  public static WakeUp toRead(ClientId client, Topic topic) {
    Message none =
        new Message(
            topic, MessageId.UNKNOWN, client, 0, 0, 0, Optional.empty(), new Position(0, 0));
    return new WakeUp(client, none, Optional.of(MessageId.UNKNOWN));
  }

  /** Returns a wake-up that fits into a single packet, by omitting a large content. */
  public WakeUp shortened() {
    return message.isSmall() ? this : new WakeUp(client, message.withoutContent(), previous);
  }
}
