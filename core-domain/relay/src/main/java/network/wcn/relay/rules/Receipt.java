package network.wcn.relay.rules;

/**
 * Records that a client has received a message. Receipts are stored only for compatibility with
 * 0.4.0 relays; later relays otherwise use a {@link Cursor}.
 */
public record Receipt(MessageId message, ClientId client, long expiresAtMicros) {}
