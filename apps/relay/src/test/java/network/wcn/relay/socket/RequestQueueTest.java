package network.wcn.relay.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.IntNode;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import network.wcn.relay.delivery.Request;
import network.wcn.relay.protocol.Inbound;
import network.wcn.relay.protocol.Method;
import network.wcn.relay.rules.Topic;
import org.junit.jupiter.api.Test;

class RequestQueueTest {
  private final RequestQueue queue = new RequestQueue();

  private RequestQueue.Entry add(Function<List<Topic>, Request> kind, int... topics) {
    Request request =
        kind.apply(IntStream.of(topics).mapToObj(n -> new Topic("%064x".formatted(n))).toList());
    var entry =
        new RequestQueue.Entry(
            new Inbound.Call(IntNode.valueOf(1), Method.BATCH_SUBSCRIBE, request), 100, 0);
    queue.add(entry);
    return entry;
  }

  @Test
  void aRequestWaitsOnlyForEarlierOnesThatShareATopic() {
    var first = add(Request.Subscribe::new, 1);
    var batch = add(Request.Unsubscribe::new, 1, 2);
    var behindBatch = add(Request.Subscribe::new, 2);
    var unrelated = add(Request.Subscribe::new, 3);

    assertEquals(List.of(first, unrelated), queue.beginNext());
    queue.finish(first);
    assertEquals(List.of(batch), queue.beginNext());
    queue.finish(batch);
    assertEquals(List.of(behindBatch), queue.beginNext());
    assertEquals(200, queue.sizeBytes());
  }

  @Test
  void fetchesTakeTurns() {
    var first = add(Request.Fetch::new, 1);
    var second = add(Request.Fetch::new, 2);

    assertEquals(List.of(first), queue.beginNext());
    queue.finish(first);
    assertEquals(List.of(second), queue.beginNext());
  }

  @Test
  void aLimitedNumberRunAtOnce() {
    var all =
        IntStream.rangeClosed(0, RequestQueue.MAX_RUNNING)
            .mapToObj(n -> add(Request.Subscribe::new, n))
            .toList();

    assertEquals(all.subList(0, RequestQueue.MAX_RUNNING), queue.beginNext());
    queue.finish(all.get(5));
    assertEquals(List.of(all.getLast()), queue.beginNext());
  }
}
