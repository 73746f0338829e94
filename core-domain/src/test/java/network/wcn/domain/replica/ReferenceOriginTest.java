package network.wcn.domain.replica;

import static org.assertj.core.api.Assertions.assertThat;

import network.wcn.domain.keyspace.ShardSet;
import org.junit.jupiter.api.Test;

class ReferenceOriginTest {
  private static final long NOW = 1_800_000_000;
  private static final long DAY = 86_400;
  private static final ShardSet EVEN = ShardSet.ALL.filter(shard -> shard.index() % 2 == 0);
  private static final ShardSet ODD = ShardSet.ALL.without(EVEN);

  private static ShardChange copied(ShardSet shards) {
    return new ShardChange(ShardChange.Kind.FROM_REFERENCE, shards);
  }

  @Test
  void copiedShardsMayLackTombstonesForADay() {
    ReferenceOrigin origin = ReferenceOrigin.NONE.after(copied(EVEN), NOW);

    assertThat(origin.shards()).isEqualTo(EVEN);
    assertThat(origin.isRecent(NOW + DAY - 1)).isTrue();
    assertThat(origin.isRecent(NOW + DAY)).isFalse();
  }

  @Test
  void aSecondCopyWithinThatDayAddsItsShards() {
    ReferenceOrigin origin = ReferenceOrigin.of(EVEN, NOW).after(copied(ODD), NOW + DAY / 2);

    assertThat(origin).isEqualTo(ReferenceOrigin.of(ShardSet.ALL, NOW + DAY / 2));
  }

  @Test
  void aCopyThatIsADayOldDoesNotCountAgain() {
    ReferenceOrigin old = ReferenceOrigin.of(ShardSet.ALL, NOW);
    ReferenceOrigin recent = ReferenceOrigin.of(ODD, NOW + 2 * DAY);

    assertThat(old.with(recent, NOW + 2 * DAY)).isEqualTo(recent);
    assertThat(recent.with(old, NOW + 2 * DAY)).isEqualTo(recent);
  }

  @Test
  void shardsFromOurOwnDatabasesHaveTheirTombstones() {
    ShardChange arrived = new ShardChange(ShardChange.Kind.ARRIVED, EVEN);

    assertThat(ReferenceOrigin.NONE.after(arrived, NOW).isRecent(NOW)).isFalse();
  }

  @Test
  void aCopyUnderAClockThatWasAYearAheadEndsADayAfterTheCorrection() {
    ReferenceOrigin origin = ReferenceOrigin.of(EVEN, NOW + 365 * DAY);

    assertThat(origin.copiedNoLaterThan(NOW)).isEqualTo(ReferenceOrigin.of(EVEN, NOW));
  }
}
