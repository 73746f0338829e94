package network.wcn.domain.repair;

import java.util.Map;
import java.util.stream.Stream;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.record.OldValues;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.Retention;

/**
 * Keeps a rebuild from copying deleted values from a replica that was given up.
 *
 * <p>Normally such a replica is outvoted, and rebuilds itself. But if another replica has lost its
 * disk meanwhile, there may be no majority for that. Then two accounts have to agree: one replica
 * has given it up, and it has itself not finished a round since long before. The first of them has
 * all acknowledged values that were old at its latest round, so nothing is lost by ignoring these.
 *
 * @param statuses of the databases that have answered, by slot
 */
public record GivenUpReplicas(Map<Integer, RepairReply.Status> statuses) {
  /** Returns whether a rebuild ignores a record that the operator in {@code slot} has sent. */
  public boolean mayBeDeleted(int slot, RecordKey key, RecordHeader header, ReplicaSet replicas) {
    RepairReply.Status source = statuses.get(slot);
    if (source == null || key.namespace().isVerified()) {
      return false;
    }
    return replicas.slots().stream()
        .flatMap(other -> Stream.ofNullable(statuses.get(other)))
        .filter(witness -> witness.health() == DatabaseGc.Health.OK)
        .map(RepairReply.Status::history)
        .filter(history -> history.peer(slot).isGivenUp() && hasKeptMajority(history, replicas))
        .mapToLong(RepairHistory::roundSeconds)
        .anyMatch(round ->
            source.history().roundSeconds() + Retention.TOMBSTONE_TTL_SECONDS < round
                && OldValues.isOldValue(header, round));
  }

  /** Only a liar claims to have finished rounds without a majority. */
  private static boolean hasKeptMajority(RepairHistory history, ReplicaSet replicas) {
    return replicas.slots().stream().filter(other -> !history.peer(other).isGivenUp()).count()
        >= replicas.majority();
  }
}
