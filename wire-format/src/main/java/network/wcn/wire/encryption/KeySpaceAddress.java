package network.wcn.wire.encryption;

import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * How a client reaches a registered key space, or a key space its parent. Views are public, so they
 * hold this encrypted, like the addresses of their own nodes.
 *
 * @param nodes the bootstrap nodes, each as {@code <peer ID>@<host>:<port>}
 * @param followsParent whether the key space enforces the parent's view. One that was registered by
 *     release 0.8.0 or earlier does not
 */
public record KeySpaceAddress(ClusterKey clusterKey, List<String> nodes, boolean followsParent) {
  public KeySpaceAddress {
    nodes = List.copyOf(nodes);
  }

  public KeySpaceAddress(ClusterKey clusterKey, List<String> nodes) {
    this(clusterKey, nodes, /* followsParent= */ false);
  }

  private static ValueCipher cipherOf(ClusterKey parentKey) {
    return new ValueCipher(parentKey.secretBytes(), "key_space_address");
  }

  public Bytes seal(ClusterKey parentKey) {
    byte[] nonce = new byte[ValueCipher.NONCE_SIZE_BYTES];
    new SecureRandom().nextBytes(nonce);
    Bytes plain =
        PostcardWriter.encode(out -> {
          out.fixed(clusterKey.secretBytes());
          out.list(nodes, PostcardWriter::string);
          out.bool(followsParent);
        });
    return cipherOf(parentKey).seal(Bytes.empty(), Bytes.wrap(nonce), plain, Bytes.empty());
  }

  /** Returns the address if it is that of a key space that does not {@link #followsParent}. */
  public static Optional<KeySpaceAddress> ifIgnoringParent(Bytes sealed, ClusterKey parentKey) {
    return open(sealed, parentKey).filter(address -> !address.followsParent);
  }

  /** Returns the address, or empty if it is malformed or was sealed with another key. */
  public static Optional<KeySpaceAddress> open(Bytes sealed, ClusterKey parentKey) {
    try {
      return cipherOf(parentKey)
          .open(sealed, 0, Bytes.empty())
          .map(PostcardReader::new)
          .map(in ->
              new KeySpaceAddress(
                  new ClusterKey(in.fixed(ClusterKey.SIZE_BYTES)),
                  in.list(1, PostcardReader::string),
                  in.remaining() > 0 && in.bool()));
    } catch (MalformedMessageException unused) {
      return Optional.empty();
    }
  }
}
