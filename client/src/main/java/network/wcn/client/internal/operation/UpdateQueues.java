package network.wcn.client.internal.operation;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import network.wcn.client.internal.watch.Watches;
import network.wcn.domain.client.CombinedUpdate.Applied;
import network.wcn.domain.client.CombinedUpdate.Step;
import network.wcn.domain.client.UnknownOutcomes;
import network.wcn.domain.client.update.KeyGuesses;
import network.wcn.domain.client.update.RecordGuesses;
import network.wcn.domain.draft.DraftLimits;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * A client's compare-and-set state: the update queues for records and for whole keys, the caches
 * used for guessing, the writes whose outcome is unknown, and the watches. Thread-safe.
 */
public final class UpdateQueues {
  /** The size of a real client's caches. */
  public static final int DEFAULT_CACHE_SLOTS = 16_384;

  private final SerialQueues<RecordKey, Step, Applied> records;
  private final SerialQueues<MapKey, KeyRounds.Queued, DraftRun.Outcome> keys;
  private final RecordGuesses recordGuesses;
  private final KeyGuesses keyGuesses;
  private final UnknownOutcomes unknown = new UnknownOutcomes();
  private final long clientId;
  private final AtomicLong sequence = new AtomicLong(UpdateId.FIRST_SEQUENCE);
  private final DraftLimits limits;
  private final Watches watches;
  private final Ticker ticker;
  private final TimeoutTimer timer;
  private final Duration timeout;

  /** Creates the queues of a real client. */
  public UpdateQueues(int maxWaiting, Duration timeout, Ticker ticker) {
    this(
        maxWaiting,
        timeout,
        DEFAULT_CACHE_SLOTS,
        DraftLimits.DEFAULT,
        ticker,
        TimeoutTimer.system(),
        new SecureRandom());
  }

  /**
   * Creates queues whose behaviour depends only on the arguments.
   *
   * @param cacheSlots how many records, and how many keys, are remembered for guessing; at least 1
   * @param random the source of the client's ID, which must differ from that of every other client
   */
  public UpdateQueues(
      int maxWaiting,
      Duration timeout,
      int cacheSlots,
      DraftLimits limits,
      Ticker ticker,
      TimeoutTimer timer,
      RandomGenerator random) {
    Semaphore freeSlots = new Semaphore(maxWaiting);
    this.records = new SerialQueues<>(freeSlots, timeout, ticker, timer);
    this.keys = new SerialQueues<>(freeSlots, timeout, ticker, timer);
    this.recordGuesses = new RecordGuesses(cacheSlots);
    this.keyGuesses = new KeyGuesses(cacheSlots);
    this.clientId = random.nextLong();
    this.limits = limits;
    this.watches = new Watches(ticker);
    this.ticker = ticker;
    this.timer = timer;
    this.timeout = timeout;
  }

  RecordGuesses recordGuesses() {
    return recordGuesses;
  }

  DraftLimits limits() {
    return limits;
  }

  Watches watches() {
    return watches;
  }

  Ticker ticker() {
    return ticker;
  }

  TimeoutTimer timer() {
    return timer;
  }

  Deadline newDeadline() {
    return Deadline.after(ticker, timeout);
  }

  UnknownOutcomes unknown() {
    return unknown;
  }

  KeyGuesses keyGuesses() {
    return keyGuesses;
  }

  CompletableFuture<Applied> submit(NamespaceOperations operations, RecordKey key, Step step) {
    return records.submit(
        key, step, () -> new UpdateRounds(operations, key, recordGuesses, ticker)::run);
  }

  CompletableFuture<DraftRun.Outcome> submit(MapKey key, KeyRounds.Queued update) {
    return keys.submit(key, update, () -> new KeyRounds(key, this));
  }

  /** See {@link SerialQueues#claim}. */
  Optional<Runnable> claim(MapKey key) {
    return keys.claim(key, () -> new KeyRounds(key, this));
  }

  /** Returns the ID for the next attempt to update a key. */
  UpdateId nextUpdateId(RecordVersion time) {
    return new UpdateId(clientId, sequence.incrementAndGet(), time);
  }

  /**
   * A claim bypasses the key's queue, so it must not replace the outcome of an update in flight.
   */
  UpdateId nextClaimId(RecordVersion time) {
    return new UpdateId(~clientId, sequence.incrementAndGet(), time);
  }
}
