package network.wcn.domain.membership.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChainHeadTest {
  private final ChainHead head = new ChainHead(100, 1_000);

  @Test
  void aCurrentHeadIsYoungAndHasAdvanced() {
    assertTrue(head.isCurrent(Optional.empty(), 1_030));
    assertTrue(head.isCurrent(Optional.of(new ChainHead(99, 998)), 1_000));
    assertFalse(head.isCurrent(Optional.empty(), 1_031));
    assertFalse(head.isCurrent(Optional.of(head), 1_000));
  }

  @Test
  void aHeadIsStalledAfterFiveMinutes() {
    assertFalse(head.isStalled(1_300));
    assertTrue(head.isStalled(1_301));
  }

  @Test
  void ofEqualHeadsThatOfTheFirstProviderIsBelieved() {
    List<ChainHead> heads = List.of(new ChainHead(7, 0), head, new ChainHead(100, 0));

    assertEquals(Optional.of(head), ChainHead.mostAdvanced(heads, each -> each));
  }

  @Test
  void anOlderVersionMeansAReorganisationOnlyInAMuchLaterBlock() {
    NewestVersion newest =
        NewestVersion.NONE.after(BigInteger.TWO, 1_000).after(BigInteger.TWO, 2_000);
    ChainHead later = new ChainHead(251, 1_301);

    assertFalse(newest.isUndoneBy(BigInteger.ONE, head));
    assertFalse(newest.isUndoneBy(BigInteger.TWO, later));
    assertTrue(newest.isUndoneBy(BigInteger.ONE, later));
  }

  @Test
  void aVersionIsUndoneOnlyByABlockThatIsOverFiveMinutesLater() {
    assertFalse(new NewestVersion(BigInteger.TWO, 700).isUndoneBy(BigInteger.ONE, head));
    assertTrue(new NewestVersion(BigInteger.TWO, 699).isUndoneBy(BigInteger.ONE, head));
  }
}
