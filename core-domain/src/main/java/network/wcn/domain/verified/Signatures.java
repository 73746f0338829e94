package network.wcn.domain.verified;

import network.wcn.domain.Bytes;

/** Checks signatures. Servers and clients use Ed25519, and the simulator something faster. */
@FunctionalInterface
public interface Signatures {
  /** Returns whether the owner of {@code publicKey} has signed {@code message}; never throws. */
  boolean verify(Bytes publicKey, Bytes message, Bytes signature);

  /** Returns the same of a signature that several records share, so that it may be remembered. */
  default boolean verifyShared(Bytes publicKey, Bytes message, Bytes signature) {
    return verify(publicKey, message, signature);
  }
}
