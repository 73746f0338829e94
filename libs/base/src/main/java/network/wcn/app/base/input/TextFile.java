package network.wcn.app.base.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Reads a user's text file with any line ends. It is UTF-8, unless a byte order mark names another
 * Unicode encoding.
 *
 * <p>Bytes of another encoding become U+FFFD. They do no harm in a comment; {@link
 * Line#requireDecoded} refuses them in a value. Nothing here prints the content.
 */
public final class TextFile {
  private static final int MAX_SIZE_BYTES = 16 << 20;

  /**
   * White space, including the no-break and zero-width characters in text pasted from web pages.
   */
  private static final String BLANK = "[\\s\\p{Z}\\u200B\\uFEFF]";

  private static final Pattern SURROUNDING_BLANKS =
      Pattern.compile("\\A" + BLANK + "++|(?<!" + BLANK + ")" + BLANK + "++\\z");

  private final Path path;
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
     * @throws InputException if it contains bytes that are invalid in the file's encoding
     */
    public String requireDecoded(String value) {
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

  private TextFile(Path path, String text) {
    this.path = path;
    this.text = text;
  }

  /**
   * Reads a file or a pipe.
   *
   * @throws InputException if it cannot be read, is larger than 16 MiB, or is not text
   */
  public static TextFile read(Path path) {
    return of(path, readBytes(path));
  }

  /**
   * Decodes {@code content}. Messages refer to it as {@code path}.
   *
   * @throws InputException if it is not text
   */
  public static TextFile of(Path path, Bytes content) {
    TextFile file = new TextFile(path, decode(content));
    for (Line line : file.lines()) {
      if (line.text().indexOf('\0') >= 0) {
        throw line.refusal(
            "has a NUL character, as UTF-16 without a byte order mark does; save the file as UTF-8");
      }
    }
    return file;
  }

  /**
   * Returns the content of a file or a pipe, which may be binary.
   *
   * @throws InputException if it cannot be read, or is larger than 16 MiB
   */
  public static Bytes readBytes(Path path) {
    try (InputStream in = Files.newInputStream(path)) {
      byte[] content = in.readNBytes(MAX_SIZE_BYTES + 1);
      if (content.length > MAX_SIZE_BYTES) {
        throw new InputException(path.toString(), "is larger than 16 MiB; is it the right file?");
      }
      return Bytes.wrap(content);
    } catch (IOException e) {
      throw InputException.unreadable(path, e);
    }
  }

  /**
   * Returns {@code content} as text, with line feeds as line ends. {@link #isDecoded} tells whether
   * it was text.
   */
  public static String decode(Bytes content) {
    try (BOMInputStream in =
        BOMInputStream.builder()
            .setByteArray(content.unsafeArray())
            .setByteOrderMarks(
                ByteOrderMark.UTF_8,
                ByteOrderMark.UTF_16LE,
                ByteOrderMark.UTF_16BE,
                ByteOrderMark.UTF_32LE,
                ByteOrderMark.UTF_32BE)
            .get()) {
      Charset charset = Charset.forName(in.hasBOM() ? in.getBOMCharsetName() : UTF_8.name());
      return new String(in.readAllBytes(), charset).replace("\r\n", "\n").replace('\r', '\n');
    } catch (IOException e) {
      throw new UncheckedIOException("an array is always readable", e);
    }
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
