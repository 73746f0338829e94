package network.wcn.app.node.service.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.base.metrics.PrometheusText;
import network.wcn.app.node.service.Timer;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.overload.AdmissionQueue;
import network.wcn.domain.overload.OperationCost;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.tck.rpc.RecordedCall;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks what happens to clients' calls while a coordinator has no room for them. */
class AdmissionControlTest {
  private static final PeerId CLIENT = SecretKey.random().peerId();
  private static final StorageResponse COUNT = StorageResponse.of(new Answer.Cardinality(7));

  private final AtomicLong nanos = new AtomicLong();
  private final Ticker ticker = nanos::get;
  private final Timer timer = new Timer();
  private final PrometheusMetrics metrics = new PrometheusMetrics(ticker);
  private final AdmissionControl admission =
      new AdmissionControl(OperationCost.COSTLY, timer, ticker, metrics);
  private final Queue<Consumer<StorageResponse>> running = new ConcurrentLinkedQueue<>();

  @AfterEach
  void closeTimer() {
    timer.close();
  }

  private final List<Boolean> haveWaited = new CopyOnWriteArrayList<>();

  private RecordedCall submit(Duration timeout, Consumer<Consumer<StorageResponse>> work) {
    RecordedCall call =
        new RecordedCall(
            CLIENT, StorageMethod.HCARD, Bytes.empty(), Deadline.after(ticker, timeout));
    admission.submit(
        call,
        (client, hasWaited) -> {
          haveWaited.add(hasWaited);
          work.accept(client);
        });
    return call;
  }

  private RecordedCall submit(Consumer<Consumer<StorageResponse>> work) {
    return submit(Duration.ofSeconds(10), work);
  }

  private double metric(String name) {
    return new PrometheusText(metrics.text()).values(name, "cost", "costly").sum();
  }

  private void useAllRoom() {
    while (running.size() < metric("wcn_node_admission_limit")) {
      submit(running::add);
    }
  }

  @Test
  void aCallThatHasWaitedASecondInAnOverloadedNetworkIsRefusedAndCounted() {
    while (metric("wcn_node_admission_limit") > 16) {
      useAllRoom();
      nanos.addAndGet(Duration.ofSeconds(3).toNanos());
      while (!running.isEmpty()) {
        running.remove().accept(COUNT);
      }
    }
    useAllRoom();
    List<RecordedCall> waiting = Stream.generate(() -> submit(running::add)).limit(100).toList();
    assertFalse(waiting.getFirst().outcome().hasEnded());

    nanos.addAndGet(AdmissionQueue.MAX_WAIT_NANOS);

    assertEquals(StorageResponse.of(AdmissionQueue.OVERLOADED), waiting.getFirst().response());
    assertTrue(metric("wcn_node_overload_refusals") > 0);
  }

  @Test
  void anOperationLearnsWhetherItHadToWait() {
    useAllRoom();
    assertFalse(haveWaited.contains(true));
    submit(running::add);

    running.remove().accept(COUNT);

    assertTrue(haveWaited.getLast());
  }

  @Test
  void aCallWhoseClientHasGivenUpIsNeverStarted() {
    timer.close();
    useAllRoom();
    RecordedCall late = submit(Duration.ofMillis(10), client -> client.accept(COUNT));
    RecordedCall next = submit(client -> client.accept(COUNT));
    nanos.addAndGet(Duration.ofMillis(20).toNanos());

    running.remove().accept(COUNT);

    assertTrue(late.outcome().hasEnded());
    assertFalse(late.outcome().isAnswered());
    assertEquals(COUNT, next.response());
    assertEquals(1, metric("wcn_node_abandoned_operations"));
  }

  @Test
  void thousandsOfWaitingCallsThatEndAtOnceDoNotOverflowTheStack() {
    useAllRoom();
    List<RecordedCall> waiting =
        Stream.generate(() -> submit(client -> client.accept(COUNT))).limit(10_000).toList();

    running.remove().accept(COUNT);

    waiting.forEach(call -> assertEquals(COUNT, call.response()));
  }

  @Test
  void anOperationThatFailsToStartGivesItsPlaceBack() {
    useAllRoom();
    running.remove().accept(COUNT);

    RecordedCall broken =
        submit(_ -> {
          throw new IllegalStateException("expected by the test");
        });

    assertTrue(broken.outcome().hasEnded());
    assertEquals(COUNT, submit(client -> client.accept(COUNT)).response());
  }
}
