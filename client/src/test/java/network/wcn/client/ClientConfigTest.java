package network.wcn.client;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientConfigTest {
  private static final String KEY = "9vbEd8McZpORqju0rGhlN63jRGWdIFsm5JN6SuILbzw=";

  @TempDir private Path directory;

  private static String formatOne() throws IOException {
    try (InputStream in =
        ClientConfigTest.class.getResourceAsStream("/client-json/format-1.json")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
    }
  }

  private static String refusalOf(String text) {
    return String.valueOf(
        assertThrows(IllegalArgumentException.class, () -> ClientConfig.parse("c.json", text))
            .getMessage());
  }

  @Test
  void formatOneIsReadAndWrittenUnchanged() throws IOException {
    ClientConfig config = ClientConfig.parse("c.json", formatOne());

    assertEquals(
        new ClientConfig(
            List.of(
                ClientNode.parseUnresolved(
                    "12D3KooWDpJ7As7BWAwRMfu1VU2WCqNjvq387JEYKDBj4kx6nXTN@192.0.2.1:3010"),
                ClientNode.parseUnresolved(
                    "12D3KooWDwTirQce1RRKnasT5fPVFgzXCy6SiRgSwrwPGLC7zE91@node.example.org:3110")),
            SecretKey.parse(KEY),
            Optional.of(
                ClusterKey.parse(
                    "7b57d45f4d311ec0046e3bf858ccc241d12bd865ab55947a221ec858714de7e3")),
            Optional.empty(),
            Optional.of(SecretKey.parse("hHWZm309SvJWWNLm1B1fOVNiyIfBUkub0JYUTkqG0VY="))),
        config);
    assertEquals(formatOne(), config.secretText());
  }

  @Test
  void aFileThatWindowsSavedMeansTheSame() throws IOException {
    String edited = "// ours\r\n" + formatOne().replace("\n", "\r\n");

    Path file = Files.write(directory.resolve("client.json"), edited.getBytes(UTF_16));

    assertEquals(ClientConfig.parse("c.json", formatOne()), ClientConfig.read(file));
  }

  @Test
  void aLaterFormatIsRefusedBeforeItsNewFields() throws IOException {
    assertEquals(
        "c.json, line 2: \"format\" is not 1, the only one that this release reads; upgrade the client",
        refusalOf(formatOne().replace("\"format\": 1", "\"new\": {}, \"format\": 2")));
  }

  @Test
  void aMisspelledFieldIsNotDropped() throws IOException {
    assertEquals(
        "c.json, line 9: \"namespacekey\" is not a known field; expected format, nodes, secret_key,"
            + " cluster_key, namespace, namespace_key",
        refusalOf(formatOne().replace("namespace_key", "namespacekey")));
  }

  @Test
  void aRefusalNamesTheLineAndShowsNoKey() throws IOException {
    assertEquals(
        "c.json, line 7: \"secret_key\" has an invalid value; expected standard base64 of 32 bytes",
        refusalOf(formatOne().replace(KEY, KEY.substring(4))));
    assertEquals(
        "c.json, line 7: is not valid JSON; check quotes, commas and brackets",
        refusalOf(formatOne().replace('"' + KEY + '"', KEY)));
  }

  @Test
  void oneLineConnectsToTheNetworkOfAFile() throws IOException {
    Namespace namespace = Namespace.parse("0x" + "12".repeat(20) + "/3");
    try (TestNode node = new TestNode(Api.COORDINATOR)) {
      ClientConfig config =
          new ClientConfig(
              List.of(ClientNode.parse(node.address())),
              node.listedClient(),
              Optional.empty(),
              Optional.of(namespace),
              Optional.empty());
      Path file = Files.writeString(directory.resolve("client.json"), config.secretText());

      try (WcnClient client = WcnClient.connect(file)) {
        client.records().set("greeting", "hello", Duration.ofHours(1));

        assertEquals(Optional.of("hello"), client.namespace(namespace).getString("greeting"));
      }
    }
  }
}
