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
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.environment.SystemTrust;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.resp.ReplyEncoder;
import network.wcn.gateway.resp.Version;

/**
 * A blocking RESP2 client. Unlike the usual libraries, it reads a reply element by element and
 * drops oversized values, so its memory does not depend on the server's data. A failure of the
 * connection is a {@link CommandException}.
 */
public final class RedisConnection implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final int MAX_LINE_BYTES = 64 << 10;

  /** Stands for a string that was too large to read. */
  static final Reply.Failure TOO_LARGE = new Reply.Failure("larger than 8 MiB");

  private final RedisAddress address;
  private final Socket socket;
  private final InputStream in;
  private final OutputStream out;

  private RedisConnection(RedisAddress address, Socket socket) throws IOException {
    this.address = address;
    this.socket = socket;
    this.in = new BufferedInputStream(socket.getInputStream());
    this.out = new BufferedOutputStream(socket.getOutputStream());
  }

  /** Connects and logs in. */
  public static RedisConnection open(RedisAddress address) {
    RedisConnection connection;
    try {
      connection = new RedisConnection(address, connect(address));
    } catch (IOException e) {
      throw new CommandException(
          "cannot connect to %s: %s"
              .formatted(
                  address, e instanceof UnknownHostException ? "unknown host" : e.getMessage()),
          e);
    }
    Stream<String> greeting =
        address.credentials().isEmpty()
            ? Stream.of("PING")
            : Stream.concat(Stream.of("AUTH"), address.credentials().stream());
    if (connection.call(greeting.toArray()) instanceof Reply.Failure(String text)) {
      connection.close();
      // An "unknown command" error would go on to repeat the password.
      throw connection.rejection(
          text.split(",", 2)[0] + " (a password goes in the URL or in REDISCLI_AUTH)");
    }
    return connection;
  }

  private static Socket connect(RedisAddress address) throws IOException {
    Socket plain = new Socket();
    plain.setSoTimeout(TIMEOUT_MILLIS);
    plain.setTcpNoDelay(true);
    plain.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
    if (!address.usesTls()) {
      return plain;
    }
    SystemTrust.install();
    SSLSocketFactory factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
    SSLSocket secure =
        (SSLSocket)
            factory.createSocket(plain, address.host(), address.port(), /* autoClose= */ true);
    SSLParameters parameters = secure.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    secure.setSSLParameters(parameters);
    secure.startHandshake();
    return secure;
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
        case '-' -> new Reply.Failure(line);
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

  /** {@code problem} is a sentence without its subject, which is the server. */
  CommandException refusal(String problem) {
    return new CommandException(address + " " + problem);
  }

  private CommandException notRedis() {
    return new CommandException(
        address + " does not answer like Redis; check the port, and use rediss:// for TLS");
  }

  private CommandException broken(IOException cause) {
    return new CommandException(
        "lost the connection to %s (%s); it is safe to repeat the command"
            .formatted(
                address, Objects.requireNonNullElse(cause.getMessage(), "closed by the server")),
        cause);
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw broken(e);
    }
  }
}
