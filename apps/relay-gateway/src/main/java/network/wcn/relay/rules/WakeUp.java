package network.wcn.relay.rules;

import java.util.Optional;

/**
 * Says to a relay that a message waits for a client.
 *
 * @param previous the same publisher's message that waits before this one. A relay that does not
 *     know it has missed a wake-up, and reads the mailbox to keep the order
 */
public record WakeUp(ClientId client, Message message, Optional<MessageId> previous) {}
