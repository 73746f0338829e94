package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.Labels;
import network.wcn.domain.keyspace.Placement;
import org.junit.jupiter.api.Test;

class PhysicalLimitTest {
  private static final List<Region> REGIONS =
      List.of(Region.EU, Region.US, Region.AP, Region.EU, Region.US);

  private static List<Long> millis(Keyspace keyspace) {
    PhysicalLimit limit = new PhysicalLimit(keyspace, REGIONS::get);
    return Stream.of(Region.values()).map(region -> limit.from(region).toMillis()).toList();
  }

  @Test
  void withAReplicaInEachRegionItIsTheRoundTripToTheSecondNearest() {
    List<Placement.Member> members =
        IntStream.range(0, REGIONS.size())
            .mapToObj(slot ->
                new Placement.Member(
                    slot, new Labels(REGIONS.get(slot).toString(), ""), Placement.DEFAULT_WEIGHT))
            .toList();

    assertEquals(List.of(90L, 90L, 170L, 190L), millis(Keyspace.of(new Placement(3, members))));
  }

  @Test
  void withFiveReplicasItIsThatToTheThirdNearest() {
    Keyspace five = Keyspace.of(List.of(0, 1, 2, 3, 4));
    PhysicalLimit limit = new PhysicalLimit(five, slot -> slot < 2 ? Region.EU : Region.AP);

    assertEquals(Duration.ofMillis(170), limit.from(Region.EU));
    assertEquals(Duration.ofMillis(10), limit.from(Region.AP));
  }
}
