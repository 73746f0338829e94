package network.wcn.domain.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;

class Base58Test {
  @Test
  void aFirstByteWithItsHighestBitSetGetsNoSignByte() {
    assertEquals(Bytes.fromHex("ff"), Base58.decode("5Q"));
  }

  @Test
  void aTextHasAtMost128Digits() {
    assertEquals(128, Base58.decode("1".repeat(128)).size());
    assertThrows(IllegalArgumentException.class, () -> Base58.decode("1".repeat(129)));
  }

  @Test
  void aWrongCharacterIsNamedWithItsPlace() {
    assertEquals(
        "character 2 ('0') is not a base58 digit",
        assertThrows(IllegalArgumentException.class, () -> Base58.decode("10")).getMessage());
  }
}
