package network.wcn.relay.rules;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import network.wcn.domain.Bytes;

/** The hash function of the relay's IDs. */
public final class Sha256 {
  private Sha256() {}

  /** Returns the 32 bytes of the hash of all parts, one after the other. */
  public static Bytes of(Bytes... parts) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (Bytes part : parts) {
        digest.update(part.unsafeArray());
      }
      return Bytes.wrap(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
