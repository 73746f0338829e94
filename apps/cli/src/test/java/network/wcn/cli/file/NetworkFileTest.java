package network.wcn.cli.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.wcn.app.base.input.InputException;
import network.wcn.client.ClientNode;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkFileTest {
  private static final String NETWORK =
      """
      {"operators": [
        {"nodes": []},
        {"nodes": [{"peer_id": "%s", "address": "localhost", "primary_port": 3010}]}
      ]}
      """
          .formatted(SecretKey.random().peerId());

  @TempDir private Path directory;

  private List<ClientNode> nodes(String text) throws IOException {
    return NetworkFile.read(Files.writeString(directory.resolve("net.json"), text)).clientNodes();
  }

  @Test
  void aNodeMayHaveAHostName() throws IOException {
    assertEquals(
        List.of(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 3010)),
        nodes(NETWORK).stream().map(ClientNode::address).toList());
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.2, http://127.0.0.1:3012", "192.0.2.1, http://192.0.2.1:3012"})
  void thePagesOfANodeOnThisMachineAreAtTheUsualLoopbackAddress(String address, URI pages)
      throws IOException {
    String text =
        NETWORK.replace("localhost", address).replace("3010", "3010, \"metrics_port\": 3012");
    Path file = Files.writeString(directory.resolve("net.json"), text);

    assertEquals(List.of(pages), NetworkFile.read(file).metricsUrls());
  }

  @Test
  void aNodeWithAMisspelledFieldIsNotDropped() {
    String message =
        assertThrows(InputException.class, () -> nodes(NETWORK.replace("address", "adress")))
            .toString();

    assertTrue(message.contains("json, line 3: /operators/1/nodes/0/address is missing"), message);
  }
}
