package network.wcn.domain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class ChecksTest {
  @Test
  void aRangeIncludesBothEnds() {
    Checks.range("a slot", 0, 255);
    Checks.range("a slot", 255, 255);

    assertThrows(IllegalArgumentException.class, () -> Checks.range("a slot", -1, 255));
    assertEquals(
        "a slot must be 0 to 255, got 256",
        assertThrows(IllegalArgumentException.class, () -> Checks.range("a slot", 256, 255))
            .getMessage());
  }

  @Test
  void aSizeIsExact() {
    Checks.size("a key", Bytes.utf8("ab"), 2);

    assertEquals(
        "a key must have 2 bytes, got 3",
        assertThrows(
                IllegalArgumentException.class, () -> Checks.size("a key", Bytes.utf8("abc"), 2))
            .getMessage());
  }
}
