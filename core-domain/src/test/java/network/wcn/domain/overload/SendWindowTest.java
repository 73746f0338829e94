package network.wcn.domain.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A window of costly operations has 32 places at first, and never fewer than 4. */
class SendWindowTest {
  private static final long IN_TIME = 200_000_000;
  private static final long LATE = IN_TIME + 1;

  private final SendWindow window = new SendWindow(OperationCost.COSTLY);

  /** Starts and answers operations while there is room, and returns how many. */
  private int fill() {
    int count = 0;
    for (; window.hasRoom(); count++) {
      window.started();
      window.answered();
    }
    return count;
  }

  private void send(int count, long delayNanos) {
    IntStream.range(0, count).forEach(_ -> window.sent(delayNanos));
  }

  @Test
  void aFullWindowWhoseAnswersLeaveInTimeDoubles() {
    assertEquals(32, fill());
    assertFalse(window.isIdle());
    send(32, IN_TIME);

    assertTrue(window.isIdle());
    assertFalse(window.isCongested());
    assertEquals(64, fill());
  }

  @Test
  void aWindowThatIsHardlyUsedDoesNotGrow() {
    window.started();
    window.answered();
    window.sent(LATE);

    assertFalse(window.isCongested());
    assertEquals(32, fill());
  }

  @Test
  void eachLateAnswerWithOthersBehindItCostsAPlace() {
    send(fill() - 22, LATE);
    assertTrue(window.isCongested());
    assertEquals(0, fill());
    assertEquals(0, window.excess());

    send(21, LATE);
    assertEquals(3, fill());
  }

  @Test
  void aCancelledOperationGivesItsPlaceBack() {
    window.started();
    window.cancelled();

    assertTrue(window.isIdle());
  }
}
