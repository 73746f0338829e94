package network.wcn.client.internal.operation;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.port.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * Caches the last state of recently used keys and the replicas' clock offset, so that a client can
 * guess a key's current state. A correct guess saves the read before an update.
 *
 * <p>The cache is direct-mapped: each key hashes to one slot, and may evict another key. Losing an
 * entry only costs speed. Thread-safe.
 */
final class RecentKeys {
  private static final int MAX_RECORDS = 16;
  private static final int MAX_BYTES = 512;

  /** How long the clock offset from the last read stays valid. */
  private static final long TIME_VALID_MILLIS = 10_000;

  /** If the wall clock advances this much more than the ticker, it is assumed to have jumped. */
  private static final long MAX_GAIN_MILLIS = 50;

  /** {@code last} is empty if the key is in use, but too large to remember. */
  private record Entry(MapKey key, Optional<LoadedKey> last) {}

  private record Offset(long millis, long atUnixMillis, long atNanos) {}

  private final AtomicReferenceArray<@Nullable Entry> entries;
  private final GuessBackoff absentBackoff = new GuessBackoff();
  private final GuessBackoff unchangedBackoff = new GuessBackoff();
  private final Ticker ticker;
  private volatile Optional<Offset> offset = Optional.empty();

  /** Skips guesses after a wrong one. The more often they are wrong, the more are skipped. */
  private static final class GuessBackoff {
    private static final int MAX_SKIPS = 64;

    private int nextSkips;
    private int remainingSkips;

    synchronized boolean allowsGuess() {
      remainingSkips = Math.max(-1, remainingSkips - 1);
      return remainingSkips < 0;
    }

    synchronized void recordOutcome(boolean wasRight) {
      remainingSkips = wasRight ? 0 : nextSkips;
      nextSkips = wasRight ? nextSkips / 2 : Math.min(MAX_SKIPS, 4 * nextSkips + 1);
    }
  }

  RecentKeys(int slots, Ticker ticker) {
    this.entries = new AtomicReferenceArray<>(slots);
    this.ticker = ticker;
  }

  private int slotOf(MapKey key) {
    return Math.floorMod(key.hashCode(), entries.length());
  }

  /** Records the replicas' clock offset, from a snapshot read between two client clock readings. */
  void onTime(long replicaUnixMillis, long sentUnixMillis, long receivedUnixMillis) {
    long nearest =
        Math.clamp(replicaUnixMillis, sentUnixMillis, Math.max(sentUnixMillis, receivedUnixMillis));
    offset =
        Optional.of(new Offset(replicaUnixMillis - nearest, receivedUnixMillis, ticker.nanos()));
  }

  void put(MapKey key, Optional<LoadedKey> state) {
    if (key.key().size() <= MAX_BYTES) {
      entries.set(slotOf(key), new Entry(key, state.filter(RecentKeys::isWorthKeeping)));
    }
  }

  private static boolean isWorthKeeping(LoadedKey state) {
    KeySnapshot snapshot = state.snapshot();
    if (snapshot.named().size() + snapshot.leading().size() > MAX_RECORDS
        || !state.canBeGuessed()) {
      return false;
    }
    long bytes = 0;
    for (Bytes name : state.selection().fields()) {
      bytes += name.size();
    }
    for (Optional<LiveRecord> record : snapshot.named()) {
      bytes += record.map(own -> own.value().size()).orElse(0);
    }
    for (MapEntry entry : snapshot.leading()) {
      bytes += entry.field().size() + entry.record().value().size();
    }
    return bytes <= MAX_BYTES;
  }

  /** Updates the cache after a plain write by this client. */
  void onPlainWrite(Operation.Write write) {
    MapKey key = new MapKey(write.namespace(), write.key());
    put(
        key,
        switch (write) {
          case Operation.Set(RecordKey.Single unused, var value, var expiration, var version)
              when value.size() <= MAX_BYTES ->
              Optional.of(
                  LoadedKey.guess(key, Optional.of(new LiveRecord(value, expiration, version))));
          case Operation.Write unused -> Optional.empty();
        });
  }

  /**
   * Returns the key's likely state, unless such guesses have lately been wrong. A key that this
   * client has not seen is taken to be absent.
   */
  Optional<LoadedKey> guess(MapKey key, long clientUnixMillis) {
    Entry entry = entries.get(slotOf(key));
    Optional<LoadedKey> last =
        entry != null && entry.key.equals(key)
            ? entry.last
            : Optional.of(LoadedKey.guess(key, Optional.empty()));
    return offset
        .filter(known -> isCurrent(known, clientUnixMillis))
        .flatMap(known -> last.map(state -> state.guessAt(clientUnixMillis + known.millis)))
        .filter(guess -> backoffOf(guess).allowsGuess());
  }

  private boolean isCurrent(Offset known, long clientUnixMillis) {
    long passedMillis = clientUnixMillis - known.atUnixMillis;
    long tickedMillis = (ticker.nanos() - known.atNanos) / 1_000_000;
    return passedMillis >= 0
        && passedMillis < Math.min(TIME_VALID_MILLIS, tickedMillis + MAX_GAIN_MILLIS);
  }

  void recordOutcome(LoadedKey guess, boolean wasRight) {
    backoffOf(guess).recordOutcome(wasRight);
  }

  private GuessBackoff backoffOf(LoadedKey guess) {
    return guess.isAbsent() ? absentBackoff : unchangedBackoff;
  }
}
