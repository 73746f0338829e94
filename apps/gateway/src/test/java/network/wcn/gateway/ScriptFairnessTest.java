package network.wcn.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * The time limit here is ten minutes, so a command that waited for an endless script would never
 * get its reply.
 */
class ScriptFairnessTest {
  private static final String ENDLESS = "EVAL " + RespClient.word("while true do end") + " 1 ";
  private static final String COUNT_ITEMS =
      "EVAL " + RespClient.word("return #cjson.decode(ARGV[1])") + " 0 ";
  private static final String SLOW = "for i = 1, 2e5 do end ";

  @AutoClose
  private final TestGateway gateway =
      new TestGateway(
          Map.of(
              "GATEWAY_SCRIPT_TIMEOUT_MS", "600000",
              "GATEWAY_MAX_BUFFER_BYTES", String.valueOf(64 << 20),
              "GATEWAY_ALLOW_NON_ATOMIC", "true"));

  @AutoClose private final RespClient client = gateway.connect();

  ScriptFairnessTest() throws IOException {}

  private void killUntil(CompletableFuture<?> done) {
    await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> !client.call("SCRIPT KILL").isEmpty() && done.isDone());
  }

  private CompletableFuture<List<String>> inBackground(List<String> requests) {
    return CompletableFuture.supplyAsync(
        () -> {
          try (RespClient other = gateway.connect()) {
            return other.pipeline(requests);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        },
        Thread::startVirtualThread);
  }

  private void awaitWaiting(String lane, int count) {
    String line = "wcn_gateway_waiting_scripts{lane=\"%s\"} %d".formatted(lane, count);
    await().until(() -> gateway.app.metrics().text().contains(line));
  }

  @Test
  void aBurstOfScriptsThatEachTakeMillisecondsIsAnswered() {
    String request =
        COUNT_ITEMS + RespClient.word("[" + "{\"id\":1,\"name\":\"item\"},".repeat(400) + "0]");

    var bursts = Stream.generate(() -> inBackground(List.of(request, request))).limit(100).toList();

    assertThat(bursts)
        .allSatisfy(replies -> assertThat(replies.join()).containsExactly(":401", ":401"));
  }

  @Test
  void aWaitingScriptDoesNotHoldItsKey() {
    String readThenLoop =
        "EVAL " + RespClient.word("redis.call('get', KEYS[1]) while true do end") + " 1 ";
    var running =
        CompletableFuture.allOf(
            inBackground(List.of(ENDLESS + "a")), inBackground(List.of(ENDLESS + "b")));
    awaitWaiting("long", 1);
    var waiting = inBackground(List.of(readThenLoop + "lock"));
    awaitWaiting("long", 2);

    assertThat(client.pipeline(List.of("SET lock mine NX", "GETDEL lock")))
        .containsExactly("+OK", "$mine");

    killUntil(CompletableFuture.allOf(running, waiting));
    assertThat(waiting.join().getFirst()).contains("SCRIPT KILL");
  }

  @Test
  void oneKillEndsAScriptThatRunsOnAGuessOfItsKey() {
    String script = RespClient.word("redis.call('set', KEYS[1], 1) while true do end");
    var scripts =
        Stream.of("a", "b")
            .map(key -> inBackground(List.of("EVAL " + script + " 1 " + key)))
            .toList();
    awaitWaiting("long", 1);

    await().until(() -> client.call("SCRIPT KILL").equals("+OK"));

    Object first = CompletableFuture.anyOf(scripts.toArray(CompletableFuture[]::new)).join();
    assertThat(first.toString()).contains("SCRIPT KILL");
    killUntil(CompletableFuture.allOf(scripts.toArray(CompletableFuture[]::new)));
  }

  @Test
  void aScriptThatWouldWaitWithTooMuchMemoryIsToldToRetry() {
    String large = "EVAL " + RespClient.word("local s = ARGV[1] while true do end") + " 1 ";
    var scripts =
        IntStream.range(0, 8)
            .mapToObj(i -> inBackground(List.of(large + i + " " + "x".repeat(6 << 20))))
            .toList();

    Object first = CompletableFuture.anyOf(scripts.toArray(CompletableFuture[]::new)).join();

    assertThat(first.toString())
        .contains("-TRYAGAIN too many long scripts are waiting", "again later");
    assertEquals("+OK", client.call("SET k " + "x".repeat(1 << 20)));
    killUntil(CompletableFuture.allOf(scripts.toArray(CompletableFuture[]::new)));
  }

  @Test
  void aBacklogOfEndlessScriptsIsToldToRetry() throws IOException {
    try (TestGateway strict =
            new TestGateway(
                Map.of(
                    "GATEWAY_SCRIPT_TIMEOUT_MS", "100", "GATEWAY_MAX_PARALLEL_COMMANDS", "128"));
        RespClient careless = strict.connect()) {
      List<String> replies =
          careless.pipeline(IntStream.range(0, 60).mapToObj(i -> ENDLESS + i).toList());

      assertThat(replies)
          .anyMatch(reply -> reply.startsWith("-NOPERM the script ran for more than 100 ms"))
          .anyMatch(reply -> reply.startsWith("-TRYAGAIN too many long scripts are waiting"));
    }
  }

  @Test
  void aScriptThatStartsOverAppliesItsTransactionOnce() {
    String script =
        "EVAL " + RespClient.word("redis.call('incr', KEYS[1]) " + SLOW + "return 0") + " 1 k";

    assertThat(client.pipeline(List.of("MULTI", "INCR k", script, "INCR k", "EXEC")))
        .endsWith("*[:1 :0 :3]");
    assertThat(client.pipeline(List.of("MULTI", "INCR other", script, "INCR k", "EXEC")))
        .endsWith("*[:1 :0 :5]");
    assertEquals("$1", client.call("GET other"));
  }

  @Test
  void aScriptThatStartsOverWritesOnceInANetworkWithoutAtomicKeys() throws IOException {
    try (TestGateway perRecord = TestGateway.withoutAtomicKeys(Map.of());
        RespClient user = perRecord.connect()) {
      for (String call : List.of("'incr', KEYS[1]", "'hincrby', KEYS[1], 'f', 1")) {
        String script = RespClient.word("local n = redis.call(" + call + ") " + SLOW + "return n");

        assertThat(user.pipeline(List.of("EVAL " + script + " 1 k", "DEL k")))
            .containsExactly(":1", ":1");
      }
    }
  }
}
