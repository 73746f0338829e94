package network.wcn.wire.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import network.wcn.domain.identity.OperatorId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddressChecksumTest {
  private static final String RIGHT = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0x52908400098527886E0F7030069857D2E4169EE7",
        "0xde709f2102306220921060314715629080e2fb77",
        RIGHT,
        "0xfB6916095ca1df60bB79Ce92cE3Ea74c37c5d359",
        "0xdbF03B407c01E7cD3CBea99509d93f8DDDC8C6FB",
        "0xD1220A0cf47c7B9Be7A2E6BA89F429762e7b9aDb"
      })
  void theExamplesOfEip55ArePrintedAndAcceptedAsTheyAre(String address) {
    assertThat(AddressChecksum.format(OperatorId.parse(address))).isEqualTo(address);
    assertThat(AddressChecksum.isWrongIn(address)).isFalse();
  }

  @Test
  void oneWrongDigitIsNoticedWithOrWithoutThePrefix() {
    String mistyped = RIGHT.replace("6053", "6058");

    assertThat(AddressChecksum.isWrongIn(mistyped)).isTrue();
    assertThat(AddressChecksum.isWrongIn(mistyped.substring(2) + "/7")).isTrue();
  }

  @Test
  void anAddressInOneLetterCaseHasNoChecksum() {
    assertThat(AddressChecksum.isWrongIn(RIGHT.toLowerCase(Locale.ROOT))).isFalse();
    assertThat(AddressChecksum.isWrongIn(RIGHT.toUpperCase(Locale.ROOT))).isFalse();
  }

  @Test
  void aTransactionHashIsNotTakenForAnAddress() {
    String hash = " in 0x" + "ab".repeat(32);

    assertThat(AddressChecksum.addTo(RIGHT.toLowerCase(Locale.ROOT) + hash))
        .isEqualTo(RIGHT + hash);
  }
}
