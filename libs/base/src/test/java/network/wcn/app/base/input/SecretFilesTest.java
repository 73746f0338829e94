package network.wcn.app.base.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretFilesTest {
  private static final SecretKey KEY = SecretKey.random();

  @TempDir private Path directory;

  private SecretKey read(String form, Charset charset) throws IOException {
    String text = form.replace("<id>", KEY.peerId().toString()).replace("<key>", KEY.secretText());
    return SecretFiles.read(
        Files.writeString(directory.resolve("key"), text, charset), "a key", SecretKey::parse);
  }

  private void assertRefused(String form, String cause) {
    String message =
        assertThrows(InputException.class, () -> read(form, StandardCharsets.UTF_8)).toString();
    assertTrue(message.contains(directory.resolve("key") + cause), message);
    assertFalse(message.contains(KEY.secretText().substring(0, 8)), message);
  }

  @Test
  void everyWayToSaveAKeyGivesTheKey() throws IOException {
    for (String form :
        List.of(
            "<key>",
            "\uFEFF <key> \r\n\r\n",
            "Secret key: <key>\nPeer ID: <id>\n",
            "{\"secret_key\":\"<key>\",\"peer_id\":\"<id>\"}",
            "# the database\n\"<key>\" # since May",
            "export SECRET_KEY='<key>'")) {
      assertEquals(KEY, read(form, StandardCharsets.UTF_8), form);
      assertEquals(KEY, read(form, StandardCharsets.UTF_16), form);
    }
  }

  @Test
  void aFileThatIsNotOneKeyIsRefusedWithoutShowingIt() {
    assertRefused(" \n", ": is empty");
    assertRefused("Peer ID: <id>", ": holds no secret");
    assertRefused("#\n<key>x", ", line 2: holds an invalid secret of 45 characters");
    assertRefused("<key>\n<key>", ", line 2: follows the secret");
    assertRefused(
        "<key>\nPeer ID: " + SecretKey.random().peerId(),
        ", line 2: contains a peer ID that does not match");
    assertRefused("{\"secret_key\": <key>}", ", line 1: is not valid JSON");
    assertRefused("-----BEGIN ENCRYPTED PRIVATE KEY-----", ": is a PEM file");
  }

  @Test
  void aPasswordKeepsItsQuotesAndSigns() throws IOException {
    Path file = Files.writeString(directory.resolve("password"), "\uFEFF\"a b\" # c\r\n");

    assertEquals("\"a b\" # c", SecretFiles.read(file, "a password", text -> text));
  }
}
