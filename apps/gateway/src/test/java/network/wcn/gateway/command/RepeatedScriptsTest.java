package network.wcn.gateway.command;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.client.InMemoryNetwork;
import network.wcn.client.Records;
import network.wcn.client.SkewedClients;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.gateway.lua.Meter;
import network.wcn.gateway.lua.Script;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.scheduler.ScriptScheduler;
import network.wcn.gateway.store.Store;
import network.wcn.harness.Seeds;
import network.wcn.port.metrics.Metrics;
import network.wcn.tck.process.TestTier;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Forces scripts to be repeated and combined, and checks that no reply shows it. */
class RepeatedScriptsTest {
  private static final String NOW =
      "local function now() local t = redis.call('time') return t[1] * 1e6 + t[2] end ";
  private static final String NEEDS_NEXT_LANE = "local s = ('x'):rep(6e5) ";
  private static final List<String> STATEMENTS =
      List.of(
          "add(math.random(1e6))",
          "add(now())",
          "add(redis.call('hincrby', 'k', 'f' .. math.random(2000), 1))",
          "add(redis.call('hincrby', 'k', now(), 1))",
          "add(redis.call('hget', 'k', 'f' .. now() % 2000))",
          "add(redis.call('hdel', 'k', 'f' .. math.random(4)))",
          "add(redis.call('hincrby', 'k', 'f' .. math.random(4), math.random(9)))",
          "math.randomseed(now() % 1e6)",
          "if math.random() < 0.3 then " + NEEDS_NEXT_LANE + "end");

  private final InMemoryNetwork network = new InMemoryNetwork(Records.UNLIMITED);
  private final SecretKey namespace = SecretKey.random();

  /** Each of these runs before one of the first gateway's writes. */
  private final Queue<Runnable> rivals = new ConcurrentLinkedQueue<>();

  private final AtomicInteger callCount = new AtomicInteger();

  @AutoClose
  private final WcnClient client =
      SkewedClients.intercepted(
          network,
          operation -> {
            callCount.incrementAndGet();
            if (operation.isConditional()) {
              Optional.ofNullable(rivals.poll()).ifPresent(Runnable::run);
            }
          });

  @AutoClose private final WcnClient otherClient = network.connect();
  private final Gateway one = new Gateway(client);
  private final Gateway other = new Gateway(otherClient);

  private final class Gateway {
    final Store store;
    final Scripts scripts =
        new Scripts(
            /* isEnabled= */ true,
            new ScriptScheduler(
                () -> 0, () -> 0, Duration.ofMinutes(1), 256 << 20, 2, Metrics.none()),
            1 << 20);

    Gateway(WcnClient own) {
      Script.loadInterpreter();
      InstantSource clock =
          () -> {
            network.advance(Duration.ofNanos(1_000));
            return network.now();
          };
      store =
          new Store(
              own.namespace(namespace),
              clock,
              new Store.Options(Records.UNLIMITED, false, false, false));
    }

    Reply eval(long seed, String source) {
      Session session =
          new Session(1, new Accounts.Open(store), scripts, new Statistics(), () -> seed);
      Action.Work work =
          (Action.Work)
              session.accept(Stream.of("eval", NOW + source, "1", "k").map(Bytes::utf8).toList());
      CompletableFuture<Reply> reply = new CompletableFuture<>();
      work.scripts().orElseThrow().execute(() -> true, () -> reply.complete(work.run(_ -> {})));
      return reply.join();
    }
  }

  /** A script whose reply begins with its position among the key's updates, or 0, and its time. */
  private record Call(long seed, String source, CompletableFuture<Reply> reply) {
    static Call draw(SplittableRandom random) {
      String statements =
          random
              .ints(4, 0, STATEMENTS.size())
              .mapToObj(STATEMENTS::get)
              .collect(Collectors.joining(" "));
      return new Call(
          random.nextLong(),
          """
          local seen = {}
          local function add(value) seen[#seen + 1] = value end
          if math.random() < 0.2 then return {0, now()} end
          %s
          return {redis.call('hincrby', 'k', 'position', 1), now(), seen}
          """
              .formatted(statements),
          new CompletableFuture<>());
    }

    Runnable on(Gateway gateway) {
      return () -> {
        var _ = reply.completeAsync(() -> gateway.eval(seed, source), Runnable::run);
      };
    }

    long number(int index) {
      assertThat(reply.join()).as(source).isInstanceOf(Reply.Array.class);
      return ((Reply.Int) ((Reply.Array) reply.join()).elements().get(index)).value();
    }
  }

  /** Answers a script's commands from a plain map. */
  private record Model(Map<String, Long> hash, long randomSeed, long unixMicros)
      implements Script.Host, Meter {
    @Override
    public Reply call(List<Bytes> request) {
      List<String> words = request.stream().map(Bytes::toUtf8).toList();
      return switch (words.getFirst()) {
        case "time" -> ServerCommands.time(unixMicros);
        case "hget" ->
            Reply.orNil(
                Optional.ofNullable(hash.get(words.get(2)))
                    .map(value -> Bytes.utf8(value.toString())));
        case "hdel" -> Reply.of(hash.remove(words.get(2)) != null);
        default -> Reply.of(hash.merge(words.get(2), Long.parseLong(words.get(3)), Long::sum));
      };
    }

    @Override
    public void checkTime() {}

    @Override
    public void checkMemory(long bytes) {}

    @Override
    public long elapsedNanos() {
      return 0;
    }
  }

  /** Holds the key until all commands wait for it, so that they are combined. */
  private void runTogether(List<Runnable> commands) {
    CompletableFuture<Boolean> isOpen = new CompletableFuture<>();
    CompletableFuture<Boolean> isHeld = new CompletableFuture<>();
    List<Thread> threads = new ArrayList<>();
    threads.add(
        Thread.startVirtualThread(() ->
            one.store
                .records()
                .key("k")
                .update(_ -> {
                  isHeld.complete(true);
                  return isOpen.join();
                })));
    isHeld.join();
    for (Runnable command : commands) {
      Thread thread = Thread.startVirtualThread(command);
      threads.add(thread);
      await()
          .pollInterval(Duration.ofMillis(1))
          .until(() -> thread.getState() != Thread.State.RUNNABLE);
    }
    isOpen.complete(true);
    await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> threads.stream().noneMatch(Thread::isAlive));
  }

  private Map<String, Long> fillHash(int size) {
    Map<String, Long> hash = new HashMap<>();
    StringBuilder request = new StringBuilder("HSET k");
    for (long i = 0; i < size; i++) {
      hash.put("f" + i, i);
      request.append(" f").append(i).append(' ').append(i);
    }
    assertEquals(Reply.of(size), Requests.run(other.store, request.toString()));
    return hash;
  }

  private void fillSet(int size) {
    var _ =
        Requests.run(
            other.store,
            IntStream.range(0, size)
                .mapToObj(i -> " m" + i)
                .collect(Collectors.joining("", "DEL k; SADD k", "")));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 200, 1_500})
  void randomScriptsGetTheResultsOfRunningEachOnce(int size) {
    SplittableRandom random = new SplittableRandom(Seeds.first(1) + size);
    Map<String, Long> expected = fillHash(size);
    List<Call> calls = new ArrayList<>();
    for (int round = 0; round < TestTier.size(8, 200); round++) {
      List<Call> own =
          Stream.generate(() -> Call.draw(random)).limit(1 + random.nextInt(5)).toList();
      List<Call> conflicting =
          Stream.generate(() -> Call.draw(random)).limit(random.nextInt(3)).toList();
      conflicting.forEach(call -> rivals.add(call.on(other)));
      runTogether(own.stream().map(call -> call.on(one)).toList());
      while (!rivals.isEmpty()) {
        rivals.remove().run();
      }
      calls.addAll(own);
      calls.addAll(conflicting);
    }

    calls.sort(Comparator.comparingLong(call -> call.number(0)));
    for (Call call : calls) {
      Model model = new Model(expected, call.seed, call.number(1));
      assertEquals(
          new Script(Bytes.utf8(NOW + call.source)).run(List.of(), List.of(), model, model),
          call.reply.join(),
          call.source);
    }
    assertThat(calls.stream().filter(call -> call.number(0) > 0).map(call -> call.number(1)))
        .isSorted()
        .doesNotHaveDuplicates();
    Map<String, Long> stored = new HashMap<>();
    other
        .store
        .storedHash(Bytes.utf8("k"))
        .forEach((name, value) -> stored.put(name.toUtf8(), Long.valueOf(value.toUtf8())));
    assertEquals(expected, stored);
  }

  @Test
  void combinedScriptsGetTheirOwnTimesAndShareTheReadsOfTheirFields() {
    var _ = fillHash(1_500);
    Runnable log =
        () -> {
          var _ = one.eval(0, "redis.call('hget', 'k', 'f1') redis.call('hset', 'k', now(), 1)");
        };

    runTogether(Collections.nCopies(30, log));

    assertEquals(Reply.of(1_530), Requests.run(other.store, "HLEN k"));
    assertThat(callCount).hasValueLessThan(20);
  }

  /** The bounds are six standard deviations from the mean. */
  @ParameterizedTest
  @ValueSource(ints = {1, 200})
  void aScriptThatDecidesByTheTimeCountsItsShare(int size) {
    var _ = fillHash(size);
    AtomicInteger counted = new AtomicInteger();
    for (int i = 0; i < 600; i++) {
      if (one.eval(
              0,
              "if redis.sha1hex(now() % 1e9) < '8' then return redis.call('hincrby', 'k', 'f0', 1) end")
          instanceof Reply.Int) {
        counted.incrementAndGet();
      }
    }

    assertThat(counted).hasValueBetween(226, 374);
  }

  @Test
  void aRepeatedScriptPopsTheSameMembers() {
    String pop = "return {redis.call('spop', 'k'), redis.call('spop', 'k', 3)}";
    fillSet(100);
    Reply once = other.eval(7, pop);
    fillSet(100);
    rivals.add(() -> assertEquals(Reply.of(1), Requests.run(other.store, "EXPIRE k 600")));

    assertEquals(once, one.eval(7, pop));
    assertThat(rivals).isEmpty();
  }

  @Test
  void aScriptIsNotTooLargeBecauseOfThoseBeforeIt() {
    fillSet(1_500);
    Runnable pop =
        () -> {
          var _ = one.eval(0, "redis.call('spop', 'k', 600)");
        };

    runTogether(List.of(pop, pop));

    assertEquals(Reply.of(300), Requests.run(other.store, "SCARD k"));
  }

  @Test
  void aSplitPopReturnsWhatItHasRemovedBeforeAnOutage() {
    fillSet(1_500);
    rivals.addAll(List.of(() -> {}, () -> network.setAvailable(false)));

    Reply.Members popped = (Reply.Members) Requests.run(one.store, "SPOP k 1400");

    network.setAvailable(true);
    assertThat(popped.elements()).hasSize(128);
    assertEquals(Reply.of(1_500 - 128), Requests.run(other.store, "SCARD k"));
  }
}
