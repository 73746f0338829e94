package network.wcn.app.base.input;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;

/**
 * Reads a user's text file in any common encoding: UTF-8, UTF-16 or UTF-32, with or without a byte
 * order mark, with any line ends.
 *
 * <p>Bytes of another encoding become U+FFFD. They do no harm in a comment; {@link
 * Line#requireDecoded} refuses them in a value. Nothing here prints the content.
 */
public final class TextFile {
  private static final int MAX_SIZE_BYTES = 16 << 20;
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /** The byte order mark of UTF-32LE begins with that of UTF-16LE, so it is tried first. */
  private static final List<Charset> WIDE_CHARSETS =
      List.of(UTF_32LE, UTF_32BE, UTF_16LE, UTF_16BE);

  /**
   * White space, including the no-break and zero-width characters in text pasted from web pages.
   */
  private static final String BLANK = "[\\s\\p{Z}\\u200B\\uFEFF]";

  private static final Pattern SURROUNDING_BLANKS =
      Pattern.compile("\\A" + BLANK + "++|(?<!" + BLANK + ")" + BLANK + "++\\z");

  private final Path path;
  private final Bytes bytes;
  private final String text;

  /** One line of a file, without its line terminator; {@code number} counts from 1. */
  public record Line(Path file, int number, String text) {
    /** Returns the file name and line number, for error messages. */
    public String place() {
      return file + ", line " + number;
    }

    public InputException refusal(String reason) {
      return new InputException(place(), reason);
    }

    /** Returns the trimmed text without its comment, which begins with {@code #}. */
    public String content() {
      int comment = text.indexOf('#');
      return trim(comment < 0 ? text : text.substring(0, comment));
    }

    /**
     * Checks and returns {@code value}, which is part of this line.
     *
     * @throws InputException if it contains NUL, or bytes that are invalid in the file's encoding
     */
    public String requireDecoded(String value) {
      if (value.indexOf('\0') >= 0) {
        throw refusal("has a NUL character, as when UTF-16 is appended to UTF-8; save it as UTF-8");
      }
      if (!isDecoded(value)) {
        throw refusal("is neither UTF-8 nor UTF-16; save the file as UTF-8");
      }
      return value;
    }

    /** Does not show the text, which may be a secret. */
    @Override
    public String toString() {
      return place();
    }
  }

  private TextFile(Path path, byte[] content) {
    this.path = path;
    this.bytes = Bytes.wrap(content);
    String decoded = new String(content, charsetOf(content));
    this.text =
        (decoded.startsWith(BYTE_ORDER_MARK) ? decoded.substring(1) : decoded)
            .replace("\r\n", "\n")
            .replace('\r', '\n');
  }

  /**
   * Reads a file or a pipe.
   *
   * @throws InputException if it cannot be read, or is larger than 16 MiB
   */
  public static TextFile read(Path path) {
    try (InputStream in = Files.newInputStream(path)) {
      byte[] content = in.readNBytes(MAX_SIZE_BYTES + 1);
      if (content.length > MAX_SIZE_BYTES) {
        throw new InputException(path.toString(), "is larger than 16 MiB; is it the right file?");
      }
      return new TextFile(path, content);
    } catch (IOException e) {
      throw InputException.unreadable(path, e);
    }
  }

  /** Decodes content that was not read from a file. Messages refer to it as {@code path}. */
  public static TextFile of(Path path, Bytes content) {
    return new TextFile(path, content.toArray());
  }

  private static Charset charsetOf(byte[] content) {
    for (Charset charset : WIDE_CHARSETS) {
      byte[] mark = BYTE_ORDER_MARK.getBytes(charset);
      if (content.length >= mark.length
          && Arrays.equals(content, 0, mark.length, mark, 0, mark.length)) {
        return charset;
      }
    }
    if (isMostlyZero(content, 1)) {
      return UTF_16LE;
    }
    return isMostlyZero(content, 0) ? UTF_16BE : UTF_8;
  }

  /** In UTF-16 every second byte of ASCII text is zero. */
  private static boolean isMostlyZero(byte[] content, int offset) {
    int pairs = content.length / 2;
    return IntStream.range(0, pairs).filter(i -> content[2 * i + offset] == 0).count() > pairs / 2;
  }

  /** Returns whether {@code text} is free of the marks of a decoding error: U+FFFD and NUL. */
  public static boolean isDecoded(String text) {
    return text.indexOf('\uFFFD') < 0 && text.indexOf('\0') < 0;
  }

  /** Returns {@code text} without any kind of white space around it. */
  public static String trim(String text) {
    return SURROUNDING_BLANKS.matcher(text).replaceAll("");
  }

  /** Returns {@code text} without the pair of quotes around it, if there is one. */
  public static String unquote(String text) {
    boolean isQuoted =
        text.length() > 1
            && (text.startsWith("\"") || text.startsWith("'"))
            && text.charAt(0) == text.charAt(text.length() - 1);
    return isQuoted ? text.substring(1, text.length() - 1) : text;
  }

  /** Returns the bytes as they are on disk. */
  public Bytes bytes() {
    return bytes;
  }

  /** Returns the whole text, with line feeds as line ends. */
  public String text() {
    return text;
  }

  public List<Line> lines() {
    String[] lines = text.split("\n", -1);
    return IntStream.range(0, lines.length).mapToObj(i -> new Line(path, i + 1, lines[i])).toList();
  }

  /** Returns an error about the file as a whole. */
  public InputException refusal(String reason) {
    return new InputException(path.toString(), reason);
  }
}
