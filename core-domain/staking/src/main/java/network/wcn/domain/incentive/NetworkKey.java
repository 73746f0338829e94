package network.wcn.domain.incentive;

import java.math.BigInteger;
import network.wcn.domain.Bytes;
import network.wcn.domain.Checks;
import network.wcn.domain.identity.PeerId;

/**
 * The Ed25519 public key that identifies an operator in the registry. It may be a node's key or a
 * separate one.
 *
 * @param bytes the 32-byte point encoding of RFC 8032
 */
public record NetworkKey(Bytes bytes) {
  public static final int SIZE_BYTES = 32;

  /** The prime of the curve's field. */
  private static final BigInteger P = BigInteger.TWO.pow(255).subtract(BigInteger.valueOf(19));

  /** The constant d of the curve's equation. */
  private static final BigInteger D =
      BigInteger.valueOf(-121_665).multiply(BigInteger.valueOf(121_666).modInverse(P)).mod(P);

  /** The curve's cofactor is 2^3. */
  private static final int COFACTOR_DOUBLINGS = 3;

  public NetworkKey {
    Checks.size("an Ed25519 public key", bytes, SIZE_BYTES);
  }

  /**
   * Returns whether this is the canonical encoding of a point that is not of small order. Anybody
   * can sign for a point of small order, and the JDK accepts such signatures.
   */
  public boolean isUsable() {
    byte[] bigEndian = new byte[SIZE_BYTES];
    for (int i = 0; i < SIZE_BYTES; i++) {
      bigEndian[i] = bytes.at(SIZE_BYTES - 1 - i);
    }
    BigInteger y = new BigInteger(1, bigEndian).clearBit(255);
    if (y.compareTo(P) >= 0 || !isSquare(xSquared(y))) {
      return false;
    }
    for (int i = 0; i < COFACTOR_DOUBLINGS; i++) {
      y = yOfDouble(y);
    }
    return !y.equals(BigInteger.ONE);
  }

  /** Solves the curve's equation, -x² + y² = 1 + d x² y². */
  private static BigInteger xSquared(BigInteger y) {
    BigInteger yy = y.pow(2);
    return quotient(yy.subtract(BigInteger.ONE), D.multiply(yy).add(BigInteger.ONE));
  }

  private static BigInteger yOfDouble(BigInteger y) {
    BigInteger xx = xSquared(y);
    BigInteger yy = y.pow(2);
    return quotient(yy.add(xx), BigInteger.TWO.subtract(yy).add(xx));
  }

  private static BigInteger quotient(BigInteger dividend, BigInteger divisor) {
    return dividend.multiply(divisor.modInverse(P)).mod(P);
  }

  /** Euler's criterion; 0 is left out, since the points with x = 0 are of small order. */
  private static boolean isSquare(BigInteger value) {
    return value.modPow(P.shiftRight(1), P).equals(BigInteger.ONE);
  }

  /** Returns the key as a peer ID, as nodes show theirs. */
  @Override
  public String toString() {
    return PeerId.ofEd25519(bytes).toString();
  }
}
