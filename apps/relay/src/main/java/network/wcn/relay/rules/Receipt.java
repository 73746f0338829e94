package network.wcn.relay.rules;

/**
 * Says that a client has received a message. It is stored where a relay of 0.4.0 takes part; the
 * others store a {@link Cursor}.
 */
public record Receipt(MessageId message, ClientId client, long expiresAtMicros) {}
