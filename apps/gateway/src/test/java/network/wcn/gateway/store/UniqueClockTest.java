package network.wcn.gateway.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Iterator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UniqueClockTest {
  @Test
  void theReplicasOverruleAWrongClock() {
    UniqueClock clock = new UniqueClock(() -> Instant.ofEpochMilli(5_000).plusNanos(7_000));

    assertThat(Stream.of(4_700, 5_000, 5_300).map(clock::nextUnixMicrosNear))
        .containsExactly(4_700_999L, 5_000_007L, 5_300_000L);
  }

  @Test
  void onlyALargeStepBackIsFollowed() {
    Iterator<Instant> readings =
        Stream.of(5_000, 5_000, 4_900, 6_000, 1_000).map(Instant::ofEpochMilli).iterator();
    UniqueClock clock = new UniqueClock(readings::next);

    assertThat(Stream.generate(clock::nextUnixMicros).limit(5))
        .containsExactly(5_000_000L, 5_000_001L, 5_000_002L, 6_000_000L, 1_000_000L);
  }
}
