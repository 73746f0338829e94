package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StartWatchTest {
  private long nanos;
  private final StartWatch watch = new StartWatch(() -> nanos, 15);

  private void aMinutePasses() {
    nanos += Duration.ofMinutes(1).toNanos();
  }

  @Test
  void aStartMayTakeAnyTimeWhileServersBecomeReady() {
    for (int operator = 1; operator <= 16; operator++) {
      aMinutePasses();
      assertFalse(watch.isStalled());
      watch.observe(ServerName.database(operator), "ready");
    }
  }

  @Test
  void aServerThatFlapsBetweenTwoStatesMakesNoProgress() {
    for (String state : new String[] {"starting", "isolated", "starting", "isolated"}) {
      aMinutePasses();
      watch.observe(ServerName.node(1, 1), state);
    }

    assertTrue(watch.isStalled());
  }

  @Test
  void largerNetworksGetMoreTimeForEachStep() {
    assertEquals(Duration.ofSeconds(90), watch.stallTimeout());
    assertEquals(Duration.ofSeconds(288), new StartWatch(() -> nanos, 48).stallTimeout());
  }
}
