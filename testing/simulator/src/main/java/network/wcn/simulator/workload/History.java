package network.wcn.simulator.workload;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordOrder;
import network.wcn.domain.record.StoredRecord;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.World;

/**
 * Records what clients wrote and read, and checks every answer against that history.
 *
 * <p>An answer must show a state of the {@link RecordHistory}, and none below what was <i>known</i>
 * when the read began: acknowledged, or returned by a completed read.
 *
 * <p>In compatible mode, a TTL change can give a stale value the latest version. Freshness is then
 * checked only for <i>strict</i> keys, whose expiration never changes. Any other read may return
 * any value that was written.
 *
 * <p>A TTL change that began when its record was certainly deleted or expired counts as no write at
 * all. So it must not revive a record that was read as expired.
 */
public final class History {
  /** The maximum error of a majority's clocks. */
  private static final long CLOCK_ERROR_SECONDS = 1;

  private final boolean isMixed;

  private final Map<RecordKey, RecordHistory> byKey = new TreeMap<>(RecordOrder.INSTANCE);

  private Predicate<ShardId> isShardLost = _ -> false;

  public History(World world) {
    this.isMixed = !world.chain.isFinalized();
  }

  /**
   * The seconds in which an operation was under way, as any node's clock may show them.
   *
   * @param from first second, inclusive
   * @param to last second, inclusive
   */
  record Window(long from, long to) {}

  /** Returns the window of an operation, widened by the clock error. */
  Window window(long beganSeconds, long endedSeconds) {
    return new Window(beganSeconds - CLOCK_ERROR_SECONDS, endedSeconds + CLOCK_ERROR_SECONDS);
  }

  private RecordHistory historyOf(RecordKey key) {
    return byKey.computeIfAbsent(key, _ -> new RecordHistory());
  }

  /** Returns whether all guarantees apply to a key, although the network is mixed. */
  boolean isStrictInMixedNetwork(Bytes key) {
    return isMixed && key.equals(SimulatedKeys.key(0));
  }

  /**
   * Returns whether this is the strict key that the workload of a mixed network also deletes. All
   * guarantees apply to it, except that its replicas need not converge.
   */
  boolean isDeletedInMixedNetwork(Bytes key) {
    return isMixed && key.equals(SimulatedKeys.key(1));
  }

  private boolean isStrict(RecordKey key) {
    return !isMixed || isStrictInMixedNetwork(key.key()) || isDeletedInMixedNetwork(key.key());
  }

  /** Records the start of an operation. A write may take effect from this moment on. */
  ExpectedAnswer begin(Operation operation, long nowSeconds) {
    if (operation instanceof Operation.Write write && write.incoming().isPresent()) {
      RecordHistory recordHistory = historyOf(write.recordKey());
      StoredRecord incoming = write.incoming().get();
      if (write instanceof Operation.SetExp) {
        recordHistory.issueTtlChange(
            incoming.header(), known(write.recordKey()), window(nowSeconds, nowSeconds));
      } else {
        recordHistory.issue(incoming);
      }
    }
    return new ExpectedAnswer(this, operation, nowSeconds);
  }

  /**
   * Records an acknowledged write. A TTL change is certain to have applied only if its record was
   * live.
   */
  void onAcknowledged(Operation.Write write, Optional<StoredRecord> knownBefore, Window window) {
    RecordHistory recordHistory = historyOf(write.recordKey());
    if (!(write instanceof Operation.SetExp)) {
      write.incoming().ifPresent(recordHistory::acknowledge);
    } else if (!recordHistory.mayBeDead(knownBefore, window)) {
      recordHistory.acknowledgeTtlChange(
          write.incoming().orElseThrow().header(), knownBefore.orElseThrow());
    }
  }

  /** Returns the oldest state of {@code key} that a read which begins now may return. */
  public Optional<StoredRecord> known(RecordKey key) {
    return isStrict(key) ? historyOf(key).known() : Optional.empty();
  }

  /** Sets the shards in which no read may be answered, because too many replicas have lost them. */
  public void forbidReads(Predicate<ShardId> isLost) {
    isShardLost = isLost;
  }

  /** Fails if {@code answered} is a read of a lost shard. */
  void checkReadable(Operation answered) {
    if (answered instanceof Operation.Read && isShardLost.test(ShardId.of(answered.key()))) {
      throw new SimulationException(Guarantee.KNOWN_LOSS_STOPS_READS, answered + " was answered");
    }
  }

  /** Returns whether any write was acknowledged or read. */
  public boolean hasKnownWrite() {
    return keys().stream().anyMatch(key -> known(key).isPresent());
  }

  public boolean hasKnownWriteIn(ShardId shard) {
    return keys().stream()
        .anyMatch(key -> ShardId.of(key.key()).equals(shard) && known(key).isPresent());
  }

  /** Records that disks were lost, and that only {@code stored} is left of {@code key}. */
  public void keepOnly(RecordKey key, List<StoredRecord> stored) {
    historyOf(key).keepOnly(stored);
  }

  public Collection<RecordKey> keys() {
    return byKey.keySet();
  }

  /** Returns all fields of {@code map} that were ever written, in field order. */
  Collection<Bytes> fields(MapKey map) {
    Map<Bytes, RecordKey> fields = new TreeMap<>(FieldOrder.INSTANCE);
    for (RecordKey key : byKey.keySet()) {
      if (key instanceof RecordKey.Field field && field.map().equals(map)) {
        fields.put(field.field(), key);
      }
    }
    return fields.keySet();
  }

  /**
   * Fails unless {@code seen} is a possible answer to a read of {@code key}. {@code known} is the
   * result of {@link #known} at the start of that read.
   */
  void checkRead(
      RecordKey key, Optional<StoredRecord> known, Optional<LiveRecord> seen, Window window) {
    RecordHistory recordHistory = historyOf(key);
    Optional<StoredRecord> state =
        seen.flatMap(live ->
            isMixed
                ? recordHistory.stateWithContentOf(live, known)
                : recordHistory.stateOf(live, known, window));
    // Reads are monotonic, so the state that was read counts as acknowledged.
    state.ifPresent(recordHistory::acknowledge);
    boolean wasNeverWritten = seen.filter(live -> !recordHistory.wasWritten(live)).isPresent();
    if (state.isPresent()
        || (seen.isEmpty() && recordHistory.mayBeDead(known, window))
        || (!isStrict(key) && !wasNeverWritten)) {
      return;
    }
    Guarantee broken =
        wasNeverWritten
            ? Guarantee.ANSWERS_ARE_VALID
            : violatedGuarantee(seen.isPresent(), known, window);
    throw new SimulationException(
        broken,
        "A read of " + key + " answered " + seen + " although " + known + " was known before");
  }

  /** Returns which guarantee a wrong answer violates. */
  private static Guarantee violatedGuarantee(
      boolean isLive, Optional<StoredRecord> known, Window window) {
    if (!isLive) {
      return Guarantee.WRITES_ARE_DURABLE;
    }
    boolean wasLive = known.filter(record -> record.isLive(window.from())).isPresent();
    return wasLive ? Guarantee.READS_ARE_MONOTONIC : Guarantee.DELETED_STAYS_DELETED;
  }

  /** Fails unless {@code seen} is the expiration of a record that a read may find. */
  void checkExpiration(
      RecordKey key, Optional<StoredRecord> known, Optional<Expiration> seen, Window window) {
    RecordHistory recordHistory = historyOf(key);
    boolean possible =
        seen.map(expiration ->
                isStrict(key)
                    ? recordHistory.mayExpire(expiration, known, window)
                    : recordHistory.hasHad(expiration))
            .orElseGet(() -> recordHistory.mayBeDead(known, window));
    if (!possible) {
      throw new SimulationException(
          violatedGuarantee(seen.isPresent(), known, window),
          "the expiration of %s was read as %s although %s was known".formatted(key, seen, known));
    }
  }

  /** Fails unless a count of live fields is possible. */
  void checkCardinality(
      MapKey map, Map<Bytes, Optional<StoredRecord>> known, long seen, Window window) {
    long minCount = 0;
    long maxCount = 0;
    for (Bytes field : fields(map)) {
      RecordHistory recordHistory = historyOf(map.field(field));
      Optional<StoredRecord> knownAtStart = known.getOrDefault(field, Optional.empty());
      minCount += isMixed || recordHistory.mayBeDead(knownAtStart, window) ? 0 : 1;
      maxCount += isMixed || recordHistory.mayBeLive(knownAtStart, window) ? 1 : 0;
    }
    if (seen < minCount || seen > maxCount) {
      throw new SimulationException(
          Guarantee.ANSWERS_ARE_VALID,
          "a map of " + minCount + " to " + maxCount + " live fields was counted as " + seen);
    }
  }

  /** Fails unless a page is possible: correct entries, in order, without a gap. */
  void checkPage(
      Operation.HScan scan, Map<Bytes, Optional<StoredRecord>> known, MapPage page, Window window) {
    if (page.entries().size() > Math.max(1, scan.count())) {
      throw new SimulationException(
          Guarantee.ANSWERS_ARE_VALID,
          "a page of " + scan.count() + " has " + page.entries().size() + " entries");
    }
    Bytes last = scan.cursor().orElse(null);
    Map<Bytes, LiveRecord> entries = new LinkedHashMap<>();
    for (MapEntry entry : page.entries()) {
      if (last != null && FieldOrder.INSTANCE.compare(entry.field(), last) <= 0) {
        throw new SimulationException(
            Guarantee.ANSWERS_ARE_VALID, "a page is out of order at field " + entry.field());
      }
      last = entry.field();
      entries.put(entry.field(), entry.record());
    }
    if (page.hasNext() && page.entries().isEmpty()) {
      throw new SimulationException(
          Guarantee.ANSWERS_ARE_VALID, "an empty page of " + scan.mapKey() + " promises more");
    }
    for (Bytes field : fields(scan.mapKey())) {
      boolean isAfterCursor =
          scan.cursor().isEmpty() || FieldOrder.INSTANCE.compare(field, scan.cursor().get()) > 0;
      boolean isWithinPage =
          !page.hasNext() || (last != null && FieldOrder.INSTANCE.compare(field, last) <= 0);
      if (isAfterCursor && isWithinPage) {
        Optional<LiveRecord> seen = Optional.ofNullable(entries.get(field));
        checkRead(
            scan.mapKey().field(field), known.getOrDefault(field, Optional.empty()), seen, window);
      }
    }
  }

  /** Returns whether the network has begun in compatible mode. */
  boolean isMixed() {
    return isMixed;
  }
}
