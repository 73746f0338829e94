package network.wcn.cli.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import network.wcn.harness.Extended;
import network.wcn.harness.IfChanged;
import network.wcn.port.cluster.ChainException;
import network.wcn.tck.cluster.TestAccount;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the ways to AWS: through a role, and through a proxy.
 *
 * <p>The key is read in a process that resolves no names, and has instance metadata off.
 */
@IfChanged({
  "adapters-evm/src/main/java/network/wcn/adapter/evm/signing",
  "apps/cli/src/main/java/network/wcn/cli/contract",
})
@Extended
class KmsAccessIT {
  private static final String PROFILES =
      """
      [profile plain]
      aws_access_key_id = FROMPROFILE
      aws_secret_access_key = secret
      [profile role]
      role_arn = arn:aws:iam::111122223333:role/owner
      source_profile = plain
      """;

  private final ServerSocket proxy = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<String> seenByProxy = new CopyOnWriteArrayList<>();
  private final String proxyAuthority = "127.0.0.1:" + proxy.getLocalPort();
  private final Path directory;

  KmsAccessIT(@TempDir Path directory) throws IOException {
    this.directory = directory;
    Thread.ofVirtual().start(this::demandPasswords);
  }

  @AfterEach
  void stop() throws IOException {
    proxy.close();
  }

  private void demandPasswords() {
    while (!proxy.isClosed()) {
      try (Socket client = proxy.accept()) {
        new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))
            .lines()
            .takeWhile(line -> !line.isEmpty())
            .forEach(seenByProxy::add);
        String refusal =
            """
            HTTP/1.1 407 Denied\r
            Proxy-Authenticate: Basic realm="test"\r
            Connection: close\r
            Content-Length: 0\r
            \r
            """;
        client.getOutputStream().write(refusal.getBytes(StandardCharsets.UTF_8));
      } catch (IOException _) {
        // The test or its client has ended.
      }
    }
  }

  static final class ReadKey {
    void main() {
      try {
        IO.println(new AwsKmsKey(KmsKeyArn.parse(KmsStandIn.KEY), System::getenv).publicKey());
      } catch (ChainException e) {
        IO.println(e.getMessage());
      }
    }
  }

  private String readKey(String profile, String endpoint, Map<String, String> more)
      throws IOException, InterruptedException {
    ProcessBuilder command = ChildProcess.java(ReadKey.class);
    command
        .command()
        .add(1, "-Djdk.net.hosts.file=" + Files.createFile(directory.resolve("hosts")));
    Path config = Files.writeString(directory.resolve("config"), PROFILES);
    Map<String, String> environment = command.environment();
    environment.clear();
    environment.put("AWS_ENDPOINT_URL", endpoint);
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    environment.put("AWS_CONFIG_FILE", config.toString());
    environment.put("AWS_SHARED_CREDENTIALS_FILE", directory.resolve("none").toString());
    environment.put("AWS_PROFILE", profile);
    environment.put("AWS_REGION", "eu-central-1");
    environment.put("AWS_MAX_ATTEMPTS", "1");
    environment.putAll(more);
    try (ChildProcess process = ChildProcess.start(command)) {
      assertEquals(0, process.awaitExit(), () -> process.lines().toString());
      return String.join("\n", process.lines());
    }
  }

  @Test
  void aRoleIsAssumed() throws Exception {
    try (KmsStandIn aws = new KmsStandIn(TestAccount.OWNER.privateKeyHex())) {
      String printed = readKey("role", aws.url(), Map.of());

      assertTrue(aws.authorizations().getLast().contains("Credential=FROMROLE/"), printed);
    }
  }

  @Test
  void kmsIsAskedThroughTheProxyWithItsPassword() throws Exception {
    String printed =
        readKey(
            "plain",
            "https://kms.invalid",
            Map.of("HTTPS_PROXY", "http://me:top%40secret@" + proxyAuthority));

    String token =
        Base64.getEncoder().encodeToString("me:top@secret".getBytes(StandardCharsets.UTF_8));
    assertTrue(seenByProxy.contains("CONNECT kms.invalid:443 HTTP/1.1"), printed);
    assertTrue(seenByProxy.stream().anyMatch(line -> line.endsWith(": Basic " + token)), printed);
    assertTrue(printed.contains("407"), printed);
    assertFalse(printed.contains("secret"), printed);
  }

  @Test
  void aRoleIsAssumedThroughTheProxyToo() throws Exception {
    Map<String, String> variables =
        Map.of("https_proxy", proxyAuthority, "AWS_ENDPOINT_URL_STS", "https://sts.invalid");

    String printed = readKey("role", "https://kms.invalid", variables);

    assertTrue(seenByProxy.contains("CONNECT sts.invalid:443 HTTP/1.1"), printed);
  }

  @Test
  void aMalformedProxyIsNamed() throws Exception {
    String printed = readKey("plain", "https://kms.invalid", Map.of("HTTPS_PROXY", "socks5://x"));

    assertTrue(printed.contains("HTTPS_PROXY must be http://"), printed);
  }
}
