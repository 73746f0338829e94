package network.wcn.app.base.input;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.app.base.input.TextFile.Line;
import network.wcn.wire.identity.SecretKey;

/**
 * Reads files that hold one secret, for servers and commands alike.
 *
 * <p>A password is the file's whole text without the white space around it. A key or URL may also
 * have comments, quotes and a name ({@code SECRET_KEY=...}), or be what {@code wcn key generate}
 * printed, as text or JSON.
 */
public final class SecretFiles {
  private static final Pattern NAMED =
      Pattern.compile(
          "(?i)(?:export\\s+)?(?:(?:secret|private) key|[a-z]+(?:_[a-z]+)+)\\s*[=:]\\s*(.+)");
  private static final Pattern PEER_ID = Pattern.compile("(?i)peer id\\s*:\\s*(.*)");
  private static final Pattern COMMENT = Pattern.compile("(^|\\s)#.*");

  private SecretFiles() {}

  /**
   * Returns the secret that a file holds.
   *
   * @param expected describes a valid secret, as a phrase that follows "expected"
   * @param parser throws {@link IllegalArgumentException} for invalid text
   * @throws InputException if the file cannot be read or holds no such secret
   */
  public static <T> T read(Path path, String expected, Function<String, T> parser) {
    TextFile file = TextFile.read(path);
    String whole = TextFile.trim(file.text());
    if (whole.isEmpty()) {
      throw file.refusal("is empty; expected " + expected);
    }
    if (TextFile.isDecoded(whole)) {
      try {
        return parser.apply(whole);
      } catch (IllegalArgumentException _) {
        // There may be more in the file than the secret.
      }
    }
    if (whole.startsWith("{")) {
      return JsonFile.of(file).secret("/secret_key", expected, parser);
    }
    if (whole.contains("-----BEGIN ")) {
      throw file.refusal("is a PEM file (wcn key import opens one); expected " + expected);
    }
    return parseLines(file, expected, parser);
  }

  private static <T> T parseLines(TextFile file, String expected, Function<String, T> parser) {
    List<Line> nonEmptyLines =
        file.lines().stream().filter(line -> !content(line).isEmpty()).toList();
    List<Line> secrets = nonEmptyLines.stream().filter(line -> peerId(line).isEmpty()).toList();
    if (secrets.isEmpty()) {
      throw file.refusal("holds no secret; expected " + expected);
    }
    T secret = parse(secrets.getFirst(), expected, parser);
    if (secrets.size() > 1) {
      throw secrets.get(1).refusal("follows the secret; expected one secret and nothing else");
    }
    for (Line line : nonEmptyLines) {
      if (secret instanceof SecretKey key
          && peerId(line).filter(named -> !named.equals(key.peerId().toString())).isPresent()) {
        throw line.refusal("contains a peer ID that does not match the key, " + key.peerId());
      }
    }
    return secret;
  }

  private static <T> T parse(Line line, String expected, Function<String, T> parser) {
    String content = TextFile.unquote(line.requireDecoded(content(line)));
    Matcher named = NAMED.matcher(content);
    String text = named.matches() ? TextFile.unquote(TextFile.trim(named.group(1))) : content;
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      String unnamed = "holds an invalid secret of " + text.length() + " characters (not shown)";
      throw line.refusal(WrongValueException.reasonOf(e, unnamed) + "; expected " + expected);
    }
  }

  private static String content(Line line) {
    return TextFile.trim(COMMENT.matcher(TextFile.trim(line.text())).replaceFirst(""));
  }

  private static Optional<String> peerId(Line line) {
    Matcher label = PEER_ID.matcher(content(line));
    return label.matches() ? Optional.of(TextFile.trim(label.group(1))) : Optional.empty();
  }
}
