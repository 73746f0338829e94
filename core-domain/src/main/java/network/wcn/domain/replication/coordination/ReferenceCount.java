package network.wcn.domain.replication.coordination;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;
import network.wcn.domain.replication.quorum.MajorityQuorum;
import org.jspecify.annotations.Nullable;

/**
 * Counts a map when too few replicas send digests: those of the reference never do.
 *
 * <p>Equal counts prove nothing unless they are 0: replicas that have each missed a different
 * delete report the same wrong count. So the counts only estimate the map's size, and a {@link
 * ReferenceFieldVote} counts the fields. For a map that is too large for that, the median is
 * returned.
 */
final class ReferenceCount {
  private final Operation.HCard read;
  private final List<Integer> replicas;
  private final PendingCalls calls;
  private final int round;
  private final Failures failures;
  private final List<Long> counts = new ArrayList<>();
  private @Nullable ReferenceFieldVote vote;

  ReferenceCount(Operation.HCard read, List<Integer> replicas, PendingCalls calls) {
    this.read = read;
    this.replicas = replicas;
    this.calls = calls;
    this.round = calls.newRound();
    this.failures = new Failures(replicas.size());
  }

  void begin() {
    calls.askAll(replicas, Purpose.QUERY, round, calls.plainRequest(read));
  }

  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (call.round() == round) {
      addCount(reply);
    } else if (vote != null) {
      vote.onReply(call, reply);
    }
    if (!calls.isAnswered() && (vote == null || vote.isTooCostly())) {
      decide();
    }
  }

  private void addCount(ReplicaReply reply) {
    if (reply
        instanceof
        ReplicaReply.Answered(
            StorageResponse.Succeeded(Answer.Cardinality(long count), var unused))) {
      counts.add(count);
      counts.sort(Long::compareUnsigned);
    } else {
      failures.add(reply);
    }
  }

  private void decide() {
    int majority = MajorityQuorum.majorityOf(replicas.size());
    if (!failures.isQuorumPossible()) {
      calls.answer(StorageResponse.of(failures.refusal()));
    } else if (counts.size() >= majority) {
      long median = counts.get(majority - 1);
      decide(median, Collections.frequency(counts, median) >= majority);
    }
  }

  private void decide(long median, boolean isReportedByMajority) {
    if (vote == null
        && median != 0
        && Long.compareUnsigned(median, ReferenceFieldVote.MAX_COUNTED_FIELDS) <= 0) {
      vote = new ReferenceFieldVote(read, replicas, median, calls);
      vote.begin();
    } else if (isReportedByMajority || calls.outstanding(Purpose.QUERY, round) == 0) {
      calls.answer(StorageResponse.of(new Answer.Cardinality(median)));
    }
  }
}
