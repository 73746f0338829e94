package network.wcn.app.network;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Redis clients that write strings, hashes and TTLs, and count under a lock. Commands go to the
 * gateways in turn, and are repeated until one acknowledges them. Each write is read back at once,
 * and again by {@link #verify}.
 */
final class UpgradeLoad implements AutoCloseable {
  private static final List<String> CLIENTS = List.of("a", "b");
  private static final int STEPS_PER_PHASE = 20;
  private static final int LARGE_HASH_FIELDS = 200;
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final String RELEASE_LOCK =
      "EVAL \"if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end\" 1 lock ";

  private final List<InlineRedis> gateways;
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(CLIENTS.size());
  private final long tomorrowSeconds = Instant.now().plus(Duration.ofDays(1)).getEpochSecond();

  /** The reply that each read must get from now on. */
  private final Map<String, String> expected = new ConcurrentHashMap<>();

  private final AtomicInteger calls = new AtomicInteger();
  private final AtomicInteger steps = new AtomicInteger();
  private final AtomicInteger increments = new AtomicInteger();
  private final AtomicBoolean isLockHeld = new AtomicBoolean();
  private final AtomicReference<Optional<Throwable>> failure =
      new AtomicReference<>(Optional.empty());

  UpgradeLoad(List<InlineRedis> gateways) {
    this.gateways = gateways;
  }

  void start() {
    write("SET counter 0", "GET counter", "0");
    write("SET held first NX EX 86400", "SET held second NX", InlineRedis.NIL);
    for (String client : CLIENTS) {
      fillLargeHash("large:" + client);
      var _ =
          threads.scheduleWithFixedDelay(() -> stepOrRecordFailure(client), 0, 1, TimeUnit.SECONDS);
    }
  }

  void fillLargeHash(String key) {
    List<String> fields = IntStream.range(0, LARGE_HASH_FIELDS).mapToObj(i -> "first" + i).toList();
    String names = String.join(" ", fields);
    write(
        "HSET "
            + key
            + fields.stream().map(field -> " " + field + " " + field).collect(Collectors.joining()),
        "HMGET " + key + " " + names,
        names);
  }

  private void stepOrRecordFailure(String client) {
    try {
      step(client, steps.incrementAndGet());
    } catch (RuntimeException | AssertionError e) {
      failure.compareAndSet(Optional.empty(), Optional.of(e));
    }
  }

  private void step(String client, int step) {
    String expiry = Long.toString(tomorrowSeconds + step);
    write("SET string:%d %1$d EXAT %s".formatted(step, expiry), "GET string:" + step, "" + step);
    expect("EXPIRETIME string:" + step, expiry);
    String hash = step % 5 == 0 ? "large:" + client : "small:" + client + step % 7;
    write(
        "HSET %s kept%d x gone%2$d x".formatted(hash, step), "HGET " + hash + " kept" + step, "x");
    write("HDEL " + hash + " gone" + step, "HEXISTS " + hash + " gone" + step, "0");
    write("EXPIREAT " + hash + " " + expiry, "EXPIRETIME " + hash, expiry);
    String brief = "brief:" + step;
    write("HSET " + brief + " a 1 b 2", "HLEN " + brief, "2");
    write(step % 2 == 0 ? "DEL " + brief : "EXPIREAT " + brief + " 1", "HLEN " + brief, "0");
    countUnderLock(client);
  }

  private void countUnderLock(String client) {
    // An attempt whose reply was lost may have taken the lock.
    if (call("SET lock " + client + " NX EX 86400").equals("OK")
        || call("GET lock").equals(client)) {
      assertThat(isLockHeld.getAndSet(true)).as("the lock has another holder").isFalse();
      expect("GET counter", increments.toString());
      write("SET counter " + increments.incrementAndGet(), "GET counter", increments.toString());
      isLockHeld.set(false);
      String _ = call(RELEASE_LOCK + client);
    }
  }

  void write(String command, String read, String reply) {
    String _ = call(command);
    expect(read, reply);
  }

  void expect(String read, String reply) {
    assertThat(call(read)).as(read).isEqualTo(reply);
    expected.put(read, reply);
  }

  private String call(String command) {
    return await(command)
        .atMost(PATIENCE)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(
            () -> gateways.get(calls.incrementAndGet() % gateways.size()).call(command),
            reply -> !InlineRedis.isError(reply));
  }

  /** Waits until the clients have made more steps, and have held the lock again. */
  void awaitProgress() {
    int wantedSteps = steps.get() + STEPS_PER_PHASE;
    int incrementsBefore = increments.get();
    await()
        .atMost(PATIENCE)
        .until(() ->
            failure.get().isPresent()
                || (steps.get() >= wantedSteps && increments.get() > incrementsBefore));
    assertNoFailure();
  }

  private void assertNoFailure() {
    failure
        .get()
        .ifPresent(cause -> {
          throw new AssertionError("a client failed: " + cause.getMessage(), cause);
        });
  }

  /** Stops the clients, and checks everything that was acknowledged. */
  void verify() {
    threads.close();
    assertNoFailure();
    expected.forEach(this::expect);
    System.out.printf(
        "Verified %d reads after %d steps and %d locks%n",
        expected.size(), steps.get(), increments.get());
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
