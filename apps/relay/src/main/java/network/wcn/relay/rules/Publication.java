package network.wcn.relay.rules;

/** A message as its publisher hands it in. */
public record Publication(Topic topic, Content content, long ttlSeconds) {}
