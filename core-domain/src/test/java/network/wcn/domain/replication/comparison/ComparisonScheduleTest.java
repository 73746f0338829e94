package network.wcn.domain.replication.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ViewFixture;
import org.junit.jupiter.api.Test;

class ComparisonScheduleTest {
  private static final long HOUR = 3_600;
  private static final long CYCLE_START = 1_000 * 4 * HOUR;

  @Test
  void theTurnsOfShardsAreSpreadOverFourHours() {
    ShardId afterAQuarter = new ShardId(ShardId.COUNT / 4);

    assertEquals(CYCLE_START + HOUR, ComparisonSchedule.nextTurn(afterAQuarter, CYCLE_START));
    assertEquals(
        CYCLE_START + HOUR, ComparisonSchedule.nextTurn(afterAQuarter, CYCLE_START + HOUR));
    assertEquals(
        CYCLE_START + 5 * HOUR, ComparisonSchedule.nextTurn(afterAQuarter, CYCLE_START + HOUR + 1));
  }

  @Test
  void theReplicasOfAShardTakeTurns() {
    ReplicaSet replicas =
        ViewFixture.view(ViewFixture.sixOperators()).primaryReplicas(new ShardId(0));

    assertThat(
            IntStream.range(0, 5)
                .map(
                    cycle -> ComparisonSchedule.comparer(replicas, CYCLE_START + 4 * HOUR * cycle)))
        .containsExactlyInAnyOrder(0, 1, 2, 3, 4);
  }
}
