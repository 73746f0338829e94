package network.wcn.port.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class DeadlineTest {
  /** Time passes with each look at the condition. */
  private final AtomicLong looks = new AtomicLong();

  private final Deadline deadline = new Deadline(5);

  private boolean awaitLook(long number) {
    return deadline.await(looks::get, Duration.ZERO, () -> looks.incrementAndGet() >= number);
  }

  @Test
  void waitingEndsAsSoonAsTheConditionHolds() {
    assertTrue(awaitLook(3));
    assertEquals(3, looks.get());
  }

  @Test
  void waitingEndsAtTheDeadline() {
    assertFalse(awaitLook(100));
    assertEquals(5, looks.get());
  }

  @Test
  void anInterruptedThreadLooksOnceAndStaysInterrupted() {
    Thread.currentThread().interrupt();

    assertFalse(awaitLook(3));

    assertTrue(Thread.interrupted());
    assertEquals(1, looks.get());
  }
}
