package network.wcn.relay.rules;

/**
 * A message's place among those that one connection has published in a topic (a stream). Receipts
 * of messages that follow each other are stored as one span.
 *
 * @param stream a random number
 * @param number from 0 on
 */
public record Position(long stream, int number) {}
