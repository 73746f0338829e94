package network.wcn.domain.routing;

import static network.wcn.domain.replication.ReplicaReply.Reason.BROKEN;
import static network.wcn.domain.replication.ReplicaReply.Reason.TIMED_OUT;
import static network.wcn.domain.replication.ReplicaReply.Reason.UNREACHABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import java.util.OptionalInt;
import network.wcn.domain.routing.ReplicaCall.Step;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node of operator A calls the replica of B. Of the others E is nearest, then D, then C. */
class ReplicaCallTest {
  private static final long MILLI = 1_000_000;
  private static final long DEADLINE = 10_000 * MILLI;
  private static final int A = 0;
  private static final int B = 1;
  private static final int D = 3;

  private final FakeRoutes routes = new FakeRoutes(0, 100, 30, 20, 10);
  private final ReplicaCall<String> call = newCall();

  @BeforeEach
  void beANodeOfA() {
    routes.ownSlot = OptionalInt.of(A);
  }

  private ReplicaCall<String> newCall() {
    return ReplicaCall.ofCoordinator(routes, B, DEADLINE);
  }

  private static void assertStep(String expected, Step<String> step) {
    assertEquals(
        expected,
        switch (step) {
          case Step.Send<String>(String node, boolean isForwarded, _) ->
              (isForwarded ? "forward through " : "send to ") + node;
          case Step.Deliver<String> _ -> "deliver";
          case Step.Fail<String>(var reason) -> "fail: " + reason;
        });
  }

  @Test
  void theAnswerOfAConnectedNodeIsDelivered() {
    routes.disconnect("B1");

    assertStep("send to B2", call.begin(0));
    assertStep("deliver", call.answered(false, 0));
  }

  @Test
  void eachNodeIsTriedOnceAndAConnectedOperatorNeedsNoForwarder() {
    assertStep("send to B1", call.begin(0));
    assertStep("send to B2", call.failed(BROKEN, 0));
    assertStep("fail: BROKEN", call.failed(BROKEN, 0));
  }

  @Test
  void aRequestThatBreaksOffCountsAgainstItsNode() {
    assertStep("send to B1", call.begin(0));
    assertStep("send to B2", call.failed(BROKEN, 0));

    assertStep("send to B2", newCall().begin(0));
  }

  @Test
  void aTimeOutEndsTheCallAndDoesNotCountAgainstTheNode() {
    assertStep("send to B1", call.begin(0));
    assertStep("fail: TIMED_OUT", call.failed(TIMED_OUT, 0));

    assertStep("send to B1", newCall().begin(0));
  }

  @Test
  void theNodesOfAnOperatorShareTwoSecondsAndEightRoundTrips() {
    assertEquals(new Step.Send<>("B1", false, 2_800 * MILLI), call.begin(0));
    assertEquals(new Step.Send<>("B2", false, 2_800 * MILLI), call.failed(BROKEN, 900 * MILLI));
  }

  @Test
  void aFailureAfterTheTimeLimitIsATimeOut() {
    assertStep("send to B1", call.begin(0));

    assertStep("fail: TIMED_OUT", call.failed(BROKEN, 2_800 * MILLI));
  }

  @Test
  void aClientGetsAMicrosecondMoreForEachByte() {
    ReplicaCall<String> large = ReplicaCall.ofClient(routes, B, DEADLINE, 1_000_000);

    assertEquals(new Step.Send<>("B1", false, 3_800 * MILLI), large.begin(0));
  }

  @Test
  void noRequestOutlastsTheCallersDeadlineOrIsSentAfterIt() {
    assertEquals(new Step.Send<>("B1", false, DEADLINE), call.begin(DEADLINE - 1));
    assertStep("fail: TIMED_OUT", newCall().begin(DEADLINE));
  }

  @Test
  void withoutAConnectionTheNearestOtherOperatorForwards() {
    routes.disconnect("B1", "B2");

    assertStep("forward through E1", call.begin(0));
    assertStep("deliver", call.answered(false, 0));
  }

  @Test
  void aCallThatLosesTheLastConnectionIsForwardedWithATimeLimitOfItsOwn() {
    assertStep("send to B1", call.begin(0));
    routes.disconnect("B1", "B2");

    assertEquals(new Step.Send<>("E1", true, 3_080 * MILLI), call.failed(BROKEN, 1_000 * MILLI));
  }

  @Test
  void bothNodesOfTwoForwardersAreTried() {
    routes.disconnect("B1", "B2");

    assertStep("forward through E1", call.begin(0));
    assertStep("forward through E2", call.failed(BROKEN, 0));
    assertStep("forward through D1", call.failed(BROKEN, 0));
    assertStep("forward through D2", call.failed(BROKEN, 0));
    assertStep("fail: BROKEN", call.failed(BROKEN, 0));
  }

  @Test
  void aForwarderWithoutARouteIsPassedOverAndTheOneThatGetsThroughIsKept() {
    routes.disconnect("B1", "B2");

    assertStep("forward through E1", call.begin(0));
    assertStep("forward through D1", call.answered(true, 0));
    assertStep("deliver", call.answered(false, 0));

    assertEquals(Optional.of(D), routes.forwarders.working(B, 0));
    assertStep("forward through D1", newCall().begin(0));
  }

  @Test
  void aTimeOutEndsAForwardedCallAndCountsAgainstTheForwarder() {
    routes.disconnect("B1", "B2");
    assertStep("forward through E1", call.begin(0));
    assertStep("fail: TIMED_OUT", call.failed(TIMED_OUT, 0));

    assertStep("forward through D1", newCall().begin(0));
  }

  @Test
  void noSecondForwarderIsAskedAfterTheDeadline() {
    routes.disconnect("B1", "B2");
    assertStep("forward through E1", call.begin(DEADLINE - 1));

    assertStep("fail: TIMED_OUT", call.answered(true, DEADLINE));
  }

  @Test
  void aCallToTheOwnDatabaseIsNotForwarded() {
    routes.disconnect("A1", "A2");

    assertStep("fail: UNREACHABLE", ReplicaCall.ofCoordinator(routes, A, DEADLINE).begin(0));
  }

  @Test
  void aCallToAnOperatorThatListsForeignNodesIsNotForwarded() {
    routes.disconnect("B1", "B2");
    routes.mayForward = false;

    assertStep("fail: UNREACHABLE", call.begin(0));
  }

  @Test
  void aCallThatIsPassedOnMakesNoSecondHop() {
    ReplicaCall<String> passedOn = ReplicaCall.withoutForwarding(routes.operator(B), DEADLINE);
    assertStep("send to B1", passedOn.begin(0));
    routes.disconnect("B1", "B2");

    assertStep("fail: UNREACHABLE", passedOn.failed(UNREACHABLE, 0));
  }

  @Test
  void aCallBeginsAndEndsOnlyOnce() {
    assertThrows(IllegalStateException.class, () -> call.failed(BROKEN, 0));
    assertStep("send to B1", call.begin(0));
    assertStep("deliver", call.answered(false, 0));

    assertThrows(IllegalStateException.class, () -> call.answered(false, 0));
    assertThrows(IllegalStateException.class, () -> call.begin(0));
  }

  @Test
  void aCallThatHasEndedNoLongerCountsAsLoadOfItsNode() {
    for (int round = 0; round < 200; round++) {
      ReplicaCall<String> answered = newCall();
      assertStep("send to B1", answered.begin(0));
      assertStep("deliver", answered.answered(false, 0));
      ReplicaCall<String> timedOut = newCall();
      assertStep("send to B1", timedOut.begin(0));
      assertStep("fail: TIMED_OUT", timedOut.failed(TIMED_OUT, 0));
    }
  }

  @Test
  void operatorsWithoutAConnectionUseUpNoTriesToForward() {
    routes.disconnect("B1", "B2", "D1", "D2", "E1", "E2");

    assertStep("forward through C1", call.begin(0));
  }
}
