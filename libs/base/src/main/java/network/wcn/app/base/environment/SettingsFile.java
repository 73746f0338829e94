package network.wcn.app.base.environment;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.app.base.input.InputException;
import network.wcn.app.base.input.TextFile;
import network.wcn.app.base.input.TextFile.Line;

/**
 * Parses a settings file written in the style of systemd, a shell or Docker Compose.
 *
 * <pre>
 * # A comment; ";" begins one, too.
 * NAME=value              # a comment after white space
 * export NAME = "a value with \" and #"
 * NAME: 'a literal value'
 * - NAME=a value that continues \
 *   in the next line
 * </pre>
 *
 * <p>Quotes and backslashes follow systemd's rules. Variables are not expanded. Any other line is
 * rejected, never skipped, because it might be the line that restricts access to the database.
 */
final class SettingsFile {
  /** Group 1 is the name, and group 2 is everything after the "=" or ":". */
  private static final Pattern ASSIGNMENT =
      Pattern.compile("(?s)(?:export\\h+|-\\h+)?([A-Za-z_]\\w*)\\h*(?:=|:(?=\\h))(.*)");

  /** An empty line, a comment line, or a YAML header line of a Compose file. */
  private static final Pattern IGNORED = Pattern.compile("(?s)|[#;].*|---|environment:");

  private static final Pattern TRAILING_COMMENT = Pattern.compile("(?s)(?<![\\h\\\\])\\h+#.*");
  private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(.)");
  private static final Pattern QUOTED_ESCAPE = Pattern.compile("\\\\([\"\\\\$`])");
  private static final Pattern SINGLE_QUOTED = Pattern.compile("(?s)'([^']*+)'(.*)");
  private static final Pattern DOUBLE_QUOTED =
      Pattern.compile("(?s)\"((?:[^\"\\\\]++|\\\\.)*+)\"(.*)");

  /** A variable or a command substitution, which a shell would expand. */
  private static final Pattern EXPANSION =
      Pattern.compile("\\$\\{\\w+[^}]*}|^\\$\\(.*\\)$|^\\$[A-Z_]+(/|$)");

  private static final Pattern SECOND_ASSIGNMENT =
      Pattern.compile("\\s[A-Z][A-Z0-9]*_[A-Z0-9_]+\\h*(=|:\\h)");
  private static final Pattern TYPOGRAPHIC_QUOTE = Pattern.compile("[\\p{Pi}\\p{Pf}„]");

  private final Deque<Line> lines;

  /**
   * One setting in a file.
   *
   * @param verbatim the value including its comment, as systemd would read it
   */
  record Assignment(String name, String value, String verbatim, Line line) {
    /** Does not show the value, which may be a secret. */
    @Override
    public String toString() {
      return name + " (" + line.place() + ")";
    }
  }

  private SettingsFile(List<Line> lines) {
    this.lines = new ArrayDeque<>(lines);
  }

  /**
   * Returns the settings of a file in order, and passes each invalid line to {@code onInvalidLine}.
   *
   * @throws InputException if the file cannot be read
   */
  static List<Assignment> read(Path path, Consumer<InputException> onInvalidLine) {
    SettingsFile file = new SettingsFile(TextFile.read(path).lines());
    List<Assignment> assignments = new ArrayList<>();
    while (!file.lines.isEmpty()) {
      Line line = file.lines.remove();
      try {
        if (!IGNORED.matcher(TextFile.trim(line.text())).matches()) {
          assignments.add(file.assignment(line));
        }
      } catch (InputException e) {
        onInvalidLine.accept(e);
      }
    }
    return assignments;
  }

  private Assignment assignment(Line line) {
    Matcher parts = ASSIGNMENT.matcher(TextFile.trim(line.text()));
    if (!parts.matches()) {
      line.requireDecoded(line.text());
      throw line.refusal("is neither a setting nor a comment; expected NAME=VALUE");
    }
    String name = parts.group(1);
    String rest = TextFile.trim(parts.group(2));
    if (TYPOGRAPHIC_QUOTE.matcher(rest).lookingAt()) {
      throw line.refusal(name + " begins with a typographic quote; write \" or '");
    }
    Assignment assignment =
        rest.startsWith("'") || rest.startsWith("\"")
            ? quoted(name, rest, line)
            : unquoted(name, parts.group(2), line);
    line.requireDecoded(assignment.value());
    if (!rest.startsWith("'") && needsShell(rest)) {
      throw line.refusal(
          name
              + " contains a $, but variables are not expanded here; write the value itself, or use single quotes");
    }
    return assignment;
  }

  private Assignment unquoted(String name, String first, Line line) {
    String verbatim = first;
    while (isContinued(withoutComment(verbatim)) && !lines.isEmpty()) {
      verbatim = verbatim.substring(0, verbatim.lastIndexOf('\\')) + continuationLine(name, line);
    }
    String value = TextFile.trim(withoutComment(verbatim));
    if (SECOND_ASSIGNMENT.matcher(value).find()) {
      throw line.refusal("has a second setting after " + name + "; give each a line of its own");
    }
    return new Assignment(name, unescape(value), unescape(TextFile.trim(verbatim)), line);
  }

  private Assignment quoted(String name, String first, Line line) {
    boolean isSingle = first.startsWith("'");
    String text = first;
    Matcher parts = (isSingle ? SINGLE_QUOTED : DOUBLE_QUOTED).matcher(text);
    while (!parts.reset(text).matches()) {
      if (lines.isEmpty() || beginsSetting(lines.element())) {
        throw line.refusal(name + " has a quote that is not closed");
      }
      text += "\n" + lines.remove().text();
    }
    if (!TextFile.trim(withoutComment(parts.group(2))).isEmpty()) {
      throw line.refusal(name + " has extra text after its closing quote");
    }
    String value =
        isSingle
            ? parts.group(1)
            : QUOTED_ESCAPE.matcher(parts.group(1).replace("\\\n", "")).replaceAll("$1");
    return new Assignment(name, value, value + TextFile.trim(parts.group(2)), line);
  }

  private String continuationLine(String name, Line first) {
    if (beginsSetting(lines.element())) {
      throw first.refusal(name + " ends with a backslash, which would swallow the next setting");
    }
    return lines.remove().text();
  }

  private static boolean needsShell(String text) {
    String unescaped = ESCAPE.matcher(TextFile.unquote(withoutComment(text))).replaceAll("_");
    return EXPANSION.matcher(unescaped).find();
  }

  private static boolean beginsSetting(Line line) {
    return SECOND_ASSIGNMENT.matcher(" " + line.text()).find();
  }

  private static boolean isContinued(String text) {
    return ESCAPE.matcher(text).replaceAll("").endsWith("\\");
  }

  private static String withoutComment(String text) {
    return TRAILING_COMMENT.matcher(text).replaceFirst("");
  }

  private static String unescape(String text) {
    return ESCAPE.matcher(text).replaceAll("$1");
  }
}
