package network.wcn.gateway.copy;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import network.wcn.app.base.command.CommandException;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.resp.ReplyEncoder;
import network.wcn.gateway.resp.Version;

/**
 * A blocking RESP2 client. Unlike the usual libraries, it reads a reply element by element and
 * drops oversized values, so its memory does not depend on the server's data. It throws {@link
 * ServerUnavailableException} for transient failures, and {@link CommandException} for others.
 */
final class RedisConnection implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final int MAX_LINE_BYTES = 64 << 10;

  /** Stands for a string that was too large to read. */
  static final Reply.Failure TOO_LARGE = new Reply.Failure(Item.TOO_LARGE);

  /** The prefixes of transient errors, which any command can get. */
  private static final List<String> TEMPORARY_ERRORS =
      List.of(
          "LOADING ",
          "BUSY ",
          "MASTERDOWN ",
          "CLUSTERDOWN ",
          "TRYAGAIN ",
          "ERR max number of clients");

  private final RedisAddress address;
  private final Socket socket;
  private final InputStream in;
  private final OutputStream out;
  private int database;

  private RedisConnection(RedisAddress address, Socket socket) throws IOException {
    this.address = address;
    this.socket = socket;
    this.in = new BufferedInputStream(socket.getInputStream());
    this.out = new BufferedOutputStream(socket.getOutputStream());
  }

  /** Connects, using {@code tls} if the address requires TLS. */
  static RedisConnection open(RedisAddress address, Supplier<SSLSocketFactory> tls) {
    Socket plain = new Socket();
    try {
      plain.setSoTimeout(TIMEOUT_MILLIS);
      plain.setTcpNoDelay(true);
      plain.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
      return new RedisConnection(
          address, address.usesTls() ? secure(plain, address, tls.get()) : plain);
    } catch (IOException e) {
      String cause = e instanceof UnknownHostException ? "unknown host" : causeOf(e);
      if (plain.isConnected() && !(e instanceof SSLHandshakeException)) {
        cause += "; if the server has no TLS, use redis://";
      }
      close(plain);
      throw new ServerUnavailableException("cannot connect to " + address + ": " + cause, e);
    }
  }

  private static Socket secure(Socket plain, RedisAddress address, SSLSocketFactory factory)
      throws IOException {
    SSLSocket secure =
        (SSLSocket)
            factory.createSocket(plain, address.host(), address.port(), /* autoClose= */ true);
    SSLParameters parameters = secure.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    secure.setSSLParameters(parameters);
    secure.startHandshake();
    return secure;
  }

  void logIn() {
    Stream<String> greeting =
        address.credentials().isEmpty()
            ? Stream.of("PING")
            : Stream.concat(Stream.of("AUTH"), address.credentials().stream());
    // Ignore NOPERM, because a user without a password may lack the permission to PING.
    if (call(greeting.toArray()) instanceof Reply.Failure(String text)
        && !text.startsWith("NOPERM")) {
      // An "unknown command" error would go on to repeat the password.
      throw rejection(text.split(",", 2)[0] + " (a password goes in the URL or in REDISCLI_AUTH)");
    }
  }

  /** Selects a database unless it is selected already, and returns the error if that fails. */
  Optional<String> trySelect(int wanted) {
    if (wanted != database && call("SELECT", wanted) instanceof Reply.Failure(String text)) {
      return Optional.of(text);
    }
    database = wanted;
    return Optional.empty();
  }

  /** Queues a command, whose words are bytes, strings or numbers. The next read sends it. */
  void send(Object... words) {
    List<Reply> strings =
        Stream.of(words)
            .map(word -> word instanceof Bytes bytes ? Reply.of(bytes) : Reply.of(word.toString()))
            .toList();
    try {
      out.write(ReplyEncoder.encode(new Reply.Array(strings), Version.RESP2));
    } catch (IOException e) {
      throw broken(e);
    }
  }

  Reply call(Object... words) {
    send(words);
    return read();
  }

  /** Reads one element. An array is returned as its length, and its elements are read next. */
  Reply read() {
    try {
      out.flush();
      int type = in.read();
      String line = readLine();
      return switch (type) {
        case '+' -> new Reply.Status(line);
        case '-' -> failure(line);
        case ':', '*' -> Reply.of(Long.parseLong(line));
        case '$' -> readString(Long.parseLong(line));
        default -> throw notRedis();
      };
    } catch (NumberFormatException _) {
      throw notRedis();
    } catch (IOException e) {
      throw broken(e);
    }
  }

  /** Reads an element that must be of this type. */
  <T extends Reply> T read(Class<T> type) {
    Reply reply = read();
    if (!type.isInstance(reply)) {
      throw reply instanceof Reply.Failure(String text) ? rejection(text) : notRedis();
    }
    return type.cast(reply);
  }

  /** Reads an array that has at most one element, and returns that, nil, or an error. */
  Reply readSingleton() {
    Reply head = read();
    if (head instanceof Reply.Int(long length)) {
      return length > 0 ? read() : Reply.Nil.INSTANCE;
    }
    return head;
  }

  /** Reads one element. An array is dropped with all its elements, and returned as nil. */
  Reply readScalar() {
    if (peekType() != '*') {
      return read();
    }
    for (long left = 1; left > 0; left--) {
      boolean isArray = peekType() == '*';
      if (read() instanceof Reply.Int(long length) && isArray) {
        left += Math.max(0, length);
      }
    }
    return Reply.Nil.INSTANCE;
  }

  private int peekType() {
    try {
      out.flush();
      in.mark(1);
      int type = in.read();
      in.reset();
      return type;
    } catch (IOException e) {
      throw broken(e);
    }
  }

  private Reply failure(String text) {
    if (TEMPORARY_ERRORS.stream().anyMatch(text::startsWith)) {
      throw new ServerUnavailableException(address + " answered: " + text, null);
    }
    return new Reply.Failure(text);
  }

  private Reply readString(long length) throws IOException {
    if (length < 0) {
      return Reply.Nil.INSTANCE;
    }
    if (length > Item.MAX_BYTES) {
      in.skipNBytes(length + 2);
      return TOO_LARGE;
    }
    byte[] bytes = in.readNBytes((int) length);
    in.skipNBytes(2);
    return Reply.of(Bytes.wrap(bytes));
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException();
      }
      if (line.append((char) next).length() > MAX_LINE_BYTES) {
        throw notRedis();
      }
    }
    return line.toString().stripTrailing();
  }

  CommandException rejection(String error) {
    return new CommandException(address + " answered: " + error);
  }

  private CommandException notRedis() {
    return new CommandException(
        address + " does not answer like Redis; check the port, and use rediss:// for TLS");
  }

  private ServerUnavailableException broken(IOException cause) {
    return new ServerUnavailableException(
        "lost the connection to %s (%s)".formatted(address, causeOf(cause)), cause);
  }

  private static String causeOf(IOException failure) {
    return Objects.requireNonNullElse(failure.getMessage(), "closed by the server");
  }

  @Override
  public void close() {
    close(socket);
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException _) {
      // Safe to ignore: every needed reply has been read, or its request is retried.
    }
  }
}
