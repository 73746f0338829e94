package network.wcn.domain.replication.coordination;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.quorum.MajorityQuorum;
import network.wcn.domain.replication.quorum.Quorum;

/**
 * Coordinates a write: it goes to all replicas, and is acknowledged once a {@link Quorum} has it on
 * disk. It fails as soon as a replica set has too many failures for a majority.
 */
final class WriteCoordination extends Coordination {
  static final StorageResponse DONE = StorageResponse.of(Answer.Done.INSTANCE);

  private final ReplicaRequest.Write write;

  /** For a TTL change, the request for a replica that lacks the value. */
  private final Optional<ReplicaRequest> whole;

  private final List<Votes> votesBySet = new ArrayList<>(2);

  /** Counts the acknowledgements and failures in one replica set. */
  private static final class Votes {
    private final MajorityQuorum set;
    private final Failures failures;
    private int written;

    Votes(MajorityQuorum set) {
      this.set = set;
      this.failures = new Failures(set.replicas().size());
    }

    void count(int replica, ReplicaReply reply) {
      if (!set.replicas().contains(replica)) {
        return;
      }
      if (reply.isDone()) {
        written++;
      } else {
        failures.add(reply);
      }
    }

    boolean hasMajority() {
      return written >= set.required();
    }
  }

  WriteCoordination(Operation.Write write, CoordinationContext context) {
    this(
        RequestLimits.replicaRequestFor(write, context.nowUnixSeconds()),
        Optional.empty(),
        context);
  }

  private WriteCoordination(
      ReplicaRequest.Write write, Optional<ReplicaRequest> whole, CoordinationContext context) {
    super(context);
    this.write = write;
    this.whole = whole;
    for (MajorityQuorum set : context.quorum().majorities()) {
      votesBySet.add(new Votes(set));
    }
  }

  /** Returns the write of {@code value} with the expiration of {@code change}. */
  static WriteCoordination renewing(
      Operation.SetExp change, StoredRecord value, CoordinationContext context) {
    boolean isLong =
        RequestLimits.replicaRequestFor(change, context.nowUnixSeconds()).allowsLongLifetime();
    var renewal = new ReplicaRequest.Write(change, isLong, value.header().payloadVersion());
    StoredRecord renewed = value.merge(renewal.incoming().orElseThrow());
    return new WriteCoordination(
        renewal, Optional.of(new ReplicaRequest.Repair(change.recordKey(), renewed)), context);
  }

  @Override
  void askFirst() {
    calls.askAll(context.quorum().replicas(), /* round= */ 0, write);
  }

  @Override
  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (call.round() == 0 && whole.isPresent() && reply.isRefused(Refusal.Kind.LACKS_VALUE)) {
      calls.ask(call.replica(), /* round= */ 1, whole.get());
      return;
    }
    boolean hasQuorum = true;
    for (Votes votes : votesBySet) {
      votes.count(call.replica(), reply);
      hasQuorum &= votes.hasMajority();
    }
    if (hasQuorum) {
      calls.answer(DONE);
      return;
    }
    for (Votes votes : votesBySet) {
      if (!votes.failures.isQuorumPossible()) {
        calls.answer(StorageResponse.of(votes.failures.refusal()));
      }
    }
  }

  @Override
  void wakeUp(int timerId) {}
}
