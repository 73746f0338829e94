package network.wcn.app.base.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import network.wcn.app.base.input.InputException;
import network.wcn.domain.identity.PeerId;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerListFileTest {
  private static final PeerId SHOP = SecretKey.random().peerId();
  private static final PeerId BILLING = SecretKey.random().peerId();

  @TempDir private Path directory;

  @Test
  void everyWayToWriteAListGivesTheSameClients() throws IOException {
    for (String form :
        List.of(
            "\uFEFF%s\n# the shop\n%s # billing\n",
            "%s\r\n\r\n%s\r\n", "%s, %s,", "\"%s\";\n'%s'", "Peer ID: %s\n - %s\u00A0")) {
      for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)) {
        Path file =
            Files.writeString(directory.resolve("clients"), form.formatted(SHOP, BILLING), charset);
        assertEquals(Set.of(SHOP, BILLING), PeerListFile.read(file), form);
      }
    }
  }

  @Test
  void aSecretKeyInTheListIsRefusedWithoutBeingShown() throws IOException {
    String key = SecretKey.random().secretText();
    Path file = Files.writeString(directory.resolve("clients"), SHOP + "\n" + key);

    InputException refusal = assertThrows(InputException.class, () -> PeerListFile.read(file));

    assertEquals(file + ", line 2", refusal.place());
    assertFalse(refusal.reason().contains(key));
  }
}
