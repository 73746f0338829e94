package network.wcn.domain.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;

/** Checks that the key which encrypts the addresses of nodes is never printed. */
class ClusterKeyTest {
  private static final Bytes SECRET = Bytes.wrap(new byte[32]);

  @Test
  void itDoesNotPrint() {
    assertEquals("ClusterKey(redacted)", new ClusterKey(SECRET).toString());
  }

  @Test
  void aRefusedTextIsNotRepeated() {
    IllegalArgumentException refusal =
        assertThrows(IllegalArgumentException.class, () -> ClusterKey.parse("ab".repeat(31)));
    assertFalse(refusal.toString().contains("abab"), refusal.toString());
  }

  @Test
  void keysCompareByContent() {
    byte[] other = new byte[32];
    other[31] = 1;
    assertEquals(new ClusterKey(SECRET), new ClusterKey(Bytes.wrap(new byte[32])));
    assertNotEquals(new ClusterKey(SECRET), new ClusterKey(Bytes.wrap(other)));
  }

  @Test
  void aKeyHas32Bytes() {
    assertThrows(IllegalArgumentException.class, () -> new ClusterKey(Bytes.wrap(new byte[31])));
  }
}
