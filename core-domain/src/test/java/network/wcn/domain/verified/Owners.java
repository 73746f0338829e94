package network.wcn.domain.verified;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import network.wcn.domain.Bytes;

/** Makes owners of verified namespaces whose signature is a hash of public key and message. */
public final class Owners {
  public static final Signatures SIGNATURES =
      (publicKey, message, signature) -> signature.equals(sign(publicKey, message));

  public static final NamespaceOwner OWNER = owner(1);
  static final NamespaceOwner STRANGER = owner(2);

  private Owners() {}

  private static NamespaceOwner owner(int number) {
    Bytes publicKey = Bytes.wrap(ByteBuffer.allocate(32).putInt(number).array());
    return new NamespaceOwner(publicKey, message -> sign(publicKey, message), SIGNATURES);
  }

  private static Bytes sign(Bytes publicKey, Bytes message) {
    try {
      return Bytes.wrap(
          MessageDigest.getInstance("SHA-512").digest(publicKey.concat(message).unsafeArray()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
