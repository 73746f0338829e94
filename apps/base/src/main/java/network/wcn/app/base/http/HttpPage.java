package network.wcn.app.base.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.Bytes;

/** Reads a server's health, status or metrics by HTTP, for commands that check or show them. */
public final class HttpPage {
  public static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final int FIRST_ERROR = 400;

  private HttpPage() {}

  /** Returns a page, whatever its status is; fails after 15 s without an answer. */
  public static HttpReply get(URI page) throws IOException {
    return get(page, TIMEOUT);
  }

  /** Returns a page of a server on this machine, or nothing if it does not answer. */
  public static Optional<HttpReply> ofLocalPort(int port, String path, Duration timeout) {
    try {
      return Optional.of(get(URI.create("http://127.0.0.1:" + port + path), timeout));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static HttpReply get(URI page, Duration timeout) throws IOException {
    if (!(page.toURL().openConnection() instanceof HttpURLConnection connection)) {
      throw new IOException("a page's address begins with http://");
    }
    connection.setConnectTimeout((int) timeout.toMillis());
    connection.setReadTimeout((int) timeout.toMillis());
    int status = connection.getResponseCode();
    try (InputStream body =
        status < FIRST_ERROR ? connection.getInputStream() : connection.getErrorStream()) {
      return new HttpReply(
          status,
          String.valueOf(connection.getContentType()),
          body == null ? Bytes.empty() : Bytes.wrap(body.readAllBytes()));
    }
  }
}
