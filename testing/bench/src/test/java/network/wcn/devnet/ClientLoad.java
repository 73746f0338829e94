package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.tck.process.TestTier;

/**
 * Writes, deletes and reads all the time while a test changes a network, and remembers the first
 * failure. Each caller has records of its own, and checks what it reads against its latest write,
 * which is some seconds old.
 */
final class ClientLoad implements AutoCloseable {
  static final Duration TTL = Duration.ofHours(1);
  private static final int CALLERS = 2;
  private static final int KEYS_EACH = TestTier.size(19, 49);

  /** All servers share this machine, and tests wait for them. */
  private static final Duration PAUSE = Duration.ofMillis(TestTier.size(90, 30));

  private final UUID id = UUID.randomUUID();
  private final List<Thread> threads;
  private volatile boolean isOver;
  private volatile Optional<Throwable> failure = Optional.empty();

  ClientLoad(Records records) {
    threads =
        IntStream.range(0, CALLERS)
            .mapToObj(caller -> Thread.ofVirtual().start(() -> work(caller, records)))
            .toList();
  }

  private void work(int caller, Records records) {
    Map<Bytes, Bytes> written = new HashMap<>();
    try {
      for (int turn = 0; !isOver; turn++) {
        Bytes key = Bytes.utf8(id + "-" + caller + "-" + turn % KEYS_EACH);
        assertEquals(
            Optional.ofNullable(written.get(key)),
            records.get(key).map(LiveRecord::value),
            key.toUtf8());
        Bytes value = Bytes.utf8("turn " + turn);
        if (turn % 5 == 0) {
          records.del(key);
          written.remove(key);
        } else {
          records.set(key, value, TTL);
          written.put(key, value);
        }
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    } catch (RuntimeException | AssertionError e) {
      failure = Optional.of(e);
    }
  }

  void assertNoFailure() {
    failure.ifPresent(first -> {
      throw new AssertionError("an operation of a client failed", first);
    });
  }

  @Override
  public void close() {
    isOver = true;
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted while the load ended", e);
    }
    assertNoFailure();
  }
}
