package network.wcn.wire.identity;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import org.bouncycastle.crypto.digests.KeccakDigest;

/**
 * The checksum that EIP-55 puts into the letter case of an address. It reveals a typing mistake,
 * which would send money or rights to an account that nobody owns.
 *
 * <p>It is for addresses that people type and read. The protocol ignores letter case.
 */
public final class AddressChecksum {
  private static final Pattern DIGITS =
      Pattern.compile("(?<!\\p{XDigit})\\p{XDigit}{40}(?!\\p{XDigit})");
  private static final Pattern LOWER_CASE = Pattern.compile("\\b0x[0-9a-f]{40}\\b");

  private AddressChecksum() {}

  /** Returns {@code 0x} and the address with its checksum. */
  public static String format(OperatorId account) {
    char[] digits = account.address().toHex().toCharArray();
    byte[] ascii = new String(digits).getBytes(StandardCharsets.US_ASCII);
    String hash = keccak(ascii).toHex();
    for (int i = 0; i < digits.length; i++) {
      if (hash.charAt(i) >= '8') {
        digits[i] = Character.toUpperCase(digits[i]);
      }
    }
    return "0x" + new String(digits);
  }

  private static Bytes keccak(byte[] input) {
    KeccakDigest keccak = new KeccakDigest(256);
    byte[] hash = new byte[keccak.getDigestSize()];
    keccak.update(input, 0, input.length);
    keccak.doFinal(hash, 0);
    return Bytes.wrap(hash);
  }

  /** Returns {@code text} with a checksum in each address that is in lower case. */
  public static String addTo(String text) {
    return LOWER_CASE.matcher(text).replaceAll(found -> format(OperatorId.parse(found.group())));
  }

  /**
   * Returns whether an address in {@code text} has a wrong checksum. One that is all in lower case
   * or all in upper case has none.
   */
  public static boolean isWrongIn(String text) {
    return firstWrongIn(text).isPresent();
  }

  /** Returns the digits of the first address in {@code text} that has a wrong checksum. */
  public static Optional<String> firstWrongIn(String text) {
    return DIGITS
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .filter(AddressChecksum::isWrong)
        .findFirst();
  }

  private static boolean isWrong(String digits) {
    return !digits.equals(digits.toLowerCase(Locale.ROOT))
        && !digits.equals(digits.toUpperCase(Locale.ROOT))
        && !format(OperatorId.parse(digits)).endsWith(digits);
  }
}
