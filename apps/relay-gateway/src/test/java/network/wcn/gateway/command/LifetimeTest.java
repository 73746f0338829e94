package network.wcn.gateway.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LifetimeTest {
  private static final long NOW_MILLIS = 1_800_000_000_000L;

  @Test
  void aLifetimeIsOverAtItsEnd() {
    assertEquals(Optional.empty(), new Lifetime.For(0).timeToLive(NOW_MILLIS));
    assertEquals(Optional.empty(), new Lifetime.Until(NOW_MILLIS).timeToLive(NOW_MILLIS));
    assertTrue(new Lifetime.Until(NOW_MILLIS + 1).timeToLive(NOW_MILLIS).isPresent());
  }

  @Test
  void anEndIsAimedAtWithinTheSecondBeforeItSinceTheLibraryRoundsUp() {
    assertThat(new Lifetime.Until(NOW_MILLIS + 9_001).timeToLive(NOW_MILLIS).orElseThrow())
        .isStrictlyBetween(Duration.ofSeconds(9), Duration.ofSeconds(10));
  }
}
