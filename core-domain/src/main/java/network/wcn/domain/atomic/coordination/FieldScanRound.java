package network.wcn.domain.atomic.coordination;

import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.atomic.log.ScannedFields;
import network.wcn.domain.map.FieldFilter;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.coordination.PendingCalls;

/**
 * Scans a map at the replicas that have promised, each to its end or until enough fields are found.
 */
final class FieldScanRound {
  private final PendingCalls calls;
  private final MapKey map;
  private final int round;
  private final Set<Integer> unfinished = new HashSet<>();
  private ScannedFields found;

  enum State {
    RUNNING,
    COMPLETE,
    FAILED
  }

  FieldScanRound(PendingCalls calls, MapKey map, FieldFilter filter) {
    this.calls = calls;
    this.map = map;
    this.round = calls.newRound();
    this.found = ScannedFields.none(filter);
  }

  void begin(Collection<Integer> replicas) {
    unfinished.addAll(replicas);
    replicas.forEach(replica -> ask(replica, Optional.empty()));
  }

  private void ask(int replica, Optional<Bytes> after) {
    calls.ask(replica, round, new ReplicaRequest.ScanFields(map, found.filter(), after));
  }

  State onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (call.round() != round) {
      return State.RUNNING;
    }
    if (!(reply.metadata().orElse(null) instanceof ReplicaMetadata.OfFields answer)) {
      return State.FAILED;
    }
    found = found.and(answer);
    if (found.needsRest() && answer.resumeAfter().isPresent()) {
      ask(call.replica(), answer.resumeAfter());
      return State.RUNNING;
    }
    unfinished.remove(call.replica());
    return unfinished.isEmpty() ? State.COMPLETE : State.RUNNING;
  }

  ScannedFields found() {
    return found;
  }
}
