package network.wcn.domain.client.update;

import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;

/**
 * Guesses the state of a whole key, which saves the read before an update. A key is taken to be as
 * this client last saw it, or absent if it is not in the cache. The update's condition verifies the
 * guess. Thread-safe.
 */
public final class KeyGuesses {
  private static final int MAX_RECORDS = 16;

  /** The limit for a key, and also for the sum of its field names and values. */
  private static final int MAX_BYTES = 512;

  /** A value is empty if the key is in use, but its state is unknown or too large to keep. */
  private final LruCache<MapKey, Optional<LoadedKey>> lastSeen;

  private final ReplicaClockEstimate replicaClock = new ReplicaClockEstimate();
  private final GuessBackoff absentBackoff = new GuessBackoff();
  private final GuessBackoff unchangedBackoff = new GuessBackoff();
  private final GuessBackoff nearestBackoff = new GuessBackoff();

  /** Creates a cache for at most {@code cacheSlots} keys. */
  public KeyGuesses(int cacheSlots) {
    this.lastSeen = new LruCache<>(cacheSlots);
  }

  /**
   * Returns the key's likely state at the replicas' time. Returns empty if that state or that time
   * is unknown, or if such guesses have lately been wrong.
   */
  Optional<LoadedKey> guess(MapKey key, ClientTime now) {
    return lastSeen
        .find(key)
        .orElseGet(() -> Optional.of(LoadedKey.guess(key, Optional.empty())))
        .flatMap(last -> atReplicaTime(last, now))
        .filter(guess -> backoffOf(guess).tryGuess());
  }

  /**
   * Returns the run of steps that {@linkplain KeyDraft#replacesKey replace the key}, and so need no
   * guess.
   */
  public Optional<DraftRun> runBlindly(MapKey key, CombinedSteps steps, ClientTime now) {
    return steps.mayBeBlind()
        ? atReplicaTime(LoadedKey.guess(key, Optional.empty()), now)
            .map(steps::runOn)
            .filter(run -> run.missing().isEmpty() && run.draft().replacesKey())
        : Optional.empty();
  }

  boolean knowsReplicaTime(ClientTime now) {
    return replicaClock.unixMillisAt(now).isPresent();
  }

  /**
   * Returns {@code state} as a guess at the time of a quorum, if that is known. One replica's clock
   * may be ahead of it, which would cause a conflict.
   */
  Optional<LoadedKey> atReplicaTime(LoadedKey state, ClientTime now) {
    OptionalLong unixMillis = replicaClock.unixMillisAt(now);
    return unixMillis.isPresent()
        ? Optional.of(state.guessAt(unixMillis.getAsLong()))
        : Optional.empty();
  }

  /** Adds the cached fields to a nearest read, so that the cache learns a small map by and by. */
  LoadedKey withCachedFields(MapKey key, LoadedKey read) {
    return lastSeen
        .find(key)
        .flatMap(last -> last)
        .map(read::withFieldsOf)
        .filter(KeyGuesses::isWorthKeeping)
        .orElse(read);
  }

  /** Returns whether to read these parts from the nearest replica, and use that as a guess. */
  boolean tryNearest(Wanted wanted) {
    return !wanted.versions()
        && !wanted.conversion()
        && wanted.fields().size() <= KeySelection.MAX_MAP_FIELDS
        && nearestBackoff.tryGuess();
  }

  /** A nearest read is wasted unless a write follows, because a quorum read has to repeat it. */
  void onNearestRead(boolean leadsToWrite) {
    if (leadsToWrite) {
      nearestBackoff.onRightGuess();
    } else {
      nearestBackoff.onWrongGuess();
    }
  }

  void onRightGuess(LoadedKey guess) {
    backoffOf(guess).onRightGuess();
  }

  void onWrongGuess(LoadedKey guess) {
    backoffOf(guess).onWrongGuess();
  }

  private GuessBackoff backoffOf(LoadedKey guess) {
    return guess.isAbsent() ? absentBackoff : unchangedBackoff;
  }

  /** Learns the replicas' time from a snapshot of a quorum. */
  public void onSnapshot(KeySnapshot snapshot, ClientTime sent, ClientTime received) {
    replicaClock.onSnapshot(snapshot.unixMillis(), sent, received);
  }

  /** Updates the cache after a plain write by this client. */
  public void onPlainWrite(Operation.Write write) {
    MapKey key = new MapKey(write.namespace(), write.key());
    if (write instanceof Operation.Set set
        && set.recordKey() instanceof RecordKey.Single
        && set.value().size() <= MAX_BYTES) {
      LiveRecord written = new LiveRecord(set.value(), set.expiration(), set.version());
      remember(key, LoadedKey.guess(key, Optional.of(written)));
    } else {
      markUnknown(key);
    }
  }

  void remember(MapKey key, LoadedKey state) {
    put(key, isWorthKeeping(state) ? Optional.of(state) : Optional.empty());
  }

  /** Stops guessing {@code key} until its state is known again. */
  public void markUnknown(MapKey key) {
    put(key, Optional.empty());
  }

  private void put(MapKey key, Optional<LoadedKey> state) {
    if (key.key().size() <= MAX_BYTES) {
      lastSeen.put(key, state);
    }
  }

  private static boolean isWorthKeeping(LoadedKey state) {
    KeySnapshot snapshot = state.snapshot();
    if (snapshot.named().size() + snapshot.leading().size() > MAX_RECORDS) {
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
}
