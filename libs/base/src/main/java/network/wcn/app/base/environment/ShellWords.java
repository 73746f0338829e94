package network.wcn.app.base.environment;

/** Writes any text so that a POSIX shell reads it as one word. */
public final class ShellWords {
  private ShellWords() {}

  /** Returns {@code text} in single quotes. */
  public static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }

  /** Returns the same, or {@code text} itself if no shell gives any of its letters a meaning. */
  public static String quotedIfNeeded(String text) {
    return text.matches("[\\w=,./-]+") ? text : quoted(text);
  }
}
