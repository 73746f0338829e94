package network.wcn.anvil;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/**
 * Sends JSON to a development chain over HTTP, for calls that must not be repeated, such as mining
 * a block.
 *
 * <p>{@link java.net.http.HttpClient} is not used, because it sometimes loses the reply on a reused
 * connection, after the server has executed the request ("Data received while in pool").
 */
public final class JsonPost {
  private static final int TIMEOUT_MILLIS = 120_000;

  private JsonPost() {}

  /** Returns the body of the reply. Throws if there is none, or if its status is an error. */
  public static String send(URI url, String json) throws IOException {
    HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    connection.setRequestProperty("Content-Type", "application/json");
    connection.setDoOutput(true);
    try (OutputStream request = connection.getOutputStream()) {
      request.write(json.getBytes(StandardCharsets.UTF_8));
    }
    try (InputStream reply = connection.getInputStream()) {
      return new String(reply.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
