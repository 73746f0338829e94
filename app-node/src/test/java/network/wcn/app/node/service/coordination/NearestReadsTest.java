package network.wcn.app.node.service.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.node.service.FakeReplicas;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.node.service.Timer;
import network.wcn.app.node.service.usage.QuotaGate;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.repair.CaughtUpLease;
import network.wcn.domain.repair.Moment;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.port.storage.Merge;
import network.wcn.port.time.Ticker;
import network.wcn.tck.rpc.RecordedCall;
import network.wcn.wire.storage.ClientRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * This node's replica, in slot 0, has missed a write: a read that finds the record has asked a
 * majority.
 */
class NearestReadsTest {
  private static final RecordKey KEY =
      new RecordKey.Single(TestNetwork.NAMESPACE, Bytes.utf8("key"));
  private static final Operation GET = new Operation.Get(KEY);
  private static final Moment START = new Moment(0, TestNetwork.CLOCK.unixSeconds());

  private final TestNetwork network = new TestNetwork();
  private final FakeReplicas replicas = new FakeReplicas();
  private final Timer timer = new Timer();
  private final AtomicLong nanos = new AtomicLong();
  private final PrometheusMetrics metrics = new PrometheusMetrics(Ticker.system());
  private final NearestReads nearest = new NearestReads(replicas, nanos::get, metrics);
  private final CoordinatorService service =
      new CoordinatorService(
          network::view,
          TestNetwork.access(),
          new QuotaGate(Ticker.system()),
          replicas,
          nearest,
          (_, _) -> {},
          timer,
          TestNetwork.CLOCK,
          TestNetwork.CLOCKS,
          Ticker.system(),
          metrics);

  @BeforeEach
  void missAWrite() {
    StoredRecord value =
        StoredRecord.value(Bytes.utf8("value"), TestNetwork.IN_AN_HOUR, TestNetwork.VERSION);
    IntStream.range(1, 5)
        .forEach(slot -> replicas.store(slot).apply(List.of(new Merge(KEY, value))));
    nearest.setLease(Optional.of(new CaughtUpLease(0, false, ShardSet.EMPTY, START)));
  }

  @AfterEach
  void close() {
    timer.close();
  }

  private RecordedCall read(Operation read) {
    RecordedCall call =
        RecordedCall.of(TestNetwork.CLIENT, StorageRequest.ofClient(read), TestNetwork.soon());
    service.serve(call, new ClientRequest(read, true), network.view());
    return call;
  }

  private boolean findsRecord() {
    Answer answer =
        assertInstanceOf(StorageResponse.Succeeded.class, read(GET).response()).answer();
    return ((Answer.Found) answer).record().isPresent();
  }

  @Tag("nearest-reads")
  @Test
  void aReplicaThatHasCaughtUpAnswersAlone() {
    assertFalse(findsRecord());
    assertEquals(1, replicas.asked().size());
    assertTrue(metrics.text().contains("wcn_node_nearest_reads{route=\"local\"} 1\n"));
  }

  @Test
  void aReplicaAloneAnswersAScanForMoreFieldsThanTheReferenceAllows() {
    Operation scan =
        new Operation.HScan(
            new MapKey(KEY.namespace(), KEY.key()),
            PageLimits.MAX_ENTRIES_OF_REFERENCE + 1,
            Optional.empty());

    assertInstanceOf(StorageResponse.Succeeded.class, read(scan).response());
    assertEquals(1, replicas.asked().size());
  }

  @Test
  void aRecordThatIsReadOftenGetsRepaired() {
    IntStream.range(0, 16).forEach(_ -> assertFalse(findsRecord()));
    assertTrue(findsRecord());
  }

  @Tag("nearest-reads")
  @Test
  void aReplicaThatIsCatchingUpDoesNotAnswerAlone() {
    nearest.setLease(Optional.empty());
    assertTrue(findsRecord());
  }

  @Test
  void onlyTheShardsWithMissedWritesNeedAMajority() {
    ShardSet ofKey = ShardSet.ALL.filter(ShardId.of(KEY.key())::equals);
    nearest.setLease(Optional.of(new CaughtUpLease(0, false, ShardSet.ALL.without(ofKey), START)));
    assertFalse(findsRecord());

    nearest.setLease(Optional.of(new CaughtUpLease(0, false, ofKey, START)));
    assertTrue(findsRecord());
  }

  @Test
  void aMachineThatWasSuspendedDoesNotRelyOnItsLease() {
    Moment beforeSuspension = new Moment(0, START.unixSeconds() - 6);
    nearest.setLease(Optional.of(new CaughtUpLease(0, false, ShardSet.EMPTY, beforeSuspension)));

    assertTrue(findsRecord());
  }

  @Test
  void aLeaseEndsAfterFiveSeconds() {
    nanos.set(Duration.ofSeconds(5).toNanos());
    assertTrue(findsRecord());
  }

  @Test
  void aLeaseOfAnotherKeyspaceDoesNotCount() {
    nearest.setLease(Optional.of(new CaughtUpLease(1, false, ShardSet.EMPTY, START)));
    assertTrue(findsRecord());
  }

  @Test
  void aMajorityAnswersIfTheReplicaRefuses() {
    replicas.refill(0);
    assertTrue(findsRecord());
  }

  @Test
  void anIsolatedNodeFailsInsteadOfServingOldData() {
    List.of(1, 2, 3).forEach(replicas::cutOff);
    assertInstanceOf(StorageResponse.Refused.class, read(GET).response());
  }
}
