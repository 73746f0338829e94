package network.wcn.domain.verified;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalLong;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ViewFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgreedClockTest {
  private static final ClusterView VIEW = ViewFixture.view(ViewFixture.sixOperators());
  private static final int LIAR = 0;
  private static final int OUTSIDE_THE_KEYSPACE = 5;
  private static final long NOW_MICROS = 1_800_000_000_000_000L;
  private static final long WALL_MICROS = NOW_MICROS - 3_600_000_000L;

  private final AgreedClock clock = new AgreedClock();

  private void add(int slot, long unixMicros) {
    clock.add(VIEW, VIEW.operator(slot).orElseThrow().id(), unixMicros, 0, 0, WALL_MICROS);
  }

  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, 0, WALL_MICROS, Long.MAX_VALUE})
  void twoHonestOperatorsOutvoteALiar(long lie) {
    add(LIAR, lie);
    add(1, NOW_MICROS);
    assertEquals(OptionalLong.empty(), clock.unixMicros(WALL_MICROS, 0));

    add(2, NOW_MICROS);
    assertEquals(OptionalLong.of(NOW_MICROS), clock.unixMicros(WALL_MICROS, 0));
  }

  @Test
  void anOperatorOutsideTheKeyspaceCannotSecondTheLiar() {
    add(LIAR, 0);
    add(OUTSIDE_THE_KEYSPACE, 0);
    add(1, NOW_MICROS);

    assertEquals(OptionalLong.empty(), clock.unixMicros(WALL_MICROS, 0));
  }
}
