package network.wcn.app.network;

import java.util.Optional;
import network.wcn.domain.identity.PeerId;
import network.wcn.wire.identity.SecretKey;

/**
 * A client of a private network. One that was revoked is kept for the key of its namespace.
 *
 * @param keys empty if only its file has them, and the owner has given that away
 */
record Client(PeerId peer, Optional<Keys> keys, boolean hasAccess) {
  /** Its identity, and the key of its private namespace. */
  record Keys(SecretKey identity, SecretKey namespace) {}

  /** Returns a client with a new identity. */
  static Client of(SecretKey namespace) {
    SecretKey identity = SecretKey.random();
    return new Client(identity.peerId(), Optional.of(new Keys(identity, namespace)), true);
  }

  Optional<SecretKey> namespace() {
    return keys.map(Keys::namespace);
  }

  Client withAccess(boolean next) {
    return new Client(peer, keys, next);
  }

  /** Takes {@code found} if they are this client's, and it has none. */
  Client withKeysOf(Optional<Keys> found) {
    return new Client(
        peer, keys.or(() -> found.filter(own -> own.identity().peerId().equals(peer))), hasAccess);
  }
}
