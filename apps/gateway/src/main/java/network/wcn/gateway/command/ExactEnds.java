package network.wcn.gateway.command;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import network.wcn.client.OperationException;
import network.wcn.client.RecordHandle;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends lifetimes at their millisecond, although the network rounds them up to a whole second. A
 * short one gets a timer, which ends the record for all clients. A long one is only remembered, so
 * other gateways see the record until that second. Safe for use by many threads.
 */
final class ExactEnds {
  private static final Logger log = LoggerFactory.getLogger(ExactEnds.class);

  /** Each costs a second write, and to a longer lifetime a second adds less than a tenth. */
  private static final long MAX_LIFETIME_MILLIS = 10_000;

  private static final int MAX_TIMERS = 20_000;

  /** How many ends without a timer are kept; the oldest is forgotten first. */
  static final int MAX_REMEMBERED = 20_000;

  /** Records of longer keys end at the whole second. */
  private static final int MAX_KEY_BYTES = 512;

  private record End(RecordVersion version, long unixMillis) {
    /** A record may keep its version when another client changes its expiration. */
    boolean isOf(LiveRecord record) {
      return version.equals(record.version())
          && Value.expirationOf(unixMillis).equals(record.expiration());
    }
  }

  private final InstantSource clock;
  private final Map<RecordKey, End> latest = new ConcurrentHashMap<>();
  private final Semaphore timers = new Semaphore(MAX_TIMERS);
  private final Queue<Map.Entry<RecordKey, End>> remembered = new ArrayDeque<>();

  ExactEnds(InstantSource clock) {
    this.clock = clock;
  }

  long nowUnixMillis() {
    return clock.millis();
  }

  boolean has(RecordKey key) {
    return !latest.isEmpty() && latest.containsKey(key);
  }

  /** Returns what a record holds, unless its exact end has come. */
  Optional<Value> valueOf(RecordKey key, LiveRecord record) {
    End end = latest.isEmpty() ? null : latest.get(key);
    if (end == null || !end.isOf(record)) {
      return Optional.of(new Value(record.value(), record.expiration().unixSeconds() * 1000));
    }
    return end.unixMillis > clock.millis()
        ? Optional.of(new Value(record.value(), end.unixMillis))
        : Optional.empty();
  }

  /** Notes a write that has been acknowledged. */
  void add(RecordHandle record, RecordVersion version, long endUnixMillis) {
    RecordKey key = record.key();
    if (endUnixMillis % 1000 == 0 || key.sizeBytes() > MAX_KEY_BYTES) {
      return;
    }
    End end = new End(version, endUnixMillis);
    latest.merge(key, end, (other, _) -> other.version.isAfter(version) ? other : end);
    boolean isShort = endUnixMillis - clock.millis() <= MAX_LIFETIME_MILLIS;
    if (isShort && !key.namespace().isVerified() && timers.tryAcquire()) {
      setTimer(record, end);
    } else {
      remember(key, end);
    }
  }

  private synchronized void remember(RecordKey key, End end) {
    remembered.add(Map.entry(key, end));
    if (remembered.size() > MAX_REMEMBERED) {
      Map.Entry<RecordKey, End> oldest = remembered.remove();
      latest.remove(oldest.getKey(), oldest.getValue());
    }
  }

  private void setTimer(RecordHandle record, End end) {
    CompletableFuture.delayedExecutor(
            end.unixMillis - clock.millis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
        .execute(() -> onTimer(record, end));
  }

  private void onTimer(RecordHandle record, End end) {
    boolean isLatest = end.equals(latest.get(record.key()));
    if (isLatest && clock.millis() < end.unixMillis) {
      setTimer(record, end);
      return;
    }
    try {
      if (isLatest) {
        record.expire(end.version);
      }
    } catch (OperationException e) {
      log.atDebug()
          .setCause(e)
          .log("Could not apply a sub-second expiry; the record expires at the next whole second");
    } finally {
      latest.remove(record.key(), end);
      timers.release();
    }
  }
}
