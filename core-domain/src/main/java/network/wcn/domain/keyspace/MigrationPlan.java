package network.wcn.domain.keyspace;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which operator copies which shard from which source when the keyspace changes. Every
 * write that is on a majority of the old replicas ends up on a majority of the new ones.
 *
 * <p>An operator that joins a shard copies it from one that leaves. If the number of replicas
 * changes, two joiners or leavers have no partner:
 *
 * <ul>
 *   <li>From three to five, two joiners copy two different old replicas. Example: D copies A and E
 *       copies B. A write on A and C is then on A, C and D.
 *   <li>From five to three, two different new replicas each copy one more leaver, even if they hold
 *       the shard. Example: A copies D and B copies E. A write on C, D and E is then on A, B and C;
 *       without that, it would be on C alone.
 * </ul>
 *
 * <p>If the shard has a single replica, every joiner copies it. The plan of a shard is computed on
 * demand.
 *
 * @param from the keyspace that is replaced
 * @param to the keyspace that replaces it
 * @see "docs/internals/keyspace.md#keyspace-changes"
 */
public record MigrationPlan(Keyspace from, Keyspace to) {
  /** The operator of slot {@code receiver} copies the shard from that of slot {@code source}. */
  public record Copy(ShardId shard, int receiver, int source) {}

  /** Returns the copies of one shard, those of joiners first; at most five. */
  public List<Copy> copies(ShardId shard) {
    ReplicaSet before = from.replicas(shard);
    ReplicaSet after = to.replicas(shard);
    if (before.hasSameSlots(after)) {
      return List.of();
    }
    List<Integer> leavers = before.slots().stream().filter(slot -> !after.contains(slot)).toList();
    List<Integer> joiners = after.slots().stream().filter(slot -> !before.contains(slot)).toList();
    List<Integer> stayers = after.slots().stream().filter(before::contains).toList();
    // Pair joiners with leavers first. The entries that follow supply the missing partners.
    List<Integer> receivers = Stream.of(joiners, stayers, joiners).flatMap(List::stream).toList();
    List<Integer> sources = Stream.of(leavers, before.slots()).flatMap(List::stream).toList();
    List<Copy> copies = new ArrayList<>();
    for (int i = 0; i < Math.max(joiners.size(), leavers.size()); i++) {
      copies.add(
          new Copy(shard, receivers.get(i % receivers.size()), sources.get(i % sources.size())));
    }
    return copies;
  }

  /**
   * Returns the number of shards to copy, by receiver and then by source slot. The result is not
   * cached, and takes some milliseconds to compute.
   */
  public SortedMap<Integer, SortedMap<Integer, Integer>> copyCounts() {
    SortedMap<Integer, SortedMap<Integer, Integer>> counts = new TreeMap<>();
    for (int index = 0; index < ShardId.COUNT; index++) {
      for (Copy copy : copies(new ShardId(index))) {
        counts
            .computeIfAbsent(copy.receiver(), unused -> new TreeMap<>())
            .merge(copy.source(), 1, Integer::sum);
      }
    }
    return counts;
  }
}
