package network.wcn.wire.onchain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import org.junit.jupiter.api.Test;

class ReleaseSettingsTest {
  private static final String FORMAT_1 = "01" + "01bc05" + "01a006" + "80a4a7da06";
  private static final NetworkReleases RELEASES =
      new NetworkReleases(
          Optional.of(new Release(0, 7, 0)),
          Optional.of(new NetworkReleases.Required(new Release(0, 8, 0), 1_800_000_000)));
  private static final ContractSettings DEFAULTS = SettingsCodec.encode(NetworkSettings.DEFAULTS);

  private static ContractSettings with(String hex) {
    return SettingsCodec.withValue(DEFAULTS, 22, Bytes.fromHex(hex));
  }

  @Test
  void formatOneIsWrittenAndRead() {
    assertEquals(with(FORMAT_1), ReleaseSettings.appliedTo(DEFAULTS, RELEASES));
    assertEquals(RELEASES, ReleaseSettings.in(with(FORMAT_1)));
  }

  @Test
  void fieldsThatALaterReleaseAppendsAreIgnored() {
    assertEquals(RELEASES, ReleaseSettings.in(with(FORMAT_1 + "0102")));
  }

  @Test
  void aChangeOfOtherSettingsKeepsTheReleases() {
    NetworkSettings changed = NetworkSettings.DEFAULTS.withVerifiedNamespaces(true);

    assertEquals(RELEASES, ReleaseSettings.in(SettingsCodec.update(with(FORMAT_1), changed)));
  }

  @Test
  void aMissingOrTruncatedValueFinalizesNothing() {
    for (int digits = 0; digits < FORMAT_1.length(); digits += 2) {
      assertEquals(NetworkReleases.NONE, ReleaseSettings.in(with(FORMAT_1.substring(0, digits))));
    }
  }
}
