package network.wcn.domain.client.update;

import java.util.Optional;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;

/**
 * Guesses the state of one record for a compare-and-set, as {@link KeyGuesses} does for a whole
 * key. These guesses include the record's version, and use the client's time. The cache also holds
 * the decision that the record's next update acknowledges. Thread-safe.
 */
public final class RecordGuesses {
  /** The limit for a key, and also for a value. */
  private static final int MAX_BYTES = 256;

  /** A likely state; {@code record} is empty if the record is probably absent. */
  public record Guess(Optional<LiveRecord> record) {}

  /**
   * What this client last saw of a record.
   *
   * @param isTooLarge whether {@code record} is empty only because the value is too large to keep
   */
  private record Seen(Optional<LiveRecord> record, boolean isTooLarge, long acknowledgedId) {
    static final Seen NEVER =
        new Seen(Optional.empty(), /* isTooLarge= */ false, /* acknowledgedId= */ 0);
  }

  private final LruCache<RecordKey, Seen> lastSeen;
  private final GuessBackoff absentBackoff = new GuessBackoff();
  private final GuessBackoff unchangedBackoff = new GuessBackoff();

  /** Creates a cache for at most {@code cacheSlots} records. */
  public RecordGuesses(int cacheSlots) {
    this.lastSeen = new LruCache<>(cacheSlots);
  }

  /**
   * Returns the record's likely state. Returns empty if its value was too large to keep, or if such
   * guesses have lately been wrong.
   */
  public Optional<Guess> guess(RecordKey key, long nowUnixMillis) {
    Seen last = find(key);
    Guess guess =
        new Guess(last.record.filter(record -> record.expiration().unixMillis() > nowUnixMillis));
    return !last.isTooLarge && backoffOf(guess).tryGuess() ? Optional.of(guess) : Optional.empty();
  }

  public void onRightGuess(Guess guess) {
    backoffOf(guess).onRightGuess();
  }

  public void onWrongGuess(Guess guess) {
    backoffOf(guess).onWrongGuess();
  }

  private GuessBackoff backoffOf(Guess guess) {
    return guess.record.isEmpty() ? absentBackoff : unchangedBackoff;
  }

  /** Returns the next update's {@link Operation.Update#acknowledgedId}, or 0 if there is none. */
  public long acknowledgedId(RecordKey key) {
    return find(key).acknowledgedId;
  }

  /** Stores the record's state, which is empty if it is absent, and keeps its acknowledgement. */
  public void remember(RecordKey key, Optional<LiveRecord> state) {
    remember(key, state, acknowledgedId(key));
  }

  /** Stores the record's state, and the decision that its next update acknowledges. */
  public void remember(RecordKey key, Optional<LiveRecord> state, long acknowledgedId) {
    if (key.sizeBytes() <= MAX_BYTES) {
      boolean isTooLarge = state.isPresent() && state.get().value().size() > MAX_BYTES;
      lastSeen.put(
          key, new Seen(isTooLarge ? Optional.empty() : state, isTooLarge, acknowledgedId));
    }
  }

  /**
   * Updates the cache after a plain write by this client, unless that would evict another record's
   * pending acknowledgement.
   */
  public void onPlainWrite(Operation.Write write) {
    RecordKey key = write.recordKey();
    if (lastSeen.evictedBy(key).orElse(Seen.NEVER).acknowledgedId != 0) {
      return;
    }
    switch (write) {
      case Operation.Set set ->
          remember(key, Optional.of(new LiveRecord(set.value(), set.expiration(), set.version())));
      case Operation.Del unused -> remember(key, Optional.empty());
      case Operation.SetExp change ->
          find(key)
              .record
              .map(last -> new LiveRecord(last.value(), change.expiration(), change.version()))
              .ifPresent(changed -> remember(key, Optional.of(changed)));
    }
  }

  private Seen find(RecordKey key) {
    return lastSeen.find(key).orElse(Seen.NEVER);
  }
}
