package network.wcn.relay.rules;

/** A message as its publisher submits it. */
public record Publication(Topic topic, Content content, long ttlSeconds) {}
