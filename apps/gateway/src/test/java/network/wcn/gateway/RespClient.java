package network.wcn.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A client that speaks in lines of text. A request is words with spaces between them, where {@code
 * %0a} is a byte and {@code ""} the empty word. A reply keeps its type: {@code +OK}, {@code :1},
 * {@code $value}, {@code *[:1 nil]}.
 */
final class RespClient implements AutoCloseable {
  private static final Pattern ESCAPE = Pattern.compile("%([0-9a-f]{2})");
  private static final Pattern UNPRINTABLE = Pattern.compile("[^!-~]|[%\\[\\]]");
  private static final int TIMEOUT_MILLIS = 60_000;

  private final Socket socket;
  private final InputStream in;

  RespClient(int port) throws IOException {
    this(new Socket(InetAddress.getLoopbackAddress(), port));
  }

  RespClient(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
    this.in = new BufferedInputStream(socket.getInputStream());
  }

  String call(String request) {
    return pipeline(List.of(request)).getFirst();
  }

  /** Sends all requests before it reads the first reply. */
  List<String> pipeline(List<String> requests) {
    send(String.join("", requests.stream().map(RespClient::encode).toList()));
    return requests.stream().map(_ -> reply()).toList();
  }

  /** Escapes any text as one word of a request. */
  static String word(String text) {
    return HexFormat.of().withPrefix("%").formatHex(text.getBytes(UTF_8));
  }

  static String encode(String request) {
    String[] words = request.split(" ", -1);
    StringBuilder bytes = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      String raw =
          ESCAPE
              .matcher(word.equals("\"\"") ? "" : word)
              .replaceAll(escape ->
                  Matcher.quoteReplacement(
                      Character.toString(Integer.parseInt(escape.group(1), 16))));
      bytes.append('$').append(raw.length()).append("\r\n").append(raw).append("\r\n");
    }
    return bytes.toString();
  }

  void send(String bytes) {
    try {
      socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the next bytes as they are. */
  String receive(int length) throws IOException {
    return new String(in.readNBytes(length), ISO_8859_1);
  }

  String reply() {
    try {
      String line = line();
      return switch (line.charAt(0)) {
        case '$', '=' -> line.equals("$-1") ? "nil" : line.charAt(0) + sized(count(line));
        case '*' -> "*" + elements(count(line));
        case '>' -> ">" + elements(count(line));
        case '~' -> "~" + elements(count(line));
        case '%' -> "%" + elements(2 * count(line));
        default -> line;
      };
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int count(String line) {
    return Integer.parseInt(line.substring(1));
  }

  private String sized(int length) throws IOException {
    String raw = receive(length);
    in.skipNBytes(2);
    return UNPRINTABLE
        .matcher(raw)
        .replaceAll(found -> "%%%02x".formatted((int) found.group().charAt(0)));
  }

  private String elements(int count) {
    List<String> elements = new ArrayList<>();
    while (elements.size() < count) {
      elements.add(reply());
    }
    return "[" + String.join(" ", elements) + "]";
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\r'; next = in.read()) {
      if (next < 0) {
        throw new EOFException();
      }
      line.append((char) next);
    }
    in.skipNBytes(1);
    return line.toString();
  }

  /** Returns whether the server closes the connection without another byte. */
  boolean isAtEnd() throws IOException {
    return in.read() < 0;
  }

  void closeOutput() throws IOException {
    socket.shutdownOutput();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
