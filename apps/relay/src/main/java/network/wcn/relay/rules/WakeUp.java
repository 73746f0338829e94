package network.wcn.relay.rules;

import java.util.Optional;

/**
 * Says to a relay that a message waits for a client.
 *
 * @param previous the same publisher's message that waits before this one. A relay that does not
 *     know it has missed a wake-up, and reads the mailbox to keep the order
 */
public record WakeUp(ClientId client, Message message, Optional<MessageId> previous) {
  /** Returns one that only makes a relay read the topic, if the client is connected there. */
  public static WakeUp toRead(ClientId client, Topic topic) {
    Message none =
        new Message(topic, MessageId.UNKNOWN, client, 0, 0, 0, Optional.empty(), Optional.empty());
    return new WakeUp(client, none, Optional.of(MessageId.UNKNOWN));
  }

  /** Returns one that fits into a single packet. */
  public WakeUp shortened() {
    return message.isSmall() ? this : new WakeUp(client, message.withoutContent(), previous);
  }
}
