package network.wcn.domain.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClientCallTest {
  private static final long MILLI = 1_000_000L;
  private static final AttemptFailure BROKEN = new AttemptFailure.Broken("connection lost");

  private RetryPolicy policy = RetryPolicy.DEFAULT;
  private NodeChoice<String> choice = new NodeChoice<>();
  private final Set<String> closed = new HashSet<>();
  private final List<ClientResult> results = new ArrayList<>();
  private final List<String> asked = new ArrayList<>();
  private long wakeAt;
  private long now;

  @BeforeEach
  void threeOperatorsOfTwoNodes() {
    choice.install(List.of(List.of("a1", "a2"), List.of("b1", "b2"), List.of("c1", "c2")));
  }

  private ClientCall<String> begin() {
    ClientCall<String> call = new ClientCall<>(policy, choice, node -> !closed.contains(node), now);
    run(call.start(now));
    return call;
  }

  private void run(List<ClientEffect<String>> effects) {
    for (ClientEffect<String> effect : effects) {
      switch (effect) {
        case ClientEffect.Send<String>(int attempt, String node) -> {
          assertEquals(asked.size() + 1, attempt);
          asked.add(node);
        }
        case ClientEffect.WakeAt<String>(long at) -> wakeAt = at;
        case ClientEffect.Settle<String>(ClientResult result) -> results.add(result);
      }
    }
  }

  /** Wakes the call whenever it wishes until {@code millis} on its clock. */
  private void passUntil(ClientCall<String> call, long millis) {
    while (results.isEmpty() && wakeAt <= millis * MILLI) {
      now = wakeAt;
      run(call.wake(now));
      assertTrue(wakeAt > now || !results.isEmpty(), "asks to be woken in the past");
    }
    now = Math.max(now, millis * MILLI);
  }

  private AttemptFailure givenUp() {
    assertEquals(1, results.size());
    return assertInstanceOf(ClientResult.GivenUp.class, results.getFirst()).last();
  }

  @Test
  void aDistantNodeHasFourRoundTripsMoreBeforeTheNextIsAsked() {
    ClientCall<String> call =
        new ClientCall<>(policy, choice, _ -> true, _ -> Duration.ofMillis(320), now);
    run(call.start(now));

    passUntil(call, 2_250);
    assertEquals(List.of("a1"), asked);

    passUntil(call, 2_300);
    assertEquals(2, asked.size());
  }

  @Test
  void aLargeRequestIsHedgedLater() {
    RecordKey key = new RecordKey.Single(new Namespace(OperatorId.ZERO, 0), Bytes.empty());
    Bytes value = Bytes.wrap(new byte[8_000_000]);
    ClientCall<String> call = new ClientCall<>(policy, choice, _ -> true, now);

    run(call.start(new Operation.Set(key, value, new Expiration(1), new RecordVersion(1)), now));

    passUntil(call, 4_900);
    assertEquals(1, asked.size());
    passUntil(call, 5_100);
    assertEquals(2, asked.size());
  }

  @Test
  void afterTheLastRefusalASlowNodeIsAwaitedWithoutSpinning() {
    ClientCall<String> call = begin();
    for (int millis = 0; asked.size() < policy.maxAttempts(); millis++) {
      if (asked.size() > 1) {
        run(call.refused(asked.size(), Refusal.network("2 of 5 replicas"), now));
      }
      passUntil(call, millis);
    }
    run(call.refused(asked.size(), Refusal.network("2 of 5 replicas"), now));

    passUntil(call, policy.operationTimeout().toMillis());

    assertEquals(new AttemptFailure.Unanswered(), givenUp());
  }

  @Test
  void theFirstAnswerSettlesTheCall() {
    ClientCall<String> call = begin();
    run(call.answered(1, Answer.Done.INSTANCE, now));
    assertEquals(List.of(new ClientResult.Answered(Answer.Done.INSTANCE)), results);
    assertEquals(List.of("a1"), asked);
    assertTrue(call.isSettled());
  }

  @Test
  void aBrokenLinkMovesTheCallToAnotherOperatorAtOnce() {
    ClientCall<String> call = begin();
    run(call.failed(1, BROKEN, now));
    assertEquals(List.of("a1", "b1"), asked);
  }

  @Test
  void aRetryableRefusalMovesTheCallToAnotherOperatorAtOnce() {
    ClientCall<String> call = begin();
    run(call.refused(1, Refusal.keyspaceVersionMismatch(), now));
    run(call.refused(2, Refusal.network("2 of 5 replicas"), now));
    assertEquals(List.of("a1", "b1", "c1"), asked);
  }

  @Test
  void theAttemptsOutlastTwoSecondsOfRefusalsHoweverManyNodesThereAre() {
    choice.install(IntStream.range(0, 32).mapToObj(node -> List.of("n" + node)).toList());
    ClientCall<String> call = begin();

    for (int millis = 0; millis <= 2_000; millis++) {
      passUntil(call, millis);
      run(call.refused(asked.size(), Refusal.network("2 of 5 replicas"), now));
    }

    assertEquals(List.of(), results);
    assertEquals(8, asked.size());
  }

  @Test
  void whatNoNodeWillServeIsNotRetried() {
    ClientCall<String> call = begin();
    run(call.refused(1, Refusal.unauthorized(), now));
    assertEquals(new AttemptFailure.Refused(Refusal.unauthorized()), givenUp());
    assertEquals(List.of("a1"), asked);
  }

  @Test
  void afterASecondOfSilenceTheNextNodeIsAskedTooAndBothMayAnswer() {
    ClientCall<String> call = begin();
    passUntil(call, 900);
    assertEquals(List.of("a1"), asked);
    passUntil(call, 1_100);
    assertEquals(List.of("a1", "b1"), asked);
    run(call.answered(1, Answer.Done.INSTANCE, now));
    run(call.answered(2, Answer.Done.INSTANCE, now));
    assertEquals(1, results.size());
  }

  @Test
  void aNodeWhoseLinkIsSuspectedIsGivenLessTime() {
    ClientCall<String> call = begin();
    closed.add("a1");
    passUntil(call, 50);
    assertEquals(List.of("a1", "b1"), asked);
  }

  @Test
  void aBusyNodeThatAnswersOthersIsGivenMoreTime() {
    ClientCall<String> call = begin();
    for (int millis = 50; millis <= 2_400; millis += 50) {
      choice.onAnswer("a1", now);
      passUntil(call, millis);
    }
    assertEquals(List.of("a1"), asked);
    passUntil(call, 2_500);
    assertEquals(List.of("a1", "b1"), asked);
  }

  @Test
  void callsThatAreOnlySlowAreNotAllSentTwice() {
    List<ClientCall<String>> calls = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      ClientCall<String> call =
          new ClientCall<>(policy, choice, node -> !closed.contains(node), now);
      assertEquals(1, sends(call.start(now)));
      calls.add(call);
    }
    now += 3_000 * MILLI;

    int sentTwice = calls.stream().mapToInt(call -> sends(call.wake(now))).sum();
    assertEquals(64, sentTwice);

    closed.addAll(List.of("a1", "a2", "b1", "b2", "c1"));
    int sentAgain = calls.stream().mapToInt(call -> sends(call.wake(now))).sum();
    assertTrue(sentAgain > 100, "a closed link is reason enough, but only " + sentAgain);
  }

  private static int sends(List<ClientEffect<String>> effects) {
    return (int) effects.stream().filter(ClientEffect.Send.class::isInstance).count();
  }

  @Test
  void nodesAreAskedAgainAfterAPauseThatGrows() {
    policy = RetryPolicy.DEFAULT.withMaxAttempts(4);
    choice = new NodeChoice<>();
    choice.install(List.of(List.of("a1")));
    ClientCall<String> call = begin();
    List<Long> askedAtMillis = new ArrayList<>();
    while (results.isEmpty()) {
      askedAtMillis.add(now / MILLI);
      run(call.refused(asked.size(), Refusal.internal(), now));
      while (results.isEmpty() && asked.size() == askedAtMillis.size()) {
        now = wakeAt;
        run(call.wake(now));
      }
    }
    assertEquals(List.of(0L, 20L, 60L, 140L), askedAtMillis);
    assertEquals(new AttemptFailure.Refused(Refusal.internal()), givenUp());
  }

  @Test
  void waitsForALinkToOpen() {
    closed.addAll(List.of("a1", "a2", "b1", "b2", "c1", "c2"));
    ClientCall<String> call = begin();
    passUntil(call, 300);
    assertEquals(List.of(), asked);
    closed.remove("c2");
    passUntil(call, 400);
    assertEquals(List.of("c2"), asked);
  }

  @Test
  void givesUpAtItsDeadlineAndSaysWhy() {
    policy = RetryPolicy.DEFAULT.withOperationTimeout(Duration.ofSeconds(1));
    closed.addAll(List.of("a1", "a2", "b1", "b2", "c1", "c2"));
    passUntil(begin(), 2_000);
    assertEquals(new AttemptFailure.NobodyReachable(), givenUp());
  }

  @Test
  void silenceOfEveryNodeEndsAtTheDeadlineToo() {
    policy = RetryPolicy.DEFAULT.withOperationTimeout(Duration.ofSeconds(4));
    passUntil(begin(), 5_000);
    assertEquals(new AttemptFailure.Unanswered(), givenUp());
    assertEquals(List.of("a1", "b1", "c1", "a2"), asked);
  }

  @Test
  void keepsTheLastFailureWhenAttemptsAreUsedUp() {
    policy = RetryPolicy.DEFAULT.withMaxAttempts(2);
    ClientCall<String> call = begin();
    run(call.failed(1, BROKEN, now));
    run(call.refused(2, Refusal.internal("disk full"), now));
    assertEquals(new AttemptFailure.Refused(Refusal.internal("disk full")), givenUp());
  }

  private ClientCall<String> beginDirectly() {
    ClientCall<String> call = new ClientCall<>(policy, choice, _ -> true, now);
    run(
        call.startDirectly(
            new Operation.Get(Namespace.SHARED, Bytes.empty()), Duration.ofMillis(100), now));
    return call;
  }

  @Test
  void aDirectAnswerNeedsNoCoordinator() {
    ClientCall<String> call = beginDirectly();
    passUntil(call, 1_300);

    run(call.directEnded(StorageResponse.of(Answer.Done.INSTANCE), now));

    assertEquals(List.of(new ClientResult.Answered(Answer.Done.INSTANCE)), results);
    assertEquals(List.of(), asked);
  }

  @Test
  void noRefusalOfReplicasIsFinalAndNoneCountsAsAnAttempt() {
    policy = policy.withMaxAttempts(1);
    ClientCall<String> call = beginDirectly();

    run(call.directEnded(StorageResponse.of(Refusal.unauthorized()), now));

    assertEquals(List.of(), results);
    assertEquals(List.of("a1"), asked);
  }

  @Test
  void whenReplicasAreSlowACoordinatorIsAskedTooAndOnlyOnce() {
    ClientCall<String> call = beginDirectly();
    passUntil(call, 1_450);
    assertEquals(List.of("a1"), asked);

    run(call.directEnded(StorageResponse.of(Refusal.network("no majority")), now));

    assertEquals(List.of("a1"), asked);
  }

  @Test
  void aDirectCallLeavesHalfOfTheTimeToCoordinators() {
    now = 100_000 * MILLI;
    ClientCall<String> call = new ClientCall<>(policy, choice, _ -> true, now);
    run(
        call.startDirectly(
            new Operation.Get(Namespace.SHARED, Bytes.empty()), Duration.ofSeconds(9), now));
    assertEquals(now + 50 * MILLI, wakeAt);

    assertEquals(0, sends(call.wake(now + 5_000 * MILLI - 1)));
    assertEquals(1, sends(call.wake(now + 5_000 * MILLI)));
  }

  @Test
  void aLargeDirectCallHasMoreTime() {
    ClientCall<String> call = new ClientCall<>(policy, choice, _ -> true, now);
    run(
        call.startDirectly(
            new Operation.Get(Namespace.SHARED, Bytes.wrap(new byte[1 << 20])),
            Duration.ZERO,
            now));

    assertEquals(0, sends(call.wake(1_500 * MILLI)));
    assertEquals(1, sends(call.wake(1_600 * MILLI)));
  }

  @Test
  void aSilentNodeThatFailsLateStartsNoThirdAttempt() {
    ClientCall<String> call = begin();
    passUntil(call, 1_100);

    assertEquals(
        List.of(new ClientEffect.WakeAt<String>(now + 50 * MILLI)), call.failed(1, BROKEN, now));
  }

  @Test
  void aNodeThatStillHasTheRequestDoesNotGetItAgain() {
    choice.install(List.of(List.of("only")));

    passUntil(begin(), 5_000);

    assertEquals(List.of("only"), asked);
  }

  @Test
  void aClientThatIsThrottledThreeTimesPauses() {
    ClientCall<String> call = begin();

    for (int attempt = 1; attempt <= 3; attempt++) {
      run(call.failed(attempt, new AttemptFailure.Throttled(), now));
    }

    assertEquals(3, asked.size());
  }
}
