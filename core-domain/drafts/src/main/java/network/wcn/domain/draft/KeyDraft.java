package network.wcn.domain.draft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.CountedTtls;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.operation.KeyCondition;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.record.TtlPolicy;
import network.wcn.domain.replication.ReplicaClocks;
import network.wcn.domain.replication.admission.RequestLimits;

/**
 * One key in memory, between the read and the write of an atomic update: its single record, and the
 * map with the same key. Changes are visible to later calls on the draft, and are stored all
 * together or not at all.
 *
 * <p>Only a part of the key may have been read. A method that needs more throws {@link
 * NotLoadedException}, after which the client reads that part and starts over with a new draft. Not
 * thread-safe.
 *
 * @see "docs/internals/atomic-keys.md"
 */
public final class KeyDraft {
  /** An estimate of the objects that record the use and the edit of one field. */
  private static final int FIELD_HEAP_BYTES = 256;

  private static final long MAX_ESTIMATE_ERROR_MILLIS =
      ReplicaClocks.SKEW_MILLIS + KeyCondition.MAX_ESTIMATE_AGE_MILLIS;

  final ReadSet reads;
  final ValueCodec codec;
  final DraftLimits limits;

  /** The last {@link StepTime} that was used on this draft, or 0. */
  long lastStepUnixMicros;

  private final Duration maxTtl;
  private final MapDraft map;
  private final Map<Bytes, KeyChange.Edit> fieldEdits = new LinkedHashMap<>();
  private final CountedTtls.Collector ttls = new CountedTtls.Collector();
  private Optional<KeyChange.Edit> singleEdit = Optional.empty();
  private long fieldValueBytes;

  /** Whether a function has compared the time with an expiration that it has not counted. */
  private boolean hasUsedEstimate;

  /** Whether a function has asked for any part of the key. */
  private boolean isUsed;

  /** Whether the key was replaced before that, so that nothing depends on what it held. */
  private boolean isBlind;

  /**
   * An update to send.
   *
   * @param after the predicted state of the key once the update is applied
   */
  public record Result(KeyCondition condition, KeyChange change, LoadedKey after) {
    /** Returns {@link #after} with the expirations that the replicas have given to its TTLs. */
    public LoadedKey after(Answer.Decided applied) {
      return applied.countedFromMillis() == 0
          ? after
          : new LoadedKey(
              after.selection(),
              change.ttls().countFrom(applied.countedFromMillis(), after.snapshot()),
              after.isConverted(),
              after.isGuess());
    }
  }

  /** Creates a draft without changes. {@code maxTtl} is the network's maximum TTL. */
  public KeyDraft(LoadedKey loaded, ValueCodec codec, Duration maxTtl) {
    this(loaded, codec, maxTtl, DraftLimits.DEFAULT);
  }

  KeyDraft(LoadedKey loaded, ValueCodec codec, Duration maxTtl, DraftLimits limits) {
    this.limits = limits;
    this.reads = new ReadSet(loaded);
    this.codec = codec;
    this.maxTtl = maxTtl;
    this.map = new MapDraft(this);
  }

  /** Returns the time of the network, which is fixed for this draft. The update needs a read. */
  public long nowUnixMillis() {
    dependOnTime();
    return reads.unixMillis();
  }

  /** Makes the update's result depend on the time, which must then come from a read. */
  public void dependOnTime() {
    reads.dependOnTime();
  }

  /**
   * Like {@link #nowUnixMillis}, but needs no read, and may be off by {@link
   * KeyCondition#MAX_ESTIMATE_AGE_MILLIS}.
   */
  public long roughUnixMillis() {
    return reads.unixMillis();
  }

  /**
   * Returns whether {@code expiration} has passed. If an estimate cannot tell, this needs a read.
   */
  public boolean isPast(Expiration expiration) {
    long agoMillis = roughUnixMillis() - expiration.unixMillis();
    hasUsedEstimate |=
        agoMillis > -MAX_ESTIMATE_ERROR_MILLIS && agoMillis < 0 && !ttls.has(expiration);
    return agoMillis > MAX_ESTIMATE_ERROR_MILLIS
        || (agoMillis >= 0 && expiration.unixMillis() <= nowUnixMillis());
  }

  /** Returns the milliseconds until {@code end}, by {@link #roughUnixMillis}. */
  public long millisUntil(Expiration end) {
    hasUsedEstimate |= !ttls.has(end);
    return end.unixMillis() - roughUnixMillis();
  }

  /**
   * Returns {@code end}, which the caller has counted from {@link #roughUnixMillis}. If this draft
   * rests on a guess, the replicas count the TTL again from their time.
   */
  public Expiration asTtl(Expiration end) {
    return asTtl(end, end.unixMillis() - roughUnixMillis());
  }

  private Expiration asTtl(Expiration end, long ttlMillis) {
    return reads.isGuess() ? ttls.add(end, ttlMillis) : end;
  }

  /** Returns the single record with this key, which is not part of the map. */
  public RecordDraft single() {
    isUsed = true;
    return new RecordDraft(
        this,
        new RecordKey.Single(reads.key().namespace(), reads.key().key()),
        /* hasOwnTtl= */ false);
  }

  public MapDraft map() {
    isUsed = true;
    return map;
  }

  /**
   * Returns the map as a sorted set. Without a TTL of the map, it stays until it is deleted.
   *
   * @throws IllegalStateException if the map exists and has another type
   */
  public SortedSetDraft sortedSet() {
    return sortedSet(Expiration.NEVER);
  }

  /**
   * Like {@link #sortedSet()}, for a set that expires once nothing has been added for {@code
   * defaultTtl}. A network with a maximum TTL needs this to create a set.
   */
  public SortedSetDraft sortedSet(Duration defaultTtl) {
    return sortedSet(expirationAfter(defaultTtl));
  }

  /** Like {@link #sortedSet(Duration)}, with the time at which that default TTL ends. */
  public SortedSetDraft sortedSet(Expiration defaultExpiration) {
    return new SortedSetDraft(this, Expiration.ofDefault(defaultExpiration.unixSeconds()));
  }

  /**
   * Deletes the single record and the map. Even an absent single record gets a tombstone, because a
   * plain write that has failed could still take effect.
   */
  public void delete() {
    map().delete();
    singleEdit = Optional.of(new KeyChange.Delete(/* cancelsFailedWrites= */ true));
  }

  /** Deletes the map, and stores the single record. An update that begins so needs no read. */
  public void replace(Bytes value, Expiration expiration) {
    boolean isFirstUse = !isUsed;
    map().delete();
    single().set(value, expiration);
    isBlind |= isFirstUse && singleEdit.orElse(null) instanceof KeyChange.Put;
  }

  /**
   * Returns a number that changes with every write or expiry of any part of the key. Deletes show
   * in it for {@link KeySnapshot#STAMP_MEMORY}. It is 0 if a node of an earlier release has
   * answered.
   */
  public long stamp() {
    isUsed = true;
    long stored = reads.stamp();
    // An earlier function may have changed this draft.
    return isChanged() && stored != 0 ? stored + 2 : stored;
  }

  /** Returns whether the update holds whatever the key's state was. */
  public boolean replacesKey() {
    return isBlind && fieldEdits.isEmpty() && singleEdit.orElse(null) instanceof KeyChange.Put;
  }

  Expiration expirationAfter(Duration ttl) {
    TimeToLive checked = new TimeToLive(ttl, maxTtl);
    return asTtl(checked.expirationFrom(roughUnixMillis() * 1_000), checked.millis());
  }

  /**
   * Enforces the maximum TTL. An expiration is shortened if it may have been counted from a clock
   * that is ahead of this draft's, or if it is a default from before the owner lowered the limit.
   * Any other throws here, so that it cannot fail the other updates in the same request: nobody has
   * asked for its record to expire sooner.
   */
  Expiration withinMaxTtl(Expiration wanted, Optional<Expiration> old) {
    Expiration maxExpiration =
        new TimeToLive(maxTtl, maxTtl).expirationFrom(roughUnixMillis() * 1_000);
    if (wanted.unixSeconds() <= maxExpiration.unixSeconds() + 1) {
      return wanted;
    }
    Expiration mapExpiration = reads.header().expiration();
    boolean isExistingDefault =
        wanted.isDefault()
            && (old.filter(wanted::equals).isPresent()
                || (mapExpiration.isExplicit() && mapExpiration.equals(wanted)));
    if (!isExistingDefault && TtlPolicy.isFarAfter(wanted, maxExpiration)) {
      throw new TtlTooLongException(maxTtl);
    }
    return wanted.isExplicit() ? maxExpiration : Expiration.ofDefault(maxExpiration.unixSeconds());
  }

  /** See {@link RecordDraft#withDefaultTtl}. */
  Expiration withDefaultTtl(Expiration wanted) {
    return wanted.equals(Expiration.NEVER)
        ? new TtlPolicy(maxTtl, maxTtl, /* shortensTtls= */ false)
            .defaultExpiration(roughUnixMillis())
        : wanted;
  }

  Optional<KeyChange.Edit> editOf(RecordKey key) {
    return key instanceof RecordKey.Field field
        ? Optional.ofNullable(fieldEdits.get(field.field()))
        : singleEdit;
  }

  void edit(RecordKey key, KeyChange.Edit edit) {
    switch (key) {
      case RecordKey.Field field -> {
        Optional<KeyChange.Edit> replaced =
            Optional.ofNullable(fieldEdits.put(field.field(), edit));
        fieldValueBytes += valueBytes(Optional.of(edit)) - valueBytes(replaced);
      }
      case RecordKey.Single unused -> singleEdit = Optional.of(edit);
    }
    checkSize();
  }

  private static long valueBytes(Optional<KeyChange.Edit> edit) {
    return edit.orElse(null) instanceof KeyChange.Put put ? put.value().size() : 0;
  }

  Map<Bytes, KeyChange.Edit> fieldEdits() {
    return fieldEdits;
  }

  void dropFieldEdits() {
    fieldEdits.clear();
    fieldValueBytes = 0;
  }

  /**
   * Returns what has to be read before the application's update function is run again, or empty if
   * the function had all the data that it needed.
   */
  public Optional<Wanted> missing() {
    return reads.missing().or(() -> Optional.of(Wanted.VERSIONS).filter(unused -> hasTwoTimes()));
  }

  /** Time stands still in a step, so it cannot use both an estimate and the replicas' time. */
  private boolean hasTwoTimes() {
    if (!hasUsedEstimate || !reads.isGuess()) {
      return false;
    }
    return Stream.concat(singleEdit.stream(), fieldEdits.values().stream())
            .anyMatch(edit -> edit.newExpiration().filter(ttls::has).isPresent())
        || map.headerEdit().filter(edit -> ttls.has(edit.expiration())).isPresent();
  }

  /** Returns the parts of the key that update functions have read, as a hint for the next read. */
  public Wanted used() {
    return reads.used();
  }

  /** Returns an action that undoes all later changes. Later reads remain part of the condition. */
  public Runnable savepoint() {
    Map<Bytes, KeyChange.Edit> savedFields = new LinkedHashMap<>(fieldEdits);
    Optional<KeyChange.Edit> savedSingle = singleEdit;
    long savedBytes = fieldValueBytes;
    boolean wasBlind = isBlind;
    Runnable restoreMap = map.savepoint();
    return () -> {
      fieldEdits.clear();
      fieldEdits.putAll(savedFields);
      singleEdit = savedSingle;
      fieldValueBytes = savedBytes;
      isBlind = wasBlind;
      restoreMap.run();
    };
  }

  public boolean isChanged() {
    return singleEdit.isPresent() || !fieldEdits.isEmpty() || map.headerEdit().isPresent();
  }

  /** Returns whether the changes leave a value that has no TTL, and whose map has none either. */
  public boolean writesWithoutTtl() {
    return singleEdit.filter(KeyDraft::lacksTtl).isPresent()
        || (fieldEdits.values().stream().anyMatch(KeyDraft::lacksTtl)
            && !map.expiration().isExplicit())
        || map.headerEdit()
            .filter(edit -> edit.changesTtl() && !edit.expiration().isExplicit())
            .isPresent();
  }

  private static boolean lacksTtl(KeyChange.Edit edit) {
    return edit.newExpiration().filter(end -> !end.isExplicit()).isPresent();
  }

  /**
   * Checks that the update fits into one request. The draft does so itself whenever it grows.
   *
   * @throws KeyTooLargeException if it does not
   */
  public void checkSize() {
    if (reads.usedFieldCount() > KeySelection.MAX_NAMED_FIELDS) {
      throw KeyTooLargeException.ofFields();
    }
    if (sizeBytes() > RequestLimits.MAX_COMPARE_AND_SET_BYTES) {
      throw KeyTooLargeException.ofBytes();
    }
  }

  private long sizeBytes() {
    return reads.sizeBytes() + fieldValueBytes + valueBytes(singleEdit);
  }

  /** Returns an estimate of the memory that this draft holds in addition to the loaded key. */
  public long heapBytes() {
    return sizeBytes() + (long) reads.usedFieldCount() * FIELD_HEAP_BYTES;
  }

  /** Returns the update that stores this draft's changes. */
  public Result result() {
    KeyCondition condition = reads.condition();
    List<Optional<KeyChange.Edit>> edits = new ArrayList<>(List.of(singleEdit));
    for (Bytes name : condition.selection().fields()) {
      edits.add(Optional.ofNullable(fieldEdits.get(name)));
    }
    Optional<KeyChange.HeaderEdit> header = map.headerEdit();
    KeyChange change = new KeyChange(edits, header, replacesKey(), ttls.toTtls());
    return new Result(
        reads.isGuess() ? condition.withEstimatedTime() : condition,
        change,
        reads.after(
            single().current(),
            this::fieldAfter,
            header.map(KeyDraft::headerAfter).orElseGet(reads::header),
            header.filter(KeyChange.HeaderEdit::clearsFields).isPresent()));
  }

  private Optional<LiveRecord> fieldAfter(Bytes name) {
    return RecordDraft.edited(
        map.afterMapEdits(reads.peek(name)), Optional.ofNullable(fieldEdits.get(name)));
  }

  private static MapHeader headerAfter(KeyChange.HeaderEdit edit) {
    return MapHeader.forClients(
        edit.type(),
        edit.expiration(),
        edit.replacedExpiration().isPresent() && edit.expiration().isExplicit());
  }
}
