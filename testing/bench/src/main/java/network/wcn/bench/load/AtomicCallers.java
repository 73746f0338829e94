package network.wcn.bench.load;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.RecordDraft;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.record.Expiration;

/** Callers that make the atomic updates of the gateway's commands, each on its own keys. */
public final class AtomicCallers {
  private static final Duration TTL = Duration.ofHours(1);
  private static final Bytes VALUE = Bytes.utf8("v".repeat(32));
  private static final List<Bytes> FIELDS =
      IntStream.range(0, 8).mapToObj(i -> Bytes.utf8("field-" + i)).toList();

  private final Records records;
  private final int count;

  public AtomicCallers(JavaClient client, int count) {
    this.records = client.records();
    this.count = count;
  }

  /** Returns whether the network has atomic keys. */
  public boolean isSupported() {
    return records.hasAtomicKeys();
  }

  /** Takes locks with new names, as {@code SET NX} does. */
  public LoadStatistics takeLocks(Duration duration) throws InterruptedException {
    return run(
        OperationKind.SET, duration, () -> _ -> tryLock(newKey("lock-")), "a new lock was held");
  }

  /** Overwrites fields, as {@code HSET} does in a hash that its gateway has written last. */
  public LoadStatistics setFields(Duration duration) throws InterruptedException {
    Supplier<IntPredicate> newCaller =
        () -> {
          Bytes key = newKey("hash-");
          records
              .key(key)
              .update(draft -> {
                FIELDS.forEach(name -> draft.map().field(name).set(VALUE, defaultExpiration()));
                return true;
              });
          return turn -> overwrite(key, FIELDS.get(turn % FIELDS.size()));
        };
    return run(OperationKind.HSET, duration, newCaller, "a stored field was missing");
  }

  private boolean tryLock(Bytes key) {
    return records
        .key(key)
        .loading(Wanted.VALUES)
        .update(draft -> {
          boolean isFree = !draft.single().exists() && !draft.map().exists();
          if (isFree) {
            draft.single().set(VALUE, TTL);
          }
          return isFree;
        });
  }

  private boolean overwrite(Bytes key, Bytes name) {
    return records
        .key(key)
        .loading(Wanted.fields(List.of(name)))
        .update(draft -> {
          RecordDraft field = draft.map().field(name);
          boolean existed = !draft.single().exists() && field.exists();
          field.set(VALUE, defaultExpiration());
          return existed;
        });
  }

  /** With an explicit TTL, each update would also look for the TTL note of an old gateway. */
  private static Expiration defaultExpiration() {
    return Expiration.ofDefault(Instant.now().plus(TTL).getEpochSecond());
  }

  private static Bytes newKey(String prefix) {
    return Bytes.utf8(prefix + ThreadLocalRandom.current().nextLong(Long.MAX_VALUE));
  }

  /**
   * Runs each caller at least once. One that fails starts again with new keys.
   *
   * @param newCaller stores a caller's keys, and returns its update, which tells whether the answer
   *     was right
   */
  private LoadStatistics run(
      OperationKind kind, Duration duration, Supplier<IntPredicate> newCaller, String wrongAnswer)
      throws InterruptedException {
    long endNanos = System.nanoTime() + duration.toNanos();
    LoadStatistics statistics = new LoadStatistics();
    Runnable caller =
        () -> {
          do {
            try {
              IntPredicate update = newCaller.get();
              int turn = 0;
              do {
                long beganNanos = System.nanoTime();
                if (update.test(turn++)) {
                  statistics.served(System.nanoTime() - beganNanos);
                } else {
                  statistics.wrong(wrongAnswer);
                  statistics.failed(kind, wrongAnswer);
                }
              } while (System.nanoTime() - endNanos < 0);
            } catch (OperationException e) {
              statistics.failed(kind, e.kind().label());
            }
          } while (System.nanoTime() - endNanos < 0);
        };
    VirtualThreads.runAll(Collections.nCopies(count, caller));
    return statistics;
  }
}
