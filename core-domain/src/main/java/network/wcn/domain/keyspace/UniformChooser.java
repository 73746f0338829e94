package network.wcn.domain.keyspace;

/**
 * Chooses replicas by strategy 0: the five operators with the lowest {@linkplain ShardHash hashes},
 * compared unsigned. Of equal hashes the smaller slot comes first.
 *
 * @see "docs/internals/keyspace.md#replica-sets"
 */
final class UniformChooser implements ReplicaChooser {
  private static final int SIZE = UniformLayout.REPLICAS;

  private final int[] slots;
  private final ShardHash hash = new ShardHash();

  /** The best operators of the current shard and their scores, best first. */
  private final byte[] best = new byte[SIZE];

  private final long[] scores = new long[SIZE];

  UniformChooser(UniformLayout layout) {
    slots = layout.slots().stream().mapToInt(Integer::intValue).toArray();
  }

  @Override
  public void choose(int shard, byte[] table, int offset) {
    int ranked = 0;
    for (int slot : slots) {
      long score = hash.of(slot, shard);
      if (ranked < SIZE) {
        insert(ranked++, slot, score);
      } else if (Long.compareUnsigned(score, scores[SIZE - 1]) < 0) {
        insert(SIZE - 1, slot, score);
      }
    }
    System.arraycopy(best, 0, table, offset, SIZE);
  }

  /** Puts a slot at {@code rank}, or further up as far as its score is smaller. */
  private void insert(int rank, int slot, long score) {
    int at = rank;
    while (at > 0 && Long.compareUnsigned(score, scores[at - 1]) < 0) {
      scores[at] = scores[at - 1];
      best[at] = best[at - 1];
      at--;
    }
    scores[at] = score;
    best[at] = (byte) slot;
  }
}
