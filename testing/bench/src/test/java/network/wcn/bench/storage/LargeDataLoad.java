package network.wcn.bench.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.StorageCodec;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Reads and writes random records of a {@link LargeDataSet} at a database server, as a node does,
 * and checks every answer. A call that is refused or too late is counted, and made again.
 */
final class LargeDataLoad implements AutoCloseable {
  private static final int CALLERS = 64;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_ATTEMPTS = 20;
  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);
  private static final LinkSettings SETTINGS =
      new LinkSettings(TIMEOUT, Duration.ofMillis(100), CALLERS, TIMEOUT, Priority.HIGH);

  private final RpcTransport transport =
      QuicLibrary.chosen().open(QuicSettings.of(SecretKey.random()));
  private final RpcLink link;
  private final WallClock clock;
  private final int count;
  private final AtomicInteger nextNumber;
  private final LongAdder failedAttempts = new LongAdder();

  /** One operation. */
  @FunctionalInterface
  interface Step {
    void run() throws InterruptedException;
  }

  /**
   * Connects to a database.
   *
   * @param clock that of the database
   * @param count how many records it holds
   */
  LargeDataLoad(LinkTarget database, WallClock clock, int count) {
    this.clock = clock;
    this.count = count;
    nextNumber = new AtomicInteger(count);
    link = transport.dial(database, SETTINGS);
    assertTrue(link.awaitOpen(Deadline.after(Ticker.system(), TIMEOUT)), "connected");
  }

  void read() throws InterruptedException {
    int number = ThreadLocalRandom.current().nextInt(count);
    Answer answer = ask(new Operation.Get(LargeDataSet.key(number)));
    Optional<Bytes> expected =
        isExpired(number) ? Optional.empty() : Optional.of(LargeDataSet.value(number));
    assertEquals(
        expected, assertInstanceOf(Answer.Found.class, answer).record().map(live -> live.value()));
  }

  void insert() throws InterruptedException {
    write(nextNumber.getAndIncrement());
  }

  /** Writes a record again that has not expired. */
  void overwrite() throws InterruptedException {
    int number;
    do {
      number = ThreadLocalRandom.current().nextInt(count);
    } while (isExpired(number));
    write(number);
  }

  private boolean isExpired(int number) {
    return LargeDataSet.expiration(number).isPast(clock.unixSeconds());
  }

  /** Makes four reads for each write. */
  void mix() throws InterruptedException {
    if (ThreadLocalRandom.current().nextInt(5) == 0) {
      overwrite();
    } else {
      read();
    }
  }

  private void write(int number) throws InterruptedException {
    Answer _ =
        ask(
            new Operation.Set(
                LargeDataSet.key(number),
                LargeDataSet.value(number),
                LargeDataSet.expiration(number),
                new RecordVersion(clock.unixMicros())));
  }

  /** Returns how many attempts have failed since the last call. */
  long takeFailedAttempts() {
    return failedAttempts.sumThenReset();
  }

  /**
   * Repeats {@code step} until {@code work} is done, and returns the latencies in microseconds.
   *
   * @param perSecond a fixed rate, at which latencies count from when a step was due; 0 for as many
   *     as the database serves
   */
  Histogram during(Callable<?> work, Step step, int perSecond) throws Exception {
    Histogram micros = new ConcurrentHistogram(3);
    long periodNanos = perSecond == 0 ? 0 : Duration.ofSeconds(CALLERS).toNanos() / perSecond;
    AtomicBoolean isOver = new AtomicBoolean();
    List<Future<?>> callers = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        AutoCloseable _ = () -> isOver.set(true)) {
      for (int i = 0; i < CALLERS; i++) {
        long first = System.nanoTime() + i * periodNanos / CALLERS;
        callers.add(threads.submit(() -> repeat(step, first, periodNanos, isOver, micros)));
      }
      Object _ = work.call();
    }
    for (Future<?> caller : callers) {
      try {
        caller.get();
      } catch (ExecutionException e) {
        throw new AssertionError("a caller failed", e.getCause());
      }
    }
    return micros;
  }

  private static Histogram repeat(
      Step step, long firstNanos, long periodNanos, AtomicBoolean isOver, Histogram micros)
      throws InterruptedException {
    long due = firstNanos;
    do {
      while (due - System.nanoTime() > 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      step.run();
      long now = System.nanoTime();
      micros.recordValue((now - due) / 1_000);
      due = periodNanos == 0 ? now : due + periodNanos;
    } while (!isOver.get());
    return micros;
  }

  private Answer ask(Operation operation) throws InterruptedException {
    RpcMethod method = StorageCodec.method(operation);
    Bytes request = StorageCodec.encodeRequest(StorageRequest.ofClient(operation));
    Object failure = "";
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      try {
        Bytes reply = link.callAndWait(method, request, Deadline.after(Ticker.system(), TIMEOUT));
        StorageResponse response = StorageCodec.decodeResponse(method, reply);
        if (response instanceof StorageResponse.Succeeded(Answer answer, var _)) {
          return answer;
        }
        failure = response;
      } catch (LinkException e) {
        failure = e;
      }
      failedAttempts.increment();
      LockSupport.parkNanos(RETRY_PAUSE.toNanos());
    }
    throw new AssertionError(operation + " failed again and again: " + failure);
  }

  @Override
  public void close() {
    transport.close();
  }
}
