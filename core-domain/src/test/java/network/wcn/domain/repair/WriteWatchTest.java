package network.wcn.domain.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import org.junit.jupiter.api.Test;

class WriteWatchTest {
  private static final Bytes KEY = Bytes.utf8("key");
  private static final ReplicaReply DONE =
      new ReplicaReply.Answered(StorageResponse.of(Answer.Done.INSTANCE));
  private static final ReplicaReply TIMED_OUT =
      new ReplicaReply.Failed(ReplicaReply.Reason.TIMED_OUT);

  private final List<Integer> reported = new ArrayList<>();
  private final WriteWatch watch = new WriteWatch((slot, _) -> reported.add(slot));

  @Test
  void aFailureIsReportedOnlyOnceTheOthersHaveTheWrite() {
    watch.onReply(2, KEY, TIMED_OUT);
    watch.onReply(0, KEY, DONE);
    assertThat(reported).isEmpty();

    watch.onAnswered();
    assertThat(reported).containsExactly(2);
  }

  @Test
  void everyLateReplyButAnAcknowledgementIsReported() {
    watch.onReply(0, KEY, new ReplicaReply.Answered(ReplicaMessages.COMMITTED));
    watch.onAnswered();
    watch.onReply(1, KEY, TIMED_OUT);
    watch.onReply(2, KEY, new ReplicaReply.Answered(StorageResponse.of(Refusal.lowMemory())));

    assertThat(reported).containsExactly(1, 2);
  }

  @Test
  void aReplicaOfThePreviousReleaseThatIgnoresACommitIsNotReported() {
    watch.onReply(0, KEY, new ReplicaReply.Answered(ReplicaMessages.COMMITTED));
    watch.onAnswered();
    watch.onReply(
        3,
        KEY,
        new ReplicaReply.Answered(StorageResponse.of(new Answer.Expires(Optional.empty()))));

    assertThat(reported).isEmpty();
  }

  @Test
  void nobodyHasMissedAWriteThatNobodyHasStored() {
    watch.onReply(0, KEY, TIMED_OUT);
    watch.onAnswered();

    assertThat(reported).isEmpty();
  }

  @Test
  void aReplicaThatHasOnlyVotedIsJudgedByItsCommit() {
    var rejection = new ReplicaMetadata.Vote(new RecordVersion(2), true, Optional.empty());
    watch.onReply(0, KEY, DONE);
    watch.onAnswered();

    watch.onReply(2, KEY, new ReplicaReply.Answered(ReplicaMessages.reply(rejection)));
    assertThat(reported).isEmpty();

    watch.onReply(2, KEY, TIMED_OUT);
    assertThat(reported).containsExactly(2);
  }
}
