package network.wcn.domain.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs callers that never pause against a model of replicas, on a simulated clock. */
class AdmissionQueueTest {
  private static final String CLIENT = "client";
  private static final long MILLISECOND = 1_000_000;
  private static final long SECOND = 1_000 * MILLISECOND;
  private static final long CLIENT_TIMEOUT_NANOS = 2 * SECOND;

  /** Replicas that work on one operation after another, and a connection that sends likewise. */
  private static final class Network {
    private record Running(long askedNanos, long startNanos, long endNanos) {}

    /** An operation is the time at which its caller asked. */
    private final AdmissionQueue<String, Long> queue;

    private final Queue<Running> running =
        new PriorityQueue<>(Comparator.comparingLong(Running::endNanos));
    private final Queue<Running> sending = new ArrayDeque<>();
    private final long workNanos;
    private long sendNanos;
    private long sendingUntilNanos;
    private long pathNanos;
    private long nowNanos;
    private long busyUntilNanos;
    private int inTime;
    private int late;
    private int refused;

    Network(OperationCost cost, int perSecond, long pathNanos) {
      this.queue = new AdmissionQueue<>(cost, 0);
      this.workNanos = SECOND / perSecond;
      this.pathNanos = pathNanos;
    }

    Network addCallers(int count) {
      for (int i = 0; i < count; i++) {
        ask();
      }
      return this;
    }

    private void ask() {
      if (queue.admit(CLIENT, nowNanos, nowNanos)) {
        start(nowNanos);
      }
    }

    private void start(long askedNanos) {
      busyUntilNanos = Math.max(busyUntilNanos, nowNanos) + workNanos;
      running.add(new Running(askedNanos, nowNanos, busyUntilNanos + pathNanos));
    }

    /** Lets time pass, and counts anew. */
    Network run(int seconds) {
      inTime = 0;
      late = 0;
      refused = 0;
      for (long end = nowNanos + seconds * SECOND; nowNanos < end; nowNanos += MILLISECOND) {
        while (!running.isEmpty() && running.element().endNanos <= nowNanos) {
          answer(running.remove());
        }
        while (!sending.isEmpty() && sending.element().endNanos <= nowNanos) {
          end(sending.remove());
        }
        queue.takeOverdue(nowNanos).forEach(this::carryOut);
      }
      return this;
    }

    private void carryOut(AdmissionQueue.Decision<Long> decision) {
      if (decision.isAdmitted()) {
        start(decision.operation());
      } else {
        refused++;
        ask();
      }
    }

    private void startWaiting() {
      for (var next = queue.next(nowNanos); next.isPresent(); next = queue.next(nowNanos)) {
        carryOut(next.get());
      }
    }

    private void answer(Running operation) {
      queue.answered(CLIENT, nowNanos - operation.startNanos, nowNanos);
      sendingUntilNanos = Math.max(sendingUntilNanos, nowNanos) + sendNanos;
      Running answer = new Running(operation.askedNanos, nowNanos, sendingUntilNanos);
      if (sendNanos == 0) {
        end(answer);
      } else {
        sending.add(answer);
        startWaiting();
      }
    }

    private void end(Running operation) {
      queue.sent(CLIENT, nowNanos - operation.startNanos);
      startWaiting();
      if (nowNanos - operation.askedNanos < CLIENT_TIMEOUT_NANOS) {
        inTime++;
      } else {
        late++;
      }
      ask();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 400, 2_000, 10_000})
  void tooManyCallersGetTheFullThroughputAndNoLateAnswer(int callers) {
    Network network = new Network(OperationCost.COSTLY, 200, MILLISECOND).addCallers(10).run(5);

    network.addCallers(callers - 10).run(5).run(20);

    assertEquals(200 * 20, network.inTime, 40);
    assertEquals(0, network.late);
    assertEquals(callers > 300, network.refused > 0);
  }

  @Test
  void aBurstThatComesBeforeAnyRoundWasSlowIsNotStartedAllAtOnce() {
    Network network = new Network(OperationCost.COSTLY, 20, MILLISECOND).addCallers(1).run(30);

    network.addCallers(200).run(30);

    assertEquals(20 * 30, network.inTime, 40);
  }

  @Test
  void underOverloadTheNewestGoesFirstOnceTheOldestHasWaitedHalfASecond() {
    AdmissionQueue<String, Integer> queue = new AdmissionQueue<>(OperationCost.COSTLY, 0);
    for (int i = 0; i < ConcurrencyLimit.WARM_UP_OPERATIONS; i++) {
      assertTrue(queue.admit(CLIENT, 0, 0));
      queue.answered(CLIENT, MILLISECOND, 0);
      queue.sent(CLIENT, 0);
    }
    for (int i = 1; i <= 100; i++) {
      assertEquals(i <= 32, queue.admit(CLIENT, i, 0));
    }
    queue.cancelled(CLIENT);
    queue.cancelled(CLIENT);

    assertEquals(33, queue.next(499 * MILLISECOND).orElseThrow().operation());
    assertEquals(100, queue.next(500 * MILLISECOND).orElseThrow().operation());
  }

  @ParameterizedTest
  @CsvSource({"20, 200", "10, 30"})
  void aSlowConnectionStaysFullAndGetsNoLateAnswer(int answersPerSecond, int callers) {
    Network network = new Network(OperationCost.COSTLY, 10_000, MILLISECOND).addCallers(4).run(1);

    network.sendNanos = SECOND / answersPerSecond;
    network.addCallers(callers).run(10).run(20);

    assertEquals(answersPerSecond * 20, network.inTime, 2);
    assertEquals(0, network.late);
  }

  @Test
  void aConnectionWhoseAnswersLeaveTogetherGetsTwiceAsManyStartedNextTime() {
    SendWindow window = new SendWindow(OperationCost.CHEAP);

    List<Integer> rounds = new ArrayList<>();
    while (rounds.size() < 3) {
      int started = 0;
      for (; window.hasRoom(); started++) {
        window.started();
        window.answered();
      }
      for (int i = 0; i < started; i++) {
        window.sent(MILLISECOND);
      }
      rounds.add(started);
    }

    assertEquals(List.of(256, 512, 1_024), rounds);
  }

  @Test
  void aConnectionThatTakesNoAnswersHoldsUpNoOther() {
    AdmissionQueue<String, String> queue = new AdmissionQueue<>(OperationCost.COSTLY, 0);
    while (queue.admit("stuck", "scan", 0)) {
      queue.answered("stuck", MILLISECOND, 0);
    }

    assertTrue(queue.admit(CLIENT, "scan", 0));
    assertEquals(Optional.empty(), queue.next(0));
  }

  @ParameterizedTest
  @EnumSource
  void aFewCallersAreNeverRefusedHoweverSlowTheMachineIs(OperationCost cost) {
    Network network = new Network(cost, 3, MILLISECOND);

    network.addCallers(AdmissionQueue.MAX_WAITING_WITHOUT_OVERLOAD + cost.minLimit).run(600);

    assertTrue(network.inTime + network.late > ConcurrencyLimit.WARM_UP_OPERATIONS);
    assertEquals(0, network.refused);
  }

  @Test
  void aColdServerRefusesNothing() {
    Network network = new Network(OperationCost.CHEAP, 50, MILLISECOND);

    network.addCallers(1_000).run(9);

    assertEquals(0, network.refused);
  }

  @Test
  void aBurstOnADistantNetworkIsServedWithoutARefusal() {
    Network network =
        new Network(OperationCost.CHEAP, 100_000, 300 * MILLISECOND).addCallers(10).run(60);

    assertEquals(0, network.addCallers(5_000).run(10).refused);
    assertEquals(5_010 / 0.3, network.run(10).inTime / 10.0, 500);
  }

  @Test
  void theLimitGrowsBackIfDistanceAndNotLoadHasMadeOperationsSlow() {
    Network network =
        new Network(OperationCost.CHEAP, 100_000, 10 * MILLISECOND).addCallers(200).run(5);

    network.pathNanos = 300 * MILLISECOND;
    network.run(10).run(10);

    assertEquals(200 / 0.3, network.inTime / 10.0, 30);
    assertEquals(0, network.refused);
  }

  @Test
  void aMinorityOfOperationsThatTimeOutLeavesTheLimitAlone() {
    AdmissionQueue<String, String> queue = new AdmissionQueue<>(OperationCost.CHEAP, 0);

    for (int i = 0; i < 10_000; i++) {
      assertTrue(queue.admit(CLIENT, "get", i * MILLISECOND));
      if (i >= 100) {
        queue.answered(CLIENT, i % 3 == 0 ? CLIENT_TIMEOUT_NANOS : MILLISECOND, i * MILLISECOND);
        queue.sent(CLIENT, 0);
      }
    }

    assertEquals(OperationCost.CHEAP.initialLimit, queue.limit());
  }

  @Test
  void connectionsTakeTurnsAndEachBeginsWithItsOldestOperation() {
    AdmissionQueue<String, String> queue = new AdmissionQueue<>(OperationCost.COSTLY, 0);
    for (int i = 0; i < queue.limit(); i++) {
      assertTrue(queue.admit(CLIENT, "running", 0));
    }
    for (String operation : List.of("a1", "a2", "a3", "b1")) {
      assertFalse(queue.admit(operation.substring(0, 1), operation, 0));
    }

    List<String> order = new ArrayList<>();
    while (queue.waitingCount() > 0) {
      assertEquals(Optional.empty(), queue.next(0));
      queue.cancelled(CLIENT);
      order.add(queue.next(0).orElseThrow().operation());
    }

    assertEquals(List.of("a1", "b1", "a2", "a3"), order);
  }

  @Test
  void anOperationLeavesTheQueueAfterOneSecond() {
    AdmissionQueue<String, String> queue = new AdmissionQueue<>(OperationCost.COSTLY, 0);
    int started = 0;
    while (queue.admit(CLIENT, "read", SECOND)) {
      started++;
    }

    assertEquals(
        List.of(new AdmissionQueue.Decision<>("read", true, SECOND)),
        queue.takeOverdue(2 * SECOND));

    IntStream.range(0, started).forEach(_ -> queue.cancelled(CLIENT));
    assertEquals(Optional.empty(), queue.next(2 * SECOND));
  }

  @Test
  void aConnectionWithoutOperationsIsForgotten() {
    AdmissionQueue<String, String> queue = new AdmissionQueue<>(OperationCost.COSTLY, 0);
    assertTrue(queue.admit("served", "read", 0));
    assertTrue(queue.admit("gone", "read", 0));

    queue.answered("served", 1, 1);
    queue.sent("served", 0);
    queue.cancelled("gone");

    assertThrows(NullPointerException.class, () -> queue.sent("served", 0));
    assertThrows(NullPointerException.class, () -> queue.sent("gone", 0));
  }
}
