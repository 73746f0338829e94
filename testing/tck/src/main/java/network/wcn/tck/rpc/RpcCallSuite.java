package network.wcn.tck.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.MetricsMethod;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.time.Ticker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that every RPC transport must pass: calls with one answer. */
public abstract class RpcCallSuite extends RpcFixture {
  private static final int MAX_FRAME_BYTES = 8 * 1024 * 1024;

  @Test
  void aRequestMayHaveEightMebibytesAndNoMore() {
    RpcLink link = openLink(serve(TestService.database()).port());

    RecordedOutcome larger = call(link, StorageMethod.GET, pattern(MAX_FRAME_BYTES + 1));

    assertEquals(LinkException.Kind.CODEC, larger.fault().kind());
    for (Bytes request : List.of(Bytes.utf8("hello"), Bytes.empty(), pattern(MAX_FRAME_BYTES))) {
      assertEquals(request, answerTo(link, request));
    }
  }

  @Test
  void theServiceSeesThePeerIdAndTheMethod() {
    AtomicReference<RpcMethod> method = new AtomicReference<>();
    AtomicReference<PeerId> peer = new AtomicReference<>();
    TestService database =
        TestService.database()
            .serving(call -> {
              method.set(call.method());
              peer.set(call.peer());
              call.answer(Bytes.empty());
            });
    RpcLink link = openLink(serve(database).port());

    call(link, StorageMethod.HSCAN, Bytes.utf8("x")).answer();

    assertEquals(StorageMethod.HSCAN, method.get());
    assertEquals(CLIENT_KEY.peerId(), peer.get());
  }

  @Test
  void eachApiOfAServerHasItsOwnService() {
    TestService metrics =
        new TestService(Api.METRICS).serving(call -> call.answer(Bytes.utf8("metrics")));
    RpcServer server = serve(TestService.database(), metrics);
    LinkTarget target = new LinkTarget(SERVER_KEY.peerId(), address(server.port()), Api.METRICS);
    RpcLink link = clientTransport().dial(target, patientLink());
    assertTrue(link.awaitOpen(in(LONG)));

    assertEquals(
        Bytes.utf8("metrics"), call(link, MetricsMethod.GET_METRICS, Bytes.utf8("db")).answer());
    assertEquals(Bytes.utf8("db"), answerTo(openLink(server.port()), Bytes.utf8("db")));
  }

  @Test
  void onlyTheFirstAnswerCounts() {
    TestService database =
        TestService.database()
            .serving(call -> {
              call.answer(Bytes.utf8("one"));
              call.answer(Bytes.utf8("two"));
              call.fail();
            });
    RpcLink link = openLink(serve(database).port());

    RecordedOutcome outcome = call(link, StorageMethod.GET, Bytes.empty());

    assertEquals(Bytes.utf8("one"), outcome.answer());
    assertEquals(Bytes.utf8("one"), answerTo(link, Bytes.empty()));
    assertEquals(1, outcome.times());
  }

  @Test
  void aServiceThatFailsOrThrowsEndsItsCallOnly() {
    TestService database =
        TestService.database()
            .serving(call -> {
              switch (call.request().toUtf8()) {
                case "fail" -> call.fail();
                case "throw" -> throw new IllegalStateException("thrown on purpose by a test");
                default -> call.answer(call.request());
              }
            });
    RpcLink link = openLink(serve(database).port());
    for (String request : List.of("fail", "throw")) {
      assertEquals(
          LinkException.Kind.STREAM_FINISHED,
          call(link, StorageMethod.GET, Bytes.utf8(request)).fault().kind());
      assertTrue(link.isOpen());
      assertEquals(Bytes.utf8("x"), answerTo(link, Bytes.utf8("x")));
    }
  }

  @Test
  void answersOutOfOrderReachTheRightCalls() {
    TestService database = TestService.database().keepingCalls();
    RpcLink link = openLink(serve(database).port());
    List<RecordedOutcome> outcomes = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      outcomes.add(call(link, StorageMethod.GET, Bytes.utf8("call " + i)));
    }
    List<InboundCall> calls = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      calls.add(database.nextKept());
    }

    calls.reversed().forEach(call -> call.answer(call.request()));

    for (int i = 0; i < 1_000; i++) {
      assertEquals(Bytes.utf8("call " + i), outcomes.get(i).answer());
    }
  }

  @Tag("concurrent-calls")
  @Test
  void tenThousandCallsAtOnceAreAllAnswered() {
    RpcLink link = openLink(serve(TestService.database()).port());
    List<RecordedOutcome> outcomes = new ArrayList<>();
    for (int i = 0; i < 10_000; i++) {
      outcomes.add(call(link, StorageMethod.GET, Bytes.utf8("call " + i)));
    }

    for (int i = 0; i < 10_000; i++) {
      assertEquals(Bytes.utf8("call " + i), outcomes.get(i).answer());
    }
  }

  @Test
  void largeAndSmallAnswersMix() {
    TestService database =
        TestService.database()
            .serving(call -> call.answer(pattern(Integer.parseInt(call.request().toUtf8()))));
    RpcLink link = openLink(serve(database).port());
    int[] sizes = {0, 1, 1_000, 65_535, 65_536, 65_537, 300_000, 1_000_000};
    List<RecordedOutcome> outcomes = new ArrayList<>();
    for (int i = 0; i < 3 * sizes.length; i++) {
      outcomes.add(
          call(link, StorageMethod.GET, Bytes.utf8(String.valueOf(sizes[i % sizes.length]))));
    }

    for (int i = 0; i < 3 * sizes.length; i++) {
      assertEquals(pattern(sizes[i % sizes.length]), outcomes.get(i).answer());
    }
  }

  @Test
  void anOversizedAnswerFailsTheCall() {
    TestService database =
        TestService.database().serving(call -> call.answer(pattern(MAX_FRAME_BYTES + 1)));
    RpcLink link = openLink(serve(database).port());

    assertEquals(
        LinkException.Kind.STREAM_FINISHED,
        call(link, StorageMethod.GET, Bytes.empty()).fault().kind());
    assertTrue(link.isOpen());
  }

  @Test
  void aSilentServiceMeansATimeout() {
    TestService database = TestService.database().keepingCalls();
    RpcLink link = openLink(serve(database).port());

    RecordedOutcome outcome = call(link, StorageMethod.GET, Bytes.empty(), SHORT);
    InboundCall served = database.nextKept();

    assertEquals(LinkException.Kind.TIMEOUT, outcome.fault().kind());
    served.answer(Bytes.utf8("too late"));
    RecordedOutcome next = call(link, StorageMethod.GET, Bytes.empty());
    database.nextKept().answer(Bytes.utf8("in time"));
    assertEquals(Bytes.utf8("in time"), next.answer());
    assertEquals(1, outcome.times());
  }

  @Test
  void aServerEndsACallThatExceedsItsTimeLimit() {
    TestService database = TestService.database().keepingCalls().limiting(SHORT);
    RpcLink link = openLink(serve(database).port());

    RecordedOutcome outcome = call(link, StorageMethod.GET, Bytes.empty());
    InboundCall served = database.nextKept();
    assertTrue(served.deadline().remainingNanos(Ticker.system()) <= SHORT.toNanos());

    assertEquals(LinkException.Kind.STREAM_FINISHED, outcome.fault().kind());
  }

  @Test
  void callsBeyondTheLinksLimitFailAtOnce() {
    TestService database = TestService.database().keepingCalls();
    RpcServer server = serve(database);
    LinkSettings twoCallsAtMost =
        new LinkSettings(
            Duration.ofSeconds(5), Duration.ofMillis(50), 2, Duration.ofSeconds(5), Priority.LOW);
    RpcLink link = clientTransport().dial(target(server.port()), twoCallsAtMost);
    assertTrue(link.awaitOpen(in(LONG)));
    RecordedOutcome first = call(link, StorageMethod.GET, Bytes.utf8("1"));
    RecordedOutcome second = call(link, StorageMethod.GET, Bytes.utf8("2"));

    RecordedOutcome third = call(link, StorageMethod.GET, Bytes.utf8("3"));

    assertEquals(LinkException.Kind.TOO_MANY_CALLS, third.fault().kind());
    for (int i = 0; i < 2; i++) {
      InboundCall kept = database.nextKept();
      kept.answer(kept.request());
    }
    assertEquals(Bytes.utf8("1"), first.answer());
    assertEquals(Bytes.utf8("2"), second.answer());
  }

  @Test
  void callsBeyondTheServersLimitHaveNoAnswer() {
    TestService database = TestService.database().keepingCalls();
    ServerSettings defaults = roomyServer(0);
    RpcServer server =
        serverTransport()
            .serve(
                new ServerSettings(
                    "primary", 0, LONG, 10, 10, 10, 2, defaults.idleTimeout(), Priority.HIGH),
                List.of(database));
    RpcLink one = openLink(server.port());
    RpcLink two = openLink(server.port());
    RpcLink other = openLink(server.port());
    RecordedOutcome first = call(one, StorageMethod.GET, Bytes.utf8("1"));
    RecordedOutcome second = call(two, StorageMethod.GET, Bytes.utf8("2"));
    InboundCall kept = database.nextKept();
    InboundCall keptToo = database.nextKept();

    RecordedOutcome third = call(other, StorageMethod.GET, Bytes.utf8("3"));

    assertEquals(LinkException.Kind.STREAM_FINISHED, third.fault().kind());
    kept.answer(Bytes.empty());
    keptToo.answer(Bytes.empty());
    first.answer();
    second.answer();
    RecordedOutcome fourth = call(other, StorageMethod.GET, Bytes.utf8("4"));
    database.nextKept().answer(Bytes.utf8("4"));
    assertEquals(Bytes.utf8("4"), fourth.answer());
  }

  @Test
  void aCompletionCallbackMayStartAnotherCall() {
    RpcLink link = openLink(serve(TestService.database()).port());
    RecordedOutcome last = new RecordedOutcome();
    CompletableFuture<Bytes> first = new CompletableFuture<>();
    var _ =
        first.thenAccept(response ->
            link.call(StorageMethod.SET, response.concat(Bytes.utf8("b")), in(LONG), last));
    link.call(StorageMethod.GET, Bytes.utf8("a"), in(LONG), CallOutcome.completing(first));
    assertEquals(Bytes.utf8("ab"), last.answer());
  }

  @Test
  void aServiceMayAnswerWithTheAnswerOfAnotherServer() {
    RpcLink backendLink = openLink(serve(TestService.database()).port());
    TestService proxy =
        TestService.database()
            .serving(call -> {
              CompletableFuture<Bytes> answer = new CompletableFuture<>();
              var _ = answer.thenAccept(response -> call.answer(response.concat(Bytes.utf8("!"))));
              backendLink.call(
                  call.method(), call.request(), call.deadline(), CallOutcome.completing(answer));
            });
    RpcLink link = openLink(serve(proxy).port());
    assertEquals(Bytes.utf8("hi!"), answerTo(link, Bytes.utf8("hi")));
  }

  @Test
  void aClosedLinkFailsItsCalls() {
    TestService database = TestService.database().keepingCalls();
    RpcLink link = openLink(serve(database).port());
    RecordedOutcome pending = call(link, StorageMethod.GET, Bytes.empty());
    database.nextKept();

    link.close();

    assertNotEquals(LinkException.Kind.TIMEOUT, pending.fault().kind());
    assertFalse(link.isOpen());
    link.close();
    RecordedOutcome after = call(link, StorageMethod.GET, Bytes.empty());
    assertEquals(LinkException.Kind.CLOSED, after.fault().kind());
  }
}
