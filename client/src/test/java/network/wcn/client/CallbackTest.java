package network.wcn.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import network.wcn.client.OperationException.Kind;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.Namespace;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks over real QUIC that whatever a program does in a callback harms nothing else. */
@Timeout(120)
class CallbackTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Namespace NAMESPACE =
      Namespace.parse("0x00000000000000000000000000000000000000a1/0");

  private final TestNode node = new TestNode(Api.COORDINATOR);
  private final CompletableFuture<Boolean> testOver = new CompletableFuture<>();
  private final CompletableFuture<WcnClient> client = new CompletableFuture<>();

  private Records connect(AttemptObserver observer) {
    client.complete(node.builder().bootstrap(node.address()).observer(observer).connect());
    return client.join().namespace(NAMESPACE);
  }

  private Records connect() {
    return connect((_, _, _, _) -> {});
  }

  @AfterEach
  void close() {
    testOver.complete(true);
    client.join().close();
    node.close();
  }

  @Test
  void callbacksThatBlockDelayNoOtherOperation() throws InterruptedException {
    Records records = connect();
    CountDownLatch blocked = new CountDownLatch(50);
    for (int i = 0; i < 50; i++) {
      var _ =
          node.holdingAnswers(() ->
              records
                  .async()
                  .get("key")
                  .thenRun(() -> {
                    blocked.countDown();
                    testOver.join();
                  }));
    }
    blocked.await();

    records.set("key", "value", HOUR);

    assertEquals(Optional.of("value"), records.async().getString("key").join());
  }

  @Test
  void anObserverGetsTheAddressOfABootstrapNodesName() {
    CompletableFuture<ClientNode> seen = new CompletableFuture<>();
    String named = node.address().toString().replace("127.0.0.1", "localhost");
    client.complete(
        node.builder()
            .bootstrap(named)
            .observer((called, _, _, _) -> seen.complete(called))
            .connect());

    client.join().namespace(NAMESPACE).set("key", "value", HOUR);

    assertEquals("localhost", seen.join().address().getHostString());
    assertFalse(seen.join().address().isUnresolved());
  }

  @Test
  void aCallbackMayWaitForTheClient() {
    Records records = connect();
    var read =
        node.holdingAnswers(() ->
            records.async().set("key", "value", HOUR).thenApply(_ -> records.getString("key")));
    assertEquals(Optional.of("value"), read.join());
  }

  @Test
  void aCallbackThatThrowsFailsOnlyItsOwnFuture() {
    Records records = connect();
    var failing =
        node.holdingAnswers(() ->
            records
                .async()
                .set("key", "value", HOUR)
                .thenRun(() -> {
                  throw new OutOfMemoryError("of the program");
                }));

    assertThrows(CompletionException.class, failing::join);
    assertEquals(Optional.of("value"), records.getString("key"));
  }

  /** On the transport's thread, closing would wait for that same thread to end. */
  @Test
  void aCallbackClosesTheClientFromAThreadOfItsOwn() throws InterruptedException {
    Records records = connect();
    BlockingQueue<String> closedOn = new LinkedBlockingQueue<>();
    var _ =
        node.holdingAnswers(() ->
            records
                .async()
                .set("key", "value", HOUR)
                .thenRun(() -> {
                  client.join().close();
                  closedOn.add(Thread.currentThread().getName());
                }));

    assertEquals("wcn-client-callback", closedOn.take());
    assertEquals(
        Kind.CLOSED, assertThrows(OperationException.class, () -> records.get("key")).kind());
  }

  @Test
  void anObserverThatBlocksDelaysNoOperation() {
    Records records = connect((_, _, _, _) -> testOver.join());
    records.set("key", "value", HOUR);
    assertEquals(Optional.of("value"), records.getString("key"));
  }

  @Test
  void anObserverThatThrowsIsCalledAgain() throws InterruptedException {
    CountDownLatch calls = new CountDownLatch(2);
    Records records =
        connect((_, _, _, _) -> {
          calls.countDown();
          throw new IllegalStateException("of the program");
        });

    records.set("key", "value", HOUR);

    assertEquals(Optional.of("value"), records.getString("key"));
    calls.await();
  }

  @Test
  void anObserverMayCloseTheClient() throws InterruptedException {
    CountDownLatch closed = new CountDownLatch(1);
    Records records =
        connect((_, _, _, _) -> {
          client.join().close();
          closed.countDown();
        });

    var _ = records.async().get("key");

    closed.await();
    assertEquals(0, client.join().openLinkCount());
  }

  @Test
  void aScanEndsWhenItsConsumerThrows() {
    Records records = connect();
    records.hmset("map", Map.of("a", "1", "b", "2"), HOUR);
    RuntimeException thrown = new IllegalStateException("of the program");

    var scan =
        records
            .async()
            .scan(
                "map",
                _ -> {
                  throw thrown;
                });

    assertSame(thrown, assertThrows(CompletionException.class, scan::join).getCause());
    assertEquals(2, records.hcard("map"));
  }

  @Test
  void aCancelledScanGivesNoFurtherField() throws InterruptedException {
    Records records = connect();
    records.hmset("map", Map.of("a", "1", "b", "2"), HOUR);
    CompletableFuture<CompletableFuture<Long>> scan = new CompletableFuture<>();
    BlockingQueue<Thread> consumers = new LinkedBlockingQueue<>();

    scan.complete(
        records
            .async()
            .scan(
                "map",
                _ -> {
                  scan.join().cancel(false);
                  consumers.add(Thread.currentThread());
                }));

    consumers.take().join();
    assertTrue(consumers.isEmpty());
  }
}
