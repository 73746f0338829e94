package network.wcn.domain.keyspace;

import java.util.Arrays;
import java.util.List;

/**
 * Chooses replicas by a {@link Placement}: goes through the members from the lowest {@linkplain
 * WeightedScore score} up, and takes each one with which the set can still get the best {@link
 * Spread}.
 *
 * @see "docs/internals/keyspace.md#placement"
 */
final class PlacementChooser implements ReplicaChooser {
  private final List<Placement.Member> members;
  private final Spread spread;
  private final ShardHash hash = new ShardHash();

  /** Each member's score, with its index in the lowest byte. */
  private final long[] ranking;

  /** The indexes of the members that were taken for the current shard. */
  private final int[] taken;

  PlacementChooser(Placement placement) {
    members = placement.members();
    spread = new Spread(placement);
    ranking = new long[members.size()];
    taken = new int[placement.replicas()];
  }

  @Override
  public void choose(int shard, byte[] table, int offset) {
    for (int index = 0; index < ranking.length; index++) {
      Placement.Member member = members.get(index);
      long score = WeightedScore.of(hash.of(member.slot(), shard), member.weight());
      ranking[index] = score << Byte.SIZE | index;
    }
    Arrays.sort(ranking);
    int count = 0;
    for (int rank = 0; count < taken.length; rank++) {
      taken[count] = (int) (ranking[rank] & 0xff);
      if (spread.canBeBest(taken, count + 1)) {
        table[offset + count] = (byte) members.get(taken[count]).slot();
        count++;
      }
    }
  }
}
