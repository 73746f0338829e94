package network.wcn.relay.rules;

/** Says that a client has received a message. */
public record Receipt(MessageId message, ClientId client, long expiresAtMicros) {}
