package network.wcn.domain.open;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import java.util.List;
import java.util.OptionalInt;
import network.wcn.domain.identity.OperatorId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a reward is divided. */
class BackingTest {
  private static final OperatorId BACKER = OperatorId.parse("0x" + "01".repeat(20));

  private static Backing backing(long own, int commissionBps, long backer) {
    return new Backing(
        BigInteger.valueOf(own),
        OptionalInt.of(commissionBps),
        List.of(new Backing.Backer(BACKER, BigInteger.valueOf(backer))));
  }

  @ParameterizedTest
  @CsvSource({"60000,1000,40000,360", "0,0,5,1000", "5,10000,5,0", "2,0,1,333", "0,0,0,0"})
  void aBackerGetsItsShareLessTheCommissionAndTheOwnerTheRest(
      long own, int commissionBps, long weight, long part) {
    Backing backing = backing(own, commissionBps, weight);
    BigInteger reward = BigInteger.valueOf(1_000);

    assertEquals(BigInteger.valueOf(part), backing.partOf(BACKER, reward));
    assertEquals(BigInteger.valueOf(1_000 - part), backing.ownersPart(reward));
  }
}
