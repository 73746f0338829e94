package network.wcn.app.base.command;

import java.util.regex.Pattern;

/** Keeps what others have written from controlling a terminal. */
public final class Printable {
  /** Control characters, and those that turn or break a line. */
  private static final Pattern NOT_IN_LINE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  /** Control characters but tabs and the ends of lines. */
  private static final Pattern CONTROL = Pattern.compile("(?!\\r\\n|\\r\\z)[\\p{Cc}&&[^\\n\\t]]");

  private Printable() {}

  /** Returns a stranger's text on one line, so that it cannot pass for ours. */
  public static String line(String text) {
    return NOT_IN_LINE.matcher(text).replaceAll(" ");
  }

  /** Returns text or JSON with its control characters escaped as in JSON. */
  static String lines(String text) {
    return CONTROL
        .matcher(text)
        .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
  }
}
