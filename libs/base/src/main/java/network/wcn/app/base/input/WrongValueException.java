package network.wcn.app.base.input;

import java.util.regex.Pattern;
import network.wcn.domain.identity.StrayKeys;

/**
 * Thrown by a parser that can say why it refuses a value. Unlike the messages of other parsers,
 * this one never repeats a secret, so it may be shown.
 */
public final class WrongValueException extends IllegalArgumentException {
  /** The reason for a secret, of which nothing may be said. */
  public static final String HIDDEN = "holds an invalid secret (not shown)";

  private static final long serialVersionUID = 1L;
  private static final int MAX_SHOWN_LENGTH = 80;
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}]");

  /** {@code reason} is read after the value's name: "ends with a carriage return". */
  public WrongValueException(String reason) {
    super(reason);
  }

  /**
   * Returns the reason that repeats the beginning of a value, with invisible characters spelled.
   */
  public static String showing(String text) {
    String safe = StrayKeys.hide(text);
    String shown =
        safe.length() > MAX_SHOWN_LENGTH ? safe.substring(0, MAX_SHOWN_LENGTH) + "…" : safe;
    return INVISIBLE
        .matcher("is \"" + shown + "\"")
        .replaceAll(found -> "<U+%04X>".formatted(found.group().codePointAt(0)));
  }

  /** Returns why a parser refused, if it said so in this way, else {@code otherwise}. */
  public static String reasonOf(IllegalArgumentException refusal, String otherwise) {
    return refusal instanceof WrongValueException
        ? String.valueOf(refusal.getMessage())
        : otherwise;
  }
}
