package network.wcn.domain.keyspace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tries every way in which two replica sets can overlap, and every group of holders. */
class MigrationPlanTest {
  private static final ShardSet SOME = ShardSet.ALL.filter(shard -> shard.index() < 20);

  private static Keyspace keyspace(int replicas, int firstSlot) {
    List<Integer> slots = IntStream.range(firstSlot, firstSlot + replicas).boxed().toList();
    return Keyspace.of(Placements.unlabelled(replicas, slots), SOME);
  }

  @ParameterizedTest
  @CsvSource({"1,3", "1,5", "3,3", "3,5", "5,3", "5,5"})
  void whatAMajorityHeldIsOnAMajorityAfterwards(int before, int after) {
    for (int shift = 0; shift <= before; shift++) {
      MigrationPlan plan = new MigrationPlan(keyspace(before, 0), keyspace(after, shift));
      for (ShardId shard : SOME.stream().toList()) {
        for (int holders = 0; holders < 1 << before; holders++) {
          boolean isOnMajority = holdersAfter(plan, shard, holders).size() > after / 2;
          if (Integer.bitCount(holders) > before / 2) {
            assertTrue(isOnMajority, plan.copies(shard) + " loses a write on " + holders);
          } else if (Integer.bitCount(holders) == 1 || before <= after) {
            assertFalse(isOnMajority, plan.copies(shard) + " spreads a stale value on " + holders);
          }
        }
      }
    }
  }

  private static Set<Integer> holdersAfter(MigrationPlan plan, ShardId shard, int holders) {
    Set<Integer> after = new HashSet<>(plan.to().replicas(shard).slots());
    after.removeIf(slot -> (holders >> slot & 1) == 0);
    for (MigrationPlan.Copy copy : plan.copies(shard)) {
      assertTrue(plan.to().replicas(shard).contains(copy.receiver()));
      assertTrue(plan.from().replicas(shard).contains(copy.source()));
      if ((holders >> copy.source() & 1) == 1) {
        after.add(copy.receiver());
      }
    }
    return after;
  }

  @ParameterizedTest
  @CsvSource({"3,5", "5,3"})
  void aChangeOfTheCountCopiesEachShardTwice(int before, int after) {
    MigrationPlan plan = new MigrationPlan(keyspace(before, 0), keyspace(after, 0));

    SOME.stream().forEach(shard -> assertEquals(2, plan.copies(shard).size()));
  }
}
