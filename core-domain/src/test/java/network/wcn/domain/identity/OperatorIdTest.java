package network.wcn.domain.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;

class OperatorIdTest {
  private static final OperatorId HIGH = OperatorId.parse("0x" + "80".repeat(20));

  @Test
  void theZeroAddressComesFirst() {
    assertTrue(OperatorId.ZERO.isZero());
    assertFalse(HIGH.isZero());
    assertThat(OperatorId.ZERO).isLessThan(HIGH);
  }

  @Test
  void anAddressHas20Bytes() {
    assertThrows(IllegalArgumentException.class, () -> new OperatorId(Bytes.wrap(new byte[21])));
  }
}
