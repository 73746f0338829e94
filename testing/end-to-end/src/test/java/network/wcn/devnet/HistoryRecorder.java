package network.wcn.devnet;

import static network.wcn.harness.Waiting.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import network.wcn.bench.BenchCommand;
import network.wcn.bench.load.CallFailedException;
import network.wcn.bench.load.LoadClient;
import network.wcn.client.OperationException;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.tck.process.ChildProcess;

/** Lets callers with different clocks read and write the same few keys, and notes every answer. */
final class HistoryRecorder implements AutoCloseable {
  private static final int CALLERS = 8;

  /** Leaves room for the versions of increments between those of two plain writes. */
  private static final int VERSION_STEP = 20;

  private static final int KEYS = 12;
  private static final int OPERATIONS_PER_FAULT = 300;
  private static final Duration CLOCK_DIFFERENCE = Duration.ofMillis(100);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration BACKOFF = Duration.ofMillis(200);

  /** A line of the history, as {@code testing/end-to-end/src/test/go/checker} reads it. */
  record Entry(
      int caller, String key, String kind, long version, long start, long end, boolean failed) {}

  private final LoadClient client;
  private final List<LockAndCounter> rivals;
  private final Namespace namespace;
  private final Queue<Entry> entries = new ConcurrentLinkedQueue<>();
  private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
  private final long originNanos = System.nanoTime();

  HistoryRecorder(TestDevnet network) {
    client = BenchCommand.connect(network.devnet().network().file()).withCallTimeout(CALL_TIMEOUT);
    rivals = Stream.generate(() -> new LockAndCounter(network.file())).limit(3).toList();
    namespace = network.file().clientNamespaces().getFirst();
  }

  /** Makes random operations until this is closed. */
  void startCallers() {
    for (int i = 0; i < CALLERS; i++) {
      int caller = i;
      callers.execute(() -> callAtRandom(caller));
    }
  }

  private void callAtRandom(int caller) {
    SplittableRandom random = new SplittableRandom(caller);
    List<String> kinds =
        List.of(
            "get", "get", "get", "get", "set", "set", "set", "del", "count", "count", "lock",
            "unlock", "bump", "bump", "expire");
    while (!callers.isShutdown()) {
      if (call(caller, kinds.get(random.nextInt(kinds.size())), "key-" + random.nextInt(KEYS))
          .failed()) {
        LockSupport.parkNanos(BACKOFF.toNanos());
      }
    }
  }

  /**
   * Makes one operation: get, set, del, expire or bump of {@code key}, or count, lock or unlock.
   */
  Entry call(int caller, String kind, String key) {
    return List.of("get", "set", "del", "expire").contains(kind)
        ? callPlain(caller, kind, key)
        : callConditional(caller, kind, key);
  }

  /**
   * A step that is said to have had no effect is left out, so the history is illegal if it had one.
   */
  private Entry callConditional(int caller, String kind, String key) {
    long start = System.nanoTime() - originNanos;
    AtomicLong answer = new AtomicLong();
    Optional<OperationException.Kind> failure = Optional.empty();
    try {
      LockAndCounter rival = rivals.get(caller % rivals.size());
      if (kind.equals("bump")) {
        rival.bump(key, answer);
      } else {
        answer.set(rival.step(caller, kind));
      }
    } catch (OperationException e) {
      failure = Optional.of(e.kind());
    }
    Entry entry =
        new Entry(
            caller,
            kind.equals("bump") ? key : LockAndCounter.keyOf(kind),
            kind,
            answer.get(),
            start,
            System.nanoTime() - originNanos,
            failure.isPresent());
    if (failure.stream().allMatch(OperationException.Kind.UNKNOWN_OUTCOME::equals)) {
      entries.add(entry);
    }
    return entry;
  }

  private Entry callPlain(int caller, String kind, String key) {
    long start = System.nanoTime() - originNanos;
    long version = kind.equals("get") ? 0 : nextVersion(caller);
    boolean failed = false;
    try {
      if (client.ask(operation(kind, Bytes.utf8(key), version)) instanceof Answer.Found found) {
        version = found.record().map(live -> Long.parseLong(live.value().toUtf8())).orElse(0L);
      }
    } catch (CallFailedException _) {
      failed = true;
    }
    Entry entry =
        new Entry(caller, key, kind, version, start, System.nanoTime() - originNanos, failed);
    entries.add(entry);
    return entry;
  }

  /** Returns the caller's time, changed so that no other caller has the same version. */
  private static long nextVersion(int caller) {
    Instant now = Instant.now().plus(CLOCK_DIFFERENCE.multipliedBy(caller));
    return (ChronoUnit.MICROS.between(Instant.EPOCH, now) / VERSION_STEP / CALLERS * CALLERS
            + caller)
        * VERSION_STEP;
  }

  private Operation operation(String kind, Bytes key, long micros) {
    RecordVersion version = new RecordVersion(micros);
    return switch (kind) {
      case "set" -> {
        Expiration later = new Expiration(version.unixSeconds() + Duration.ofDays(1).toSeconds());
        yield new Operation.Set(namespace, key, Bytes.utf8(Long.toString(micros)), later, version);
      }
      case "expire" ->
          new Operation.SetExp(
              namespace,
              key,
              new Expiration(version.unixSeconds() + Duration.ofDays(2).toSeconds()),
              version);
      case "del" -> new Operation.Del(namespace, key, version);
      default -> new Operation.Get(namespace, key);
    };
  }

  long count(boolean failed) {
    return entries.stream().filter(entry -> entry.failed() == failed).count();
  }

  /** Waits until the callers have got some more answers. */
  void awaitOperations() {
    long goal = count(false) + OPERATIONS_PER_FAULT;
    await("the network does not serve")
        .atMost(Duration.ofMinutes(3))
        .until(() -> count(false) >= goal);
  }

  /** Lets the callers end, and returns the checker's exit status. */
  int check(String name) throws IOException, InterruptedException {
    callers.close();
    ObjectMapper json = new ObjectMapper();
    List<String> lines = new ArrayList<>();
    for (Entry entry : entries) {
      lines.add(json.writeValueAsString(entry));
    }
    System.out.println(name + ": " + count(true) + " operations failed");
    return check(
        Files.write(Files.createDirectories(GoProgram.RESULTS).resolve(name + ".jsonl"), lines));
  }

  /** Has Porcupine check a history, and write a page that shows it beside the file. */
  static int check(Path file) throws IOException, InterruptedException {
    String page = file.toString().replace(".jsonl", ".html");
    try (ChildProcess checker =
        ChildProcess.start(
            new ProcessBuilder(GoProgram.build("checker").toString(), file.toString(), page))) {
      int status = checker.awaitExit();
      System.out.println(checker.lines());
      return status;
    }
  }

  @Override
  public void close() {
    callers.close();
    client.close();
    rivals.forEach(LockAndCounter::close);
  }
}
