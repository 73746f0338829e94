package network.wcn.wire.onchain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.NetworkSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrivateSettingsTest {
  @Test
  void namesAndPlanHaveTheirFormatAndOutlastOtherChanges() {
    PeerId node = PeerId.ofEd25519(Bytes.wrap(new byte[32]));
    ContractSettings stored =
        new PrivateSettings(Map.of(node, "kv"), Bytes.utf8("plan"))
            .appliedTo(SettingsCodec.encode(NetworkSettings.DEFAULTS));
    ContractSettings changed =
        SettingsCodec.update(stored, NetworkSettings.DEFAULTS.withVerifiedNamespaces(true));
    assertEquals(
        "010126002408011220" + "00".repeat(32) + "026b76",
        SettingsCodec.value(changed, 18).toHex());
    assertEquals("plan", SettingsCodec.value(changed, 19).toUtf8());
  }

  @ParameterizedTest
  @CsvSource({
    "kv1.example.org, true",
    "kv, true",
    "10.0.0.1, false",
    "10.1, false",
    "a_b, false",
    "::1, false"
  })
  void aNameIsNoAddressAndFitsIntoAVotersUrl(String text, boolean isName) {
    assertEquals(isName, PrivateSettings.isHostName(text));
  }
}
