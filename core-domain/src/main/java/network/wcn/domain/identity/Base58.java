package network.wcn.domain.identity;

import java.math.BigInteger;
import java.util.Arrays;
import network.wcn.domain.Bytes;

/** Reads and writes base58btc, the text form of peer IDs and of {@code did:key}. */
public final class Base58 {
  private static final String ALPHABET =
      "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
  private static final BigInteger BASE = BigInteger.valueOf(ALPHABET.length());

  /** Longer text is rejected, because decoding takes quadratic time. */
  private static final int MAX_LENGTH = 128;

  private Base58() {}

  public static String encode(Bytes bytes) {
    StringBuilder reversed = new StringBuilder();
    BigInteger rest = new BigInteger(1, bytes.unsafeArray());
    while (rest.signum() > 0) {
      BigInteger[] parts = rest.divideAndRemainder(BASE);
      reversed.append(ALPHABET.charAt(parts[1].intValue()));
      rest = parts[0];
    }
    for (int i = 0; i < bytes.size() && bytes.at(i) == 0; i++) {
      reversed.append(ALPHABET.charAt(0));
    }
    return reversed.reverse().toString();
  }

  /**
   * Returns the bytes of a text of up to 128 characters.
   *
   * @throws IllegalArgumentException if it is longer, or not base58
   */
  public static Bytes decode(String text) {
    if (text.length() > MAX_LENGTH) {
      throw new IllegalArgumentException("text of " + text.length() + " characters is too long");
    }
    BigInteger value = BigInteger.ZERO;
    int leadingZeros = 0;
    boolean isInLeadingZeros = true;
    for (int i = 0; i < text.length(); i++) {
      int digit = ALPHABET.indexOf(text.charAt(i));
      if (digit < 0) {
        throw new IllegalArgumentException(
            "character " + (i + 1) + " ('" + text.charAt(i) + "') is not a base58 digit");
      }
      isInLeadingZeros &= digit == 0;
      if (isInLeadingZeros) {
        leadingZeros++;
      }
      value = value.multiply(BASE).add(BigInteger.valueOf(digit));
    }
    byte[] magnitude = value.signum() == 0 ? new byte[0] : value.toByteArray();
    int signBytes = magnitude.length > 0 && magnitude[0] == 0 ? 1 : 0;
    byte[] decoded = new byte[leadingZeros + magnitude.length - signBytes];
    System.arraycopy(magnitude, signBytes, decoded, leadingZeros, magnitude.length - signBytes);
    return Bytes.wrap(Arrays.copyOf(decoded, decoded.length));
  }
}
