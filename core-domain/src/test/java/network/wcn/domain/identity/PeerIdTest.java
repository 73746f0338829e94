package network.wcn.domain.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;

class PeerIdTest {
  private static final Bytes KEY = Bytes.fromHex("07".repeat(32));

  @Test
  void anIdGivesItsEd25519KeyBack() {
    assertEquals(Optional.of(KEY), PeerId.ofEd25519(KEY).publicKey());
  }

  @Test
  void theIdOfAnotherKeyHasADigestButNoKey() {
    PeerId hashed = new PeerId(Bytes.fromHex("1220").concat(KEY));

    assertEquals(KEY, hashed.digest());
    assertEquals(Optional.empty(), hashed.publicKey());
  }

  @Test
  void aKeyOfAnotherSizeIsRefusedAsAKey() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> PeerId.ofEd25519(KEY.slice(0, 31)))
        .withMessageContaining("public key must have 32 bytes");
  }

  @Test
  void aWrongLengthIsExplained() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new PeerId(Bytes.fromHex("1280aabbcc")))
        .withMessageContaining("a digest of 128 bytes, has 3");
  }

  @Test
  void idsAreInTheOrderOfTheirUnsignedBytes() {
    assertThat(PeerId.ofEd25519(KEY)).isLessThan(PeerId.ofEd25519(Bytes.fromHex("80".repeat(32))));
  }
}
