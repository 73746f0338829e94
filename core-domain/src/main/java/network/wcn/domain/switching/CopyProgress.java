package network.wcn.domain.switching;

import network.wcn.domain.keyspace.ShardId;

/**
 * The progress of a database copy. Each phase is one pass over all shards, in ascending order.
 *
 * <pre>
 *  from       to         when
 *  BULK       BULK       a finished pass is repeated, to shorten the catch-up
 *  BULK       CATCH_UP   the operator says that nothing writes to the source any more
 *  CATCH_UP   BULK       the operator has let the source serve again
 *  CATCH_UP   CATCH_UP   the comparison found a difference: it begins at the first shard again
 *  CATCH_UP   COMPLETE   the comparison, one uninterrupted pass, found none
 * </pre>
 *
 * @param phase the pass that runs, or ran last
 * @param nextShard the first shard that this pass has not done; 65,536 once it is finished
 * @param savedAtUnixSeconds when this progress was saved
 */
public record CopyProgress(Phase phase, int nextShard, long savedAtUnixSeconds) {
  /** The states of a copy. */
  public enum Phase {
    /** The source serves, so the copy is behind it. */
    BULK,
    /** The source is idle, and the copy takes what has changed. */
    CATCH_UP,
    /** The copy is equal to the idle source, and may serve in its place. */
    COMPLETE
  }

  /**
   * Checks the values.
   *
   * @throws IllegalArgumentException if {@code nextShard} is out of range
   */
  public CopyProgress {
    if (nextShard < 0 || nextShard > ShardId.COUNT) {
      throw new IllegalArgumentException("the next shard must be in 0..65536, got " + nextShard);
    }
  }

  /** Returns the shard at which a pass of {@code wanted} begins or resumes. */
  public int firstShardOf(Phase wanted) {
    boolean repeatsBulk = wanted == Phase.BULK && nextShard == ShardId.COUNT;
    return wanted == phase && !repeatsBulk ? nextShard : 0;
  }

  /** Returns whether a server may open the copy. Until then, it may lack acknowledged writes. */
  public boolean isComplete() {
    return phase == Phase.COMPLETE;
  }
}
