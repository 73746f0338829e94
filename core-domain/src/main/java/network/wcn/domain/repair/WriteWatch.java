package network.wcn.domain.repair;

import java.util.ArrayList;
import java.util.List;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;

/**
 * Finds the replicas that have missed one operation's write: those that did not acknowledge it
 * although another replica did.
 *
 * <p>None is reported before the operation is answered. Otherwise it could compare the shard with
 * its peers before they have the write, and find no difference.
 *
 * <p>Not thread-safe.
 */
public final class WriteWatch {
  /** Receives the missed writes. */
  @FunctionalInterface
  public interface Listener {
    void onMissed(int slot, ShardId shard);
  }

  private record Miss(int slot, ShardId shard) {}

  private final Listener listener;
  private final List<Miss> unreported = new ArrayList<>(0);
  private boolean isStoredAnywhere;
  private boolean isAnswered;

  public WriteWatch(Listener listener) {
    this.listener = listener;
  }

  /** Returns whether a request changes what reads return. Paxos votes need only a majority. */
  public static boolean appliesTo(ReplicaRequest request) {
    return request instanceof ReplicaRequest.Write
        || request instanceof ReplicaRequest.Repair
        || request instanceof ReplicaRequest.Commit
        || (request instanceof ReplicaRequest.Accept accept && accept.completesQuorum());
  }

  /** Handles the end of a call to which this class {@linkplain #appliesTo applies}. */
  public void onReply(int slot, Bytes key, ReplicaReply reply) {
    if (reply.isStored()) {
      isStoredAnywhere = true;
    } else if (reply.vote().isEmpty()
        && !isOfPreviousRelease(reply)) { // A replica that has only voted gets the commit later.
      unreported.add(new Miss(slot, ShardId.of(key)));
    }
    report();
  }

  /**
   * Such a replica takes a commit for a plain read. It catches up when it restarts to be upgraded,
   * and reports would keep its status at "catching up" until then.
   */
  private static boolean isOfPreviousRelease(ReplicaReply reply) {
    return reply.answer().orElse(null) instanceof Answer.Expires;
  }

  /** Notes that the client has its answer, which may be a failure. */
  public void onAnswered() {
    isAnswered = true;
    report();
  }

  private void report() {
    if (isAnswered && isStoredAnywhere && !unreported.isEmpty()) {
      unreported.forEach(miss -> listener.onMissed(miss.slot, miss.shard));
      unreported.clear();
    }
  }
}
