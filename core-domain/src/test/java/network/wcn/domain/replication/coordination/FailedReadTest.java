package network.wcn.domain.replication.coordination;

import static network.wcn.domain.replication.coordination.ReplicaGroup.field;
import static network.wcn.domain.replication.coordination.ReplicaGroup.joint;
import static network.wcn.domain.replication.coordination.ReplicaGroup.single;
import static network.wcn.domain.replication.coordination.ReplicaGroup.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailedReadTest {
  private static final MapKey MAP = new MapKey(ReplicaGroup.NAMESPACE, ReplicaGroup.KEY);
  private static final Operation.HScan SCAN = new Operation.HScan(MAP, 10, Optional.empty());
  private static final Operation COUNT = new Operation.HCard(MAP);

  private final ReplicaGroup group = new ReplicaGroup();

  private void assertRefusedWith(String words) {
    group.settle();
    String message = group.refusal().message().orElseThrow();
    assertTrue(message.contains(words), message);
  }

  @Test
  void aRefusalCountsTheReplicasByHowTheyFailed() {
    Failures failures = new Failures(5);
    failures.add(new ReplicaReply.Failed(ReplicaReply.Reason.UNREACHABLE));
    failures.add(new ReplicaReply.Failed(ReplicaReply.Reason.TIMED_OUT));
    failures.add(new ReplicaReply.Failed(ReplicaReply.Reason.BROKEN));
    failures.add(new ReplicaReply.Answered(StorageResponse.of(Answer.Done.INSTANCE)));

    assertEquals(
        Refusal.network(
            "1 of 5 replicas left, 3 needed: 1 unreachable, 3 without answer, 0 refused"),
        failures.refusal());
  }

  @Test
  void differentRefusalsAloneAreNoFaultOfTheNetwork() {
    Failures failures = new Failures(3);
    Stream.of("full", "damaged")
        .forEach(why ->
            failures.add(new ReplicaReply.Answered(StorageResponse.of(Refusal.internal(why)))));

    assertFalse(failures.refusal().isNetwork());
  }

  @Test
  void aReplicaThatFailsDuringAMergeIsCounted() {
    group.store(single(), value("new", 1), 0);
    group.kill(3, 4);
    group.begin(new Operation.Get(single()));
    group.deliver(3, 4, 2, 0, 1);

    group.kill(2);

    assertRefusedWith("3 unreachable");
  }

  /** The migration may have ended, and a later write may be only on replicas 2 and 3. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJoinerThatHasLostItsDataDoesNotCount(boolean isMap) {
    ReplicaGroup moving = new ReplicaGroup();
    RecordKey key = isMap ? field("a") : single();
    moving.store(key, value("1", 1), 0, 1);
    moving.kill(2);
    moving.distort(
        3,
        told ->
            new ReplicaReply.Answered(told).isDone()
                ? told
                : StorageResponse.of(Refusal.refilling()));

    moving.begin(isMap ? SCAN : new Operation.Get(key), joint(List.of(0, 1, 2), List.of(1, 2, 3)));
    moving.settle();

    assertTrue(moving.refusal().isNetwork());
  }

  @Test
  void aCountGivesUpOnThreeAnswersThatDoNotFit() {
    IntStream.range(0, 3)
        .forEach(replica -> group.distort(replica, _ -> StorageResponse.of(Answer.Done.INSTANCE)));
    group.begin(COUNT);

    assertRefusedWith("3 without answer");
  }
}
