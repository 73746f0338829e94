package network.wcn.relay.rules;

import network.wcn.domain.Bytes;

/**
 * What a publisher sends to the subscribers. The relay does not interpret it.
 *
 * @param text in UTF-8; usually encrypted by the publisher
 * @param tag the kind of message, unsigned 32 bits
 * @param attestation in UTF-8, or empty
 */
public record Content(Bytes text, long tag, Bytes attestation) {
  public int sizeBytes() {
    return text.size() + attestation.size();
  }
}
