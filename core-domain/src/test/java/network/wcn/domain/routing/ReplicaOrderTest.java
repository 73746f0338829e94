package network.wcn.domain.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which replicas a read asks first. */
class ReplicaOrderTest {
  private static final List<Integer> REPLICAS = List.of(1, 2, 3, 4, 5);

  @Test
  void theOwnDatabaseComesFirstAndThenTheFastest() {
    assertEquals(
        List.of(2, 5, 4, 3, 1),
        ReplicaOrder.nearestFirst(REPLICAS, OptionalInt.of(2), slot -> 30 - slot, 0));
  }

  @Test
  void anOwnDatabaseThatIsUnreachableComesLast() {
    assertEquals(
        List.of(2, 3, 4, 5, 1),
        ReplicaOrder.nearestFirst(
            REPLICAS, OptionalInt.of(1), slot -> slot == 1 ? ReplicaOrder.UNREACHABLE : 20, 0));
  }

  @Test
  void replicasThatAreAlikeTakeTurns() {
    assertEquals(
        List.of(4, 5, 1, 2, 3),
        ReplicaOrder.nearestFirst(REPLICAS, OptionalInt.empty(), _ -> 20, 2));
  }

  @Test
  void distancesAreToldApartButNoiseIsNot() {
    assertTrue(ReplicaOrder.latencyClass(170_000_000) < ReplicaOrder.latencyClass(220_000_000));
    assertTrue(ReplicaOrder.latencyClass(130_000_000) < ReplicaOrder.latencyClass(140_000_000));
    assertEquals(ReplicaOrder.latencyClass(1_100_000), ReplicaOrder.latencyClass(2_000_000));
  }

  @ParameterizedTest
  @CsvSource({"9,16,true", "17,18,true", "17,20,false", "170,180,true", "170,190,false"})
  void aClassSpansADoublingBelow17MillisecondsAndAnEighthAbove(
      long millis, long slowerMillis, boolean isAlike) {
    assertEquals(
        isAlike,
        ReplicaOrder.latencyClass(millis * 1_000_000)
            == ReplicaOrder.latencyClass(slowerMillis * 1_000_000));
  }
}
