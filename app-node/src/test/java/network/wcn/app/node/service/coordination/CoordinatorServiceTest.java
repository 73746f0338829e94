package network.wcn.app.node.service.coordination;

import static network.wcn.app.node.service.TestNetwork.IN_AN_HOUR;
import static network.wcn.app.node.service.TestNetwork.NAMESPACE;
import static network.wcn.app.node.service.TestNetwork.VERSION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.node.service.FakeReplicas;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.node.service.Timer;
import network.wcn.app.node.service.membership.ClockCheck;
import network.wcn.app.node.service.usage.QuotaGate;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.Admission;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.tck.rpc.RecordedCall;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.storage.StorageCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CoordinatorServiceTest {
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Bytes VALUE = Bytes.utf8("value");
  private static final Operation.Get GET = new Operation.Get(new RecordKey.Single(NAMESPACE, KEY));
  private static final Operation.Set SET =
      new Operation.Set(new RecordKey.Single(NAMESPACE, KEY), VALUE, IN_AN_HOUR, VERSION);
  private static final StorageResponse DONE = StorageResponse.of(Answer.Done.INSTANCE);

  private final TestNetwork network = new TestNetwork();
  private final FakeReplicas replicas = new FakeReplicas();
  private final Timer timer = new Timer();
  private final Readiness readiness = new Readiness();
  private final ClockCheck clocks =
      new ClockCheck(TestNetwork.CLOCK, () -> 0, readiness, Metrics.none());
  private final PrometheusMetrics metrics = new PrometheusMetrics(Ticker.system());
  private final CoordinatorService service = serviceOf(replicas);

  private CoordinatorService serviceOf(FakeReplicas asked) {
    return new CoordinatorService(
        network::view,
        TestNetwork.access(),
        new QuotaGate(Ticker.system()),
        asked,
        new NearestReads(asked, Ticker.system(), metrics),
        (_, _) -> {},
        timer,
        TestNetwork.CLOCK,
        clocks,
        Ticker.system(),
        metrics);
  }

  @AfterEach
  void close() {
    timer.close();
  }

  private static RecordedCall calling(StorageRequest request) {
    return RecordedCall.of(TestNetwork.CLIENT, request, TestNetwork.soon());
  }

  private RecordedCall serve(StorageRequest request) {
    RecordedCall call = calling(request);
    service.serve(call);
    return call;
  }

  private StorageResponse ask(Operation operation) {
    return serve(StorageRequest.ofClient(operation)).response();
  }

  private Refusal refusalOf(Operation operation) {
    return assertInstanceOf(StorageResponse.Refused.class, ask(operation)).refusal();
  }

  @Test
  void whatWasSetIsFound() {
    assertEquals(DONE, ask(SET));

    assertEquals(
        StorageResponse.of(
            new Answer.Found(Optional.of(new LiveRecord(VALUE, IN_AN_HOUR, VERSION)))),
        ask(GET));
  }

  @Test
  void aRepairThatFailsIsCountedAndAClientsWriteIsNot() {
    replicas.failWrites(0);
    assertEquals(DONE, ask(SET));

    assertInstanceOf(StorageResponse.Succeeded.class, ask(GET));

    assertTrue(
        metrics.text().contains("wcn_replication_coordinator_read_repair_errors 1\n"),
        metrics::text);
  }

  @Test
  void twoUnreachableReplicasDoNotBlockAnything() {
    replicas.cutOff(1);
    replicas.cutOff(3);

    assertEquals(DONE, ask(SET));
    assertInstanceOf(StorageResponse.Succeeded.class, ask(GET));
  }

  @Test
  void withoutAMajorityTheNetworkIsRefusedAtOnce() {
    replicas.cutOff(1);
    replicas.cutOff(2);
    replicas.cutOff(3);

    assertTrue(refusalOf(SET).isNetwork());
    assertTrue(refusalOf(GET).isNetwork());
  }

  @Test
  void replicasAreAskedWithTheKeyspaceVersionOfTheViewWhateverTheClientSays() {
    StorageRequest request = new StorageRequest(SET, OptionalLong.of(77), Optional.empty());

    serve(request);

    assertEquals(5, replicas.asked().size());
    replicas.asked().forEach(asked -> assertEquals(OptionalLong.of(0), asked.keyspaceVersion()));
  }

  @Test
  void whatAClientWritesBehindItsRequestMeansNothing() {
    StorageRequest request =
        new StorageRequest(
            GET,
            OptionalLong.empty(),
            Optional.of(
                new RequestTrailer.Read(RequestTrailer.Detail.FULL, 0, RequestTrailer.Scope.ALL)));

    StorageResponse.Succeeded answer =
        assertInstanceOf(StorageResponse.Succeeded.class, serve(request).response());

    assertEquals(Optional.empty(), answer.metadata());
  }

  @Test
  void aNamespaceThatTheClientMayNotUseIsUnauthorized() {
    Namespace other = new Namespace(NAMESPACE.operator(), 1);

    assertEquals(
        Refusal.unauthorized(), refusalOf(new Operation.Get(new RecordKey.Single(other, KEY))));
    assertEquals(List.of(), replicas.asked());
  }

  @Test
  void aWriteOutsideTheLimitsIsRefused() {
    Operation forEver =
        new Operation.Set(
            new RecordKey.Single(NAMESPACE, KEY), VALUE, new Expiration(-1L), VERSION);

    assertTrue(refusalOf(forEver).isInvalid());
    assertEquals(List.of(), replicas.asked());
  }

  @Test
  void aRequestThatCannotBeReadIsAFault() {
    RecordedCall call =
        new RecordedCall(TestNetwork.CLIENT, StorageMethod.GET, Bytes.empty(), TestNetwork.soon());

    assertThrows(MalformedMessageException.class, () -> service.serve(call));
  }

  @Test
  void aRequestThatNobodyWaitsForIsDropped() {
    RecordedCall call =
        RecordedCall.of(
            TestNetwork.CLIENT,
            StorageRequest.ofClient(GET),
            Deadline.after(Ticker.system(), Duration.ofSeconds(-1)));

    service.serve(call);

    assertFalse(call.outcome().isAnswered());
    assertEquals(List.of(), replicas.asked());
  }

  @Test
  void theAnswerComesWithTheMajorityAndOnlyOnce() {
    replicas.silence(1);
    replicas.silence(2);
    replicas.silence(3);
    RecordedCall call = serve(StorageRequest.ofClient(SET));
    assertFalse(call.outcome().hasEnded());

    replicas.unanswered().getFirst().answered(StorageCodec.encodeResponse(DONE));
    assertEquals(DONE, call.response());

    replicas.unanswered().get(1).answered(StorageCodec.encodeResponse(DONE));
    replicas.unanswered().get(2).answered(StorageCodec.encodeResponse(DONE));
    assertEquals(1, call.outcome().times());
  }

  @Test
  void anAnswerThatCannotBeReadIsNoConfirmation() {
    replicas.cutOff(1);
    replicas.cutOff(2);
    replicas.silence(3);
    RecordedCall call = serve(StorageRequest.ofClient(SET));
    assertFalse(call.outcome().hasEnded());

    replicas.unanswered().getFirst().answered(Bytes.empty());

    assertInstanceOf(StorageResponse.Refused.class, call.response());
  }

  @Tag("read-repair")
  @Test
  void aLaggingReplicaIsRepairedByOneOfSixteenReads() {
    replicas.cutOff(4);
    ask(SET);
    FakeReplicas healed = new FakeReplicas();
    CoordinatorService reading = serviceOf(healed);
    for (int slot = 0; slot < 4; slot++) {
      healed
          .store(slot)
          .apply(
              List.of(
                  new network.wcn.port.storage.Merge(
                      SET.recordKey(), SET.incoming().orElseThrow())));
    }

    for (int i = 0; i < 16; i++) {
      reading.serve(calling(StorageRequest.ofClient(GET)));
    }

    assertEquals(SET.incoming(), healed.store(4).read(SET.recordKey()));
  }

  @Test
  void aReplicaThatRefusesReadsIsNotTakenForAFastOne() {
    replicas.refill(1);
    assertAsksMostlyOthers();
  }

  @Test
  void aReplicaWhoseDatabaseIsAwayIsNotTakenForAFastOne() {
    replicas.fail(1);
    assertAsksMostlyOthers();
  }

  private void assertAsksMostlyOthers() {
    for (int i = 0; i < 160; i++) {
      ask(GET);
    }
    // A read asks three replicas, and the other two if one refuses or all is slow, or on purpose.
    assertTrue(replicas.asked().size() < 160 * 3.5, "asked " + replicas.asked().size());
  }

  @Test
  void aNodeWhoseClockIsWrongSendsClientsToOthers() {
    clocks.onTime(
        network.view(),
        network.view().operator(1).orElseThrow().id(),
        (TestNetwork.NOW_SECONDS + 150) * 1_000,
        Duration.ZERO);
    clocks.onTime(
        network.view(),
        network.view().operator(2).orElseThrow().id(),
        (TestNetwork.NOW_SECONDS + 150) * 1_000,
        Duration.ZERO);

    Refusal refusal = refusalOf(SET);

    assertTrue(readiness.reasons().contains(Unready.CLOCK_WRONG));
    assertTrue(refusal.isNetwork(), refusal::toString);
  }

  @Test
  void onlyClientsMayConnect() {
    InetAddress anywhere = InetAddress.getLoopbackAddress();

    assertInstanceOf(Admission.Accepted.class, service.admit(TestNetwork.CLIENT, anywhere));
    assertEquals(new Admission.Rejected(1), service.admit(TestNetwork.peer(0, 0), anywhere));
  }
}
