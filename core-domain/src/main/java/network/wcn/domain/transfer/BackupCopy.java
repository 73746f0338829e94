package network.wcn.domain.transfer;

import com.dynatrace.hash4j.hashing.Hashing;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.domain.atomic.log.KeyLog;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.map.MapState;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;

/**
 * Decides which records of some shards go into a network backup.
 *
 * <p>The backup reads a snapshot of every reachable replica, and needs a majority of each shard. So
 * it contains all writes that were acknowledged before it began. Each distinct state of a record is
 * stored once, and the restore merges them.
 *
 * <p>That alone could tear a key. A late snapshot may have an atomic step but have missed the one
 * before, which the earlier snapshots predate. A step begins only when a quorum has the previous
 * one. So a key is <em>whole</em> if, for each of its states, a majority was read after that state
 * was written: each of them has sent it, or was read after a replica that has.
 *
 * <p>Any other key is read again, from all replicas at once, until that holds. Plain writes may
 * keep it from ever holding. So a key is also whole if the next pass shows that it has had no step.
 *
 * <p>A log is stored without its writes, because the restored network would commit a step whose
 * predecessor the backup may lack. A step that is stored in part is {@linkplain #completions
 * completed} instead.
 *
 * <p>Not thread-safe.
 */
public final class BackupCopy {
  /** The copy gives up after this many passes in a row in which no key has become whole. */
  private static final int MAX_FRUITLESS_PASSES = 100;

  private final ShardSet shards;
  private final long nowUnixSeconds;
  private final Set<State> storedStates = new HashSet<>();

  /** For each key, the log with the highest ballot that any replica has sent. */
  private final Map<MapKey, StoredRecord> logs = new HashMap<>();

  /** The keys that are not known to be whole; empty until the first pass has ended. */
  private Optional<Map<MapKey, Retry>> retries = Optional.empty();

  /** The states that this pass has stored, with their witnesses while those are no majority. */
  private final Map<State, Set<Integer>> unconfirmed = new HashMap<>();

  private Optional<Pass> pass = Optional.empty();
  private int fruitlessPassCount;

  private record State(RecordKey key, RecordHeader header, long payloadHash) {}

  /**
   * What the next pass does with a key.
   *
   * @param isCheck whether it stores nothing, and only looks for a step
   * @param ballot the key's highest ballot before the last pass that stores its records
   */
  private record Retry(boolean isCheck, RecordVersion ballot) {}

  /**
   * One read of some replicas.
   *
   * @param sources the shards to read from each slot
   * @param isSimultaneous whether to read all sources at once. Otherwise each one must be read to
   *     its end before the next is asked, in the order of their slots
   */
  public record Pass(
      Keyspace keyspace, SortedMap<Integer, ShardSet> sources, boolean isSimultaneous) {}

  public BackupCopy(ShardSet shards, long nowUnixSeconds) {
    this.shards = shards;
    this.nowUnixSeconds = nowUnixSeconds;
  }

  /** Returns all shards, in parts whose keys fit into memory. */
  public static List<ShardSet> parts() {
    return IntStream.iterate(
            0, first -> first < ShardId.COUNT, first -> first + ShardTransfer.BLOCK_SHARDS)
        .mapToObj(first ->
            new ShardSet.Range(
                new ShardId(first), new ShardId(first + ShardTransfer.BLOCK_SHARDS - 1)))
        .map(range -> ShardSet.EMPTY.with(List.of(range)))
        .toList();
  }

  /**
   * Begins a pass. If a source fails, begin it again without that source.
   *
   * @return empty if a shard has no majority without the slots that have {@code failed}
   */
  public Optional<Pass> beginPass(Keyspace keyspace, Set<Integer> failed) {
    ShardSet wanted = retries.map(keys -> shardsOf(keys.keySet())).orElse(shards);
    SortedMap<Integer, ShardSet> sources = new TreeMap<>();
    for (ShardId shard : wanted.stream().toList()) {
      ReplicaSet replicas = keyspace.replicas(shard);
      List<Integer> sourceSlots =
          replicas.slots().stream().filter(slot -> !failed.contains(slot)).toList();
      if (sourceSlots.size() < replicas.majority()) {
        return Optional.empty();
      }
      for (int slot : sourceSlots) {
        sources.computeIfAbsent(
            slot, unused -> wanted.filter(each -> keyspace.replicas(each).contains(slot)));
      }
    }
    // This pass reads a majority after everything that an abandoned one has stored.
    unconfirmed.clear();
    pass =
        Optional.of(
            new Pass(keyspace, Collections.unmodifiableSortedMap(sources), retries.isPresent()));
    return pass;
  }

  private ShardSet shardsOf(Set<MapKey> keys) {
    Set<ShardId> wanted =
        keys.stream().map(key -> ShardId.of(key.key())).collect(Collectors.toSet());
    return shards.filter(wanted::contains);
  }

  /**
   * Handles a record that the source in {@code slot} has sent, and returns what goes into the
   * backup.
   */
  public Optional<StoredRecord> toStore(int slot, RecordKey key, StoredRecord record) {
    Optional<MapKey> logged = KeyLog.keyOf(key);
    MapKey owner = logged.orElseGet(() -> MapHeader.ownerOf(key));
    Retry retry = retries.map(keys -> keys.get(owner)).orElse(null);
    if (retries.isPresent() && retry == null) {
      return Optional.empty();
    }
    logged.ifPresent(unused -> logs.merge(owner, record, StoredRecord::merge));
    if (key.namespace().equals(Namespace.OF_BALLOTS) || (retry != null && retry.isCheck)) {
      return Optional.empty();
    }
    State state = stateOf(key, record);
    boolean isNew = storedStates.add(state);
    if (isNew) {
      unconfirmed.put(state, new HashSet<>());
    }
    addWitness(slot, state);
    return isNew ? Optional.of(withPurgePending(key, record)) : Optional.empty();
  }

  private void addWitness(int slot, State state) {
    Set<Integer> witnesses = unconfirmed.get(state);
    if (witnesses == null) {
      return;
    }
    Pass current = pass.orElseThrow();
    ReplicaSet replicas = current.keyspace.replicas(ShardId.of(state.key.key()));
    witnesses.add(slot);
    if (!current.isSimultaneous) {
      current.sources.tailMap(slot).keySet().stream()
          .filter(replicas::contains)
          .forEach(witnesses::add);
    }
    if (witnesses.size() >= replicas.majority()) {
      unconfirmed.remove(state);
    }
  }

  /** Ends a pass in which every source has sent all its records. */
  public void endPass() {
    Map<MapKey, Retry> before = retries.orElse(Map.of());
    Map<MapKey, Retry> next = new HashMap<>();
    for (State state : unconfirmed.keySet()) {
      MapKey key = MapHeader.ownerOf(state.key);
      if (state.key instanceof RecordKey.Field || logs.containsKey(key)) {
        Retry last = before.getOrDefault(key, new Retry(/* isCheck= */ false, RecordVersion.NONE));
        next.put(key, new Retry(/* isCheck= */ !ballotOf(key).isAfter(last.ballot), ballotOf(key)));
      }
    }
    before.forEach((key, last) -> {
      if (last.isCheck && ballotOf(key).isAfter(last.ballot)) {
        next.put(key, new Retry(/* isCheck= */ false, ballotOf(key)));
      }
    });
    fruitlessPassCount = next.size() == before.size() ? fruitlessPassCount + 1 : 0;
    retries = Optional.of(next);
  }

  private RecordVersion ballotOf(MapKey key) {
    StoredRecord log = logs.get(key);
    return log == null ? RecordVersion.NONE : log.header().version();
  }

  /** Returns whether all keys are whole, so that only the {@link #completions} are left. */
  public boolean isDone() {
    return retries.filter(Map::isEmpty).isPresent();
  }

  /** Returns whether further passes are unlikely to help, so that the backup has to fail. */
  public boolean isStuck() {
    return fruitlessPassCount >= MAX_FRUITLESS_PASSES;
  }

  /**
   * Returns the missing writes of each key's latest step, if the backup has any other of them. That
   * step was chosen, but the sources may have got only what a read has repaired. Also returns the
   * logs, so that tokens keep increasing and no repeated request is decided again.
   */
  public Map<RecordKey, StoredRecord> completions() {
    Map<RecordKey, StoredRecord> missing = new LinkedHashMap<>();
    logs.forEach((key, state) -> {
      KeyLog log =
          KeyLog.of(key, KeyLog.encodedIn(Optional.of(state)), nowUnixSeconds).orElse(KeyLog.EMPTY);
      Map<RecordKey, StoredRecord> writes = new HashMap<>(log.writes());
      boolean hasStep =
          writes.isEmpty()
              || writes
                  .entrySet()
                  .removeIf(
                      write -> storedStates.contains(stateOf(write.getKey(), write.getValue())));
      if (hasStep) {
        writes.values().removeIf(StoredRecord::isTtlChange);
        writes.forEach((target, write) -> missing.put(target, withPurgePending(target, write)));
      }
      if (state.isLive(nowUnixSeconds)) {
        KeyLog kept = (hasStep ? log : log.withUnknownOutcomes()).withoutWrites();
        missing.put(KeyLog.stateKey(key), kept.stateAt(state.header().version()));
      }
    });
    return missing;
  }

  private static State stateOf(RecordKey key, StoredRecord record) {
    return new State(
        key, record.header(), Hashing.xxh3_64().hashBytesToLong(record.payload().unsafeArray()));
  }

  /**
   * Makes the restored network repeat a map's purge. A finished purge lets the header expire,
   * because a quorum has the tombstones of the hidden fields. The backup may lack those: it may
   * have read that quorum before the purge, and the header from a replica that has missed them.
   */
  private StoredRecord withPurgePending(RecordKey key, StoredRecord record) {
    if (MapHeader.mapOf(key).isEmpty() || !record.isLive(nowUnixSeconds)) {
      return record;
    }
    MapState map = MapState.of(Optional.of(record));
    return map.purge() == MapState.Purge.DONE && !map.header().clearedAt().isNone()
        ? new MapState(map.header(), map.ttl(), MapState.Purge.PENDING)
            .toRecord(record.header().version())
        : record;
  }
}
