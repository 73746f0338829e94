package network.wcn.wire.onchain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.usage.ClientQuota;
import network.wcn.domain.usage.Quotas;
import org.junit.jupiter.api.Test;

class QuotaSettingsTest {
  private static final String PEER = "002408011220" + "07".repeat(32);
  private static final Bytes FORMAT_1 =
      Bytes.fromHex("0101" + "03617070" + "26" + PEER + "00".repeat(21) + "e807" + "32");
  private static final List<ClientQuota> CLIENTS =
      List.of(new ClientQuota("app", new PeerId(Bytes.fromHex(PEER)), Namespace.SHARED, 1000, 50));
  private static final ContractSettings DEFAULTS = SettingsCodec.encode(NetworkSettings.DEFAULTS);

  private static ContractSettings with(Bytes value) {
    return SettingsCodec.withValue(DEFAULTS, 21, value);
  }

  @Test
  void formatOneIsWrittenAndRead() {
    assertEquals(with(FORMAT_1), QuotaSettings.appliedTo(DEFAULTS, new Quotas(CLIENTS)));
    assertEquals(CLIENTS, QuotaSettings.in(with(FORMAT_1)).clients());
  }

  @Test
  void aChangeOfOtherSettingsKeepsTheLimits() {
    assertEquals(
        CLIENTS,
        QuotaSettings.in(
                SettingsCodec.update(
                    with(FORMAT_1), NetworkSettings.DEFAULTS.withVerifiedNamespaces(true)))
            .clients());
  }

  @Test
  void aMissingOrTruncatedValueLimitsNobody() {
    for (int size = 0; size < FORMAT_1.size(); size++) {
      assertFalse(QuotaSettings.in(with(FORMAT_1.slice(0, size))).hasLimits());
    }
  }
}
