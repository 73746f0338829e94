package network.wcn.wire.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseFence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HandshakeSuffixTest {
  @ParameterizedTest
  @CsvSource({"true, 2b6d31002b720008", "false, 000000002b720008"})
  void theReleaseFollowsTheOffer(boolean sharesStream, String hex) {
    HandshakeSuffix suffix = new HandshakeSuffix(sharesStream, Optional.of(new Release(0, 8, 0)));

    assertThat(suffix.encode(Api.REPLICA).toHex()).isEqualTo(hex);
    assertThat(HandshakeSuffix.decode(Api.REPLICA, Bytes.fromHex(hex))).isEqualTo(suffix);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "00000000", "2b7200", "2b72ff08", "2b720064"})
  void pingsAndMalformedBytesAfterAnOfferAnnounceNothing(String hex) {
    assertThat(HandshakeSuffix.decode(Api.REPLICA, Preamble.OFFER.concat(Bytes.fromHex(hex))))
        .isEqualTo(new HandshakeSuffix(true, Optional.empty()));
  }

  @Test
  void anOfferWithoutAReleaseIsRefusedAsTooOld() {
    Optional<Release> sender = HandshakeSuffix.decode(Api.REPLICA, Preamble.OFFER).senderRelease();
    ReleaseFence inCompatibleMode = ReleaseFence.ofServer(Optional.empty());

    assertThat(inCompatibleMode.refusalOf(sender))
        .contains("runs a release before " + ReleaseFence.PREVIOUS + ", and has to be upgraded");
  }

  @Test
  void aSenderWithoutASuffixIsTheReference() {
    assertThat(HandshakeSuffix.decode(Api.REPLICA, Bytes.empty()).senderRelease()).isEmpty();
  }
}
