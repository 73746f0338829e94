package network.wcn.domain.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.Labels;
import network.wcn.domain.keyspace.Placement;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.peers.RegionMembers;
import org.junit.jupiter.api.Test;

class PlacedViewTest {
  private static final Placement EUROPE = placedIn("eu");
  private static final Placement AMERICA = placedIn("us");
  private static final ContractView PLACED =
      ViewFixture.sixOperators()
          .withMigration(0, List.of(numbered(255), ViewFixture.NOBODY), ViewFixture.NEVER);

  private static Placement placedIn(String region) {
    return new Placement(
        3,
        IntStream.range(0, 5)
            .mapToObj(slot -> new Placement.Member(slot, new Labels(region, ""), 100))
            .toList());
  }

  private static KeyspaceSpec numbered(int placement) {
    return new KeyspaceSpec(ViewFixture.FIRST_FIVE.operators(), placement);
  }

  private static ClusterViewReader readerOf(Map<Integer, Placement> placements) {
    ViewFixture.FakeData data = new ViewFixture.FakeData();
    data.placements = placements;
    return new ClusterViewReader(data, layout -> Keyspace.of(layout, ShardSet.EMPTY));
  }

  private static KeyspaceProposal propose(Map<Integer, Placement> stored, int fingerprint) {
    return KeyspaceProposal.of(
        PLACED, NetworkSettings.DEFAULTS.withPlacements(stored), AMERICA, fingerprint);
  }

  @Test
  void aStoredPlacementKeepsItsNumber() {
    assertEquals(numbered(200), propose(Map.of(130, EUROPE, 200, AMERICA), 7).keyspace());
  }

  @Test
  void aNewPlacementGetsANumberThatIsNotInUseAndDropsUnusedOnes() {
    assertEquals(numbered(135), propose(Map.of(255, EUROPE), 7).keyspace());
    ContractView using135 =
        PLACED.withMigration(0, List.of(numbered(135), ViewFixture.NOBODY), ViewFixture.NEVER);
    assertEquals(
        numbered(136),
        KeyspaceProposal.of(using135, NetworkSettings.DEFAULTS, AMERICA, 7).keyspace());
    assertEquals(
        Map.of(255, EUROPE, 128, AMERICA),
        propose(Map.of(255, EUROPE, 130, EUROPE), 127).settings().placements());
  }

  @Test
  void aPlacementInUseCannotChangeWithoutAMigration() {
    ClusterView before = readerOf(Map.of(255, EUROPE)).read(PLACED).orElseThrow();

    assertEquals(
        new ViewUpdate.Rejected("placement 255 was changed without a migration"),
        readerOf(Map.of(255, AMERICA)).read(PLACED, before));
  }

  @Test
  void regionsAreThoseOfTheNewestPlacement() {
    ClusterViewReader reader = readerOf(Map.of(255, EUROPE, 128, AMERICA));
    ContractView moving =
        PLACED.withMigration(
            1,
            List.of(numbered(255), numbered(128)),
            new ContractMigration(1, 10, 0, ViewFixture.FIRST_FIVE.operators()));

    assertEquals(
        List.of(new RegionMembers("eu", List.of(0, 1, 2, 3, 4))),
        RegionMembers.of(reader.read(PLACED).orElseThrow()));
    assertEquals("us", reader.read(moving).orElseThrow().labels(0).region());
    assertEquals(
        List.of(), RegionMembers.of(reader.read(ViewFixture.sixOperators()).orElseThrow()));
  }
}
