package network.wcn.app.network.plan;

import java.util.Optional;
import network.wcn.domain.identity.PeerId;
import network.wcn.wire.identity.SecretKey;

/**
 * A client of a private network. One that was revoked is kept for the key of its namespace.
 *
 * @param keys empty if only its file has them, and the owner has given that away
 */
public record Client(PeerId peer, Optional<Keys> keys, boolean hasAccess) {
  /** Its identity, and the key of its private namespace. */
  public record Keys(SecretKey identity, SecretKey namespace) {}

  /** Returns a client with a new identity. */
  public static Client of(SecretKey namespace) {
    SecretKey identity = SecretKey.random();
    return new Client(identity.peerId(), Optional.of(new Keys(identity, namespace)), true);
  }

  public Optional<SecretKey> namespace() {
    return keys.map(Keys::namespace);
  }

  public Client withAccess(boolean next) {
    return new Client(peer, keys, next);
  }

  /** Takes {@code found} if they are this client's, and it has none. */
  public Client withKeysOf(Optional<Keys> found) {
    return new Client(
        peer, keys.or(() -> found.filter(own -> own.identity().peerId().equals(peer))), hasAccess);
  }

  /**
   * Returns {@code text} if a client can have it as its name, which is a part of a file's name.
   *
   * @throws IllegalArgumentException if not
   */
  public static String checkedName(String text) {
    if (!text.matches("[a-z0-9][a-z0-9_-]{0,63}")) {
      throw new IllegalArgumentException(
          "a client's name can have up to 64 lower-case letters, digits, hyphens and underscores, got \""
              + text
              + "\"");
    }
    return text;
  }
}
