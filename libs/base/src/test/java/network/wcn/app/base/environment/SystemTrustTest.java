package network.wcn.app.base.environment;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connects to a server on loopback whose self-signed certificate is for 127.0.0.1 only. */
class SystemTrustTest {
  private static final char[] PASSWORD = "password".toCharArray();
  private static HttpsServer server;
  private static String certificate;

  @TempDir private Path directory;

  @BeforeAll
  static void startServer(@TempDir Path keys) throws Exception {
    ProcessBuilder keytool = new ProcessBuilder(System.getProperty("java.home") + "/bin/keytool");
    keytool
        .command()
        .addAll(
            List.of(
                "-genkeypair -keyalg EC -alias a -dname CN=own -ext san=ip:127.0.0.1 -storepass password -keystore keys"
                    .split(" ", -1)));
    assertEquals(0, keytool.directory(keys.toFile()).start().waitFor());
    KeyStore store = KeyStore.getInstance(keys.resolve("keys").toFile(), PASSWORD);
    certificate =
        pem(Base64.getMimeEncoder().encodeToString(store.getCertificate("a").getEncoded()));
    KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(store, PASSWORD);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    server =
        HttpsServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0,
            "/",
            call -> call.sendResponseHeaders(204, -1));
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    server.start();
  }

  @AfterAll
  static void stopServer() {
    server.stop(0);
  }

  private static String pem(String base64) {
    return "-----BEGIN CERTIFICATE-----\n" + base64 + "\n-----END CERTIFICATE-----\n";
  }

  private static URI url(String host) {
    return URI.create("https://" + host + ":" + server.getAddress().getPort());
  }

  private SSLContext trusting(String variable, String value) {
    SystemTrust trust = new SystemTrust();
    trust.add(
        new GivenVariables(
            Map.of(variable, value, GivenVariables.DIRECTORY, directory.toString())));
    return trust.context();
  }

  private static int status(SSLContext context, String host) throws Exception {
    try (HttpClient client = HttpClient.newBuilder().sslContext(context).build()) {
      return client
          .send(HttpRequest.newBuilder(url(host)).build(), HttpResponse.BodyHandlers.discarding())
          .statusCode();
    }
  }

  @Test
  void aPrivateCaIsNamedUntilItsFileAppears() throws Exception {
    SSLContext context = trusting("SSL_CERT_FILE", "ca.pem");
    assertThatThrownBy(() -> status(context, "127.0.0.1"))
        .hasMessageContainingAll("CN=own", "SSL_CERT_FILE", "could be read from " + directory);

    Files.writeString(directory.resolve("ca.pem"), "# Our CA\n" + pem("damaged") + certificate);

    assertEquals(204, status(context, "127.0.0.1"));
  }

  @Test
  void aPastedCertificateFromWindowsIsTrusted() throws Exception {
    String pasted = certificate.indent(2).replace("\n", " \r\n");
    Files.writeString(directory.resolve("ca.pem"), pasted, StandardCharsets.UTF_16);

    assertEquals(204, status(trusting("SSL_CERT_FILE", "ca.pem"), "127.0.0.1"));
  }

  @Test
  void aTrustedCertificateIsValidOnlyForItsHost() throws Exception {
    Files.writeString(directory.resolve("ca.crt"), certificate);
    SSLContext context = trusting("SSL_CERT_DIR", "missing:.");
    HttpsURLConnection connection = (HttpsURLConnection) url("localhost").toURL().openConnection();
    connection.setSSLSocketFactory(context.getSocketFactory());

    assertEquals(204, status(context, "127.0.0.1"));
    assertThatThrownBy(() -> status(context, "localhost"))
        .hasMessageContaining("matching localhost");
    assertThatThrownBy(connection::getResponseCode).hasMessageContaining("matching localhost");
  }
}
