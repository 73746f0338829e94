package network.wcn.domain.identity;

import java.util.regex.Pattern;

/** Keeps a secret key out of messages when it was typed where no secret belongs. */
public final class StrayKeys {
  private static final String PLACEHOLDER = "<a secret key? not shown>";

  /** Also a key that lacks some digits; not the name of a directory, as Docker has them. */
  private static final String HEX = "(?:0[xX])?(?<!\\p{XDigit})\\p{XDigit}{56,}+(?!/)";

  private static final String BASE64 = "[A-Za-z0-9+/]{43}=";

  /** Only a whole word of mixed case with a digit, since names and paths have no padding either. */
  private static final String UNPADDED_BASE64 =
      "(?<![\\w+/.-])(?=[^\\sA-Z]*[A-Z])(?=[^\\sa-z]*[a-z])(?=[^\\s0-9]*[0-9])"
          + "[A-Za-z0-9+][A-Za-z0-9+/]{42}(?![\\w+/.-])";

  private static final Pattern KEY = Pattern.compile(HEX + "|" + BASE64 + "|" + UNPADDED_BASE64);

  private StrayKeys() {}

  /** Returns {@code text} without what looks like 32 bytes in hex or base64. */
  public static String hide(String text) {
    return KEY.matcher(text).replaceAll(PLACEHOLDER);
  }

  /** Returns whether all of {@code text} looks like a key. */
  public static boolean isKey(String text) {
    return Pattern.matches(HEX + "|" + BASE64, text);
  }
}
