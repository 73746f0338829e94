package network.wcn.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class RecordsBatchTest {
  private static final Duration TTL = Duration.ofMinutes(1);

  private final InMemoryNetwork network = new InMemoryNetwork();
  private final WcnClient client = network.connect();
  private final Records records = client.privateNamespace(SecretKey.random());

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void readsAndWritesOfRecordsAndFieldsEachHaveTheirResult() {
    records.set("old", "value", TTL);

    List<CompletableFuture<?>> results =
        records.batch(each ->
            List.of(
                each.getString("old"),
                each.getString("none"),
                each.hset("map", "field", "new", TTL)));

    assertEquals(Optional.of("value"), results.get(0).join());
    assertEquals(Optional.empty(), results.get(1).join());
    assertEquals(Optional.of("new"), records.hgetString("map", "field"));
  }

  @Test
  void aFailureStopsNoOtherOperation() {
    records.del("opens the namespace");
    network.failNext(OperationException.Kind.NETWORK);

    List<CompletableFuture<Void>> results =
        records.batch(each ->
            IntStream.range(0, 200)
                .mapToObj(i -> each.set("key " + i, "value", i == 1 ? Duration.ZERO : TTL))
                .toList());

    assertEquals(198, records.keys("key").count());
    assertEquals(OperationException.Kind.NETWORK, kindOf(results.get(0)));
    assertEquals(OperationException.Kind.INVALID, kindOf(results.get(1)));
    results.subList(2, 200).forEach(CompletableFuture::join);
  }

  private static OperationException.Kind kindOf(CompletableFuture<?> failed) {
    return assertInstanceOf(
            OperationException.class,
            assertThrows(CompletionException.class, failed::join).getCause())
        .kind();
  }

  @Test
  void nothingIsSentIfTheProgramThrows() {
    List<CompletableFuture<Void>> results = new ArrayList<>();

    assertThrows(
        IllegalStateException.class,
        () ->
            records.batch(each -> {
              results.add(each.set("key", "value", TTL));
              throw new IllegalStateException("changed its mind");
            }));

    assertThrows(CompletionException.class, results.getFirst()::join);
    assertEquals(Optional.empty(), records.getString("key"));
  }

  @Test
  void whatACallbackAsksForLaterIsSentToo() {
    CompletableFuture<Optional<String>> read =
        records.batch(
            each -> each.set("key", "value", TTL).thenCompose(_ -> each.getString("key")));

    assertEquals(Optional.of("value"), read.join());
  }

  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void waitingInsideTheFunctionIsRefusedAndNothingIsSent() {
    assertThrows(
        IllegalStateException.class,
        () -> records.batch(each -> each.set("k", "v", TTL).thenApply(_ -> true).join()));
    assertEquals(Optional.empty(), records.batch(_ -> records.async().get("k").join()));
  }
}
