package network.wcn.relay.rules;

import network.wcn.domain.Bytes;
import network.wcn.domain.Sha256;

/**
 * An app or a wallet, named by the key that signs its tokens.
 *
 * @param publicKey the 32 bytes of an Ed25519 key
 */
public record ClientId(Bytes publicKey) {
  /** Returns the ID of this client's subscription, which is the same on every relay. */
  public String subscriptionId(Topic topic) {
    return Sha256.of(publicKey, Bytes.utf8(topic.hex())).toHex();
  }
}
