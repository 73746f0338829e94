package network.wcn.cli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import network.wcn.app.base.input.InputException;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OnboardingFileTest {
  private static final String CLEAN =
      """
      {"id": "0x00000000000000000000000000000000000000a1", "name": "Müller AG", "nodes": [
        {"peer_id": "PEER", "ipv4_address": "10.0.0.1", "primary_port": 3010, "secondary_port": 3011},
        {"peer_id": "PEER", "ipv4_address": "10.0.0.2", "primary_port": 3020, "secondary_port": 3021}
      ]}
      """
          .replace("PEER", SecretKey.random().peerId().toString());

  @TempDir private Path directory;

  private NodeOperator read(String text) throws IOException {
    return OnboardingFile.read(Files.writeString(directory.resolve("operator.json"), text));
  }

  private void assertRefused(String right, String wrong, String cause) {
    String message =
        assertThrows(InputException.class, () -> read(CLEAN.replace(right, wrong))).toString();
    assertTrue(message.contains("operator.json, " + cause), message);
  }

  @Test
  void aFileFromWindowsOrFromAPersonGivesTheSameOperator() throws IOException {
    NodeOperator clean = read(CLEAN);
    String typed =
        "\uFEFF// from their mail\r\n"
            + CLEAN.replace("3011}", "\"3011\", \"private_ipv4_address\": null,}");
    Path file = Files.writeString(directory.resolve("utf16"), typed, StandardCharsets.UTF_16LE);

    assertEquals("Müller AG", clean.name());
    assertEquals(3021, clean.nodes().getLast().secondaryPort());
    assertEquals(clean, OnboardingFile.read(file));
  }

  @Test
  void aMisspelledFieldIsRefusedByName() {
    assertRefused("primary_port", "primary-port", "line 2: /nodes/0/primary-port is not a known");
    assertRefused(", \"primary_port\": 3020", "", "line 3: /nodes/1/primary_port is missing");
  }

  @Test
  void noWrongPortGoesOnTheChain() {
    assertRefused("3021", "\"3021 udp\"", "line 3: /nodes/1/secondary_port is \"3021 udp\"");
    assertRefused("3021", "0", "line 3: /nodes/1/secondary_port is \"0\"");
    assertRefused("3021", "3.021", "line 3: /nodes/1/secondary_port is \"3.021\"");
    assertRefused("3021", "1, \"secondary_port\": 2", "line 3: is not valid JSON: Duplicate field");
  }

  @Test
  void aNameCannotSteerTheOwnersTerminal() {
    assertRefused("Müller", "\\u001b[2J", "line 1: /name is \"<U+001B>[2J AG\"");
  }

  @Test
  void aSecondOperatorInOneFileIsNotDropped() {
    assertRefused("]}", "]}\n{}", "line 5: expected one JSON object");
  }
}
