package network.wcn.domain.draft;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.operation.InheritedTtls;
import network.wcn.domain.operation.KeyCondition;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.reference.MapTtl;

/**
 * Serves a draft's reads of the stored key, and records them. The update's condition covers exactly
 * these reads, so updates of different fields do not conflict.
 *
 * <p>As in a {@link KeySelection}, <em>named</em> records are those read by name, with the single
 * record at index 0. <em>Leading</em> fields are the first live fields of the map.
 */
final class ReadSet {
  /** How long an update can take from its read to its decision. */
  private static final long MAX_UPDATE_MILLIS = 10_000;

  private final LoadedKey loaded;
  private final KeySnapshot snapshot;

  /** The loaded fields by name; empty for a field that is known to be absent. */
  private final Map<Bytes, Optional<LiveRecord>> loadedFields = new HashMap<>();

  private final Set<Bytes> usedFields = new LinkedHashSet<>();
  private long usedNameBytes;
  private int usedLeadingCount;
  private boolean areLeadingChecked;
  private boolean usesValues;
  private boolean usesVersions;
  private boolean usesStamp;
  private boolean usesTime;
  private Optional<Wanted> missing = Optional.empty();
  private Supplier<List<Bytes>> likelyFields = List::of;

  ReadSet(LoadedKey loaded) {
    this.loaded = loaded;
    this.snapshot = loaded.snapshot();
    // A probe returns no value.
    if (!loaded.selection().probes() || !loaded.selection().hasValues()) {
      snapshot
          .leading()
          .forEach(entry -> loadedFields.put(entry.field(), Optional.of(entry.record())));
    }
    List<Bytes> fields = loaded.selection().fields();
    for (int i = 0; i < fields.size(); i++) {
      loadedFields.put(fields.get(i), snapshot.named().get(i + 1));
    }
  }

  MapKey key() {
    return loaded.selection().key();
  }

  boolean isGuess() {
    return loaded.isGuess();
  }

  long unixMillis() {
    return snapshot.unixMillis();
  }

  void dependOnTime() {
    requireRead();
    usesTime = true;
  }

  Duration doubtAboutTime() {
    return Duration.ofMillis(usesTime ? snapshot.doubtMillis() : 0);
  }

  /** Returns all loaded records. The condition does not cover them. */
  Map<RecordKey, Optional<LiveRecord>> peekAll() {
    Map<RecordKey, Optional<LiveRecord>> all = new HashMap<>();
    all.put(loaded.selection().single(), single());
    loadedFields.forEach((name, record) -> all.put(key().field(name), record));
    return all;
  }

  MapHeader header() {
    return snapshot.header();
  }

  /** Returns what the draft has tried to read but is not loaded. */
  Optional<Wanted> missing() {
    return missing;
  }

  private NotLoadedException notLoaded(Wanted wanted) {
    missing = Optional.of(missing.map(wanted::and).orElse(wanted));
    return new NotLoadedException();
  }

  /** Makes the condition cover values. Throws {@link NotLoadedException} if they were not read. */
  void useValues() {
    if (!loaded.selection().hasValues()) {
      throw notLoaded(Wanted.VALUES);
    }
    usesValues = true;
  }

  /**
   * Makes the condition cover versions. Throws {@link NotLoadedException} if the key's state was
   * predicted instead of read.
   */
  void useVersions() {
    requireRead();
    usesVersions = true;
  }

  /** Throws {@link NotLoadedException} unless the state and its time come from a quorum. */
  private void requireRead() {
    if (loaded.isGuess()) {
      throw notLoaded(Wanted.VERSIONS);
    }
  }

  /**
   * Throws {@link NotLoadedException} if the map's TTL may be outside its header. No field outlives
   * the TTL in a {@linkplain MapTtl note}, so a single field without a TTL rules that out.
   */
  void requireConverted() {
    boolean mayHaveNote =
        header().equals(MapHeader.NONE)
            && sampleExpiration().map(Expiration::isExplicit).orElseGet(() -> !isKnownEmpty());
    if (header().needsConversion(unixMillis()) || (mayHaveNote && !loaded.isConverted())) {
      throw notLoaded(Wanted.CONVERSION);
    }
  }

  /** Returns the key's stamp, and makes the condition cover it. */
  long stamp() {
    if (loaded.isGuess() || !loaded.selection().hasStamp()) {
      throw notLoaded(Wanted.STAMP);
    }
    usesStamp = true;
    return snapshot.stamp();
  }

  Optional<LiveRecord> single() {
    return snapshot.named().getFirst();
  }

  /** Throws {@link NotLoadedException} for all of {@code names} at once if any is not loaded. */
  void require(Collection<Bytes> names) {
    if (!isWholeMapKnown() && !loadedFields.keySet().containsAll(names)) {
      List<Bytes> likely = likelyFields.get();
      Wanted wanted = Wanted.fields(names);
      throw notLoaded(
          likely.stream().anyMatch(wanted.fields()::contains)
              ? wanted.and(Wanted.fields(likely))
              : wanted);
    }
  }

  /** Names fields that a function may go on to use one by one. If it misses one, all are read. */
  void expect(Supplier<List<Bytes>> names) {
    likelyFields = names;
  }

  boolean isWholeMapKnown() {
    return snapshot.isWholeMap() && (!loaded.selection().probes() || snapshot.leading().isEmpty());
  }

  Optional<LiveRecord> field(Bytes name) {
    require(List.of(name));
    usedNameBytes += usedFields.add(name) ? name.size() + KeySelection.FIELD_OVERHEAD_BYTES : 0;
    return peek(name);
  }

  /** Returns a loaded field. The condition does not cover it. */
  Optional<LiveRecord> peek(Bytes name) {
    return loadedFields.getOrDefault(name, Optional.empty());
  }

  /** Returns whether the first field may expire before an update is decided. */
  boolean isFirstFieldExpiring() {
    return !snapshot.leading().isEmpty()
        && snapshot.leading().getFirst().record().expiration().unixMillis()
            < unixMillis() + MAX_UPDATE_MILLIS;
  }

  /**
   * Returns whether a matching field lives longer than a first field that is about to expire, and
   * adds the longest-lived to the condition. It shows that the map exists, without a conflict at
   * each expiry.
   */
  boolean hasFieldThatOutlivesFirst(Predicate<Bytes> matches) {
    if (!isFirstFieldExpiring()) {
      return false;
    }
    ToLongFunction<MapEntry> millis = entry -> entry.record().expiration().unixMillis();
    long firstMillis = millis.applyAsLong(snapshot.leading().getFirst());
    return snapshot.leading().stream()
        .filter(entry -> millis.applyAsLong(entry) > firstMillis && matches.test(entry.field()))
        .max(Comparator.comparingLong(millis))
        .flatMap(entry -> field(entry.field()))
        .isPresent();
  }

  /** Returns whether a live field that was loaded by name matches, and adds it to the condition. */
  boolean hasNamedField(Predicate<Bytes> matches) {
    return findLiveNamed(matches).flatMap(this::field).isPresent();
  }

  private Optional<Bytes> findLiveNamed(Predicate<Bytes> matches) {
    for (Collection<Bytes> names : List.of(usedFields, loaded.selection().fields())) {
      for (Bytes name : names) {
        if (peek(name).isPresent() && matches.test(name)) {
          return Optional.of(name);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the expiration of some live field, if one is loaded. The condition covers it only on a
   * guess, which may come from a replica that has missed a TTL change.
   */
  private Optional<Expiration> sampleExpiration() {
    Optional<Bytes> named = findLiveNamed(unused -> true);
    if (named.isPresent()) {
      return named.flatMap(loaded.isGuess() ? this::field : this::peek).map(LiveRecord::expiration);
    }
    return snapshot.leading().stream()
        .findFirst()
        .flatMap(first -> loaded.isGuess() ? field(first.field()) : Optional.of(first.record()))
        .map(LiveRecord::expiration);
  }

  /** Returns whether the loaded data shows that the map is empty. Never requests more data. */
  boolean isKnownEmpty() {
    return snapshot.isWholeMap() && leading(1).isEmpty();
  }

  /** Returns the names of the first {@code count} live fields, or of all if there are fewer. */
  List<Bytes> leading(int count) {
    requireLeading(count);
    usedLeadingCount = Math.max(usedLeadingCount, count);
    List<Bytes> names = new ArrayList<>();
    leadingEntries(count).forEach(entry -> names.add(entry.field()));
    return names;
  }

  /**
   * Adds the leading fields that were used to the named ones. A delete of the map then spares a
   * plain write that the update has not seen.
   */
  void nameUsedLeadingFields() {
    leadingEntries(usedLeadingCount)
        .forEach(entry -> {
          var unused = field(entry.field());
        });
  }

  private List<MapEntry> leadingEntries(int count) {
    List<MapEntry> all = snapshot.leading();
    return all.size() <= count ? all : all.subList(0, count);
  }

  private void requireLeading(int count) {
    if (count > KeySelection.MAX_MAP_FIELDS + 1) {
      throw KeyTooLargeException.ofFields();
    }
    if (snapshot.leading().size() < count && !snapshot.isWholeMap()) {
      // Some fields may have expired while they were read, so ask for more than before.
      int loadedCount = loaded.selection().leadingCount();
      boolean isSmallReadEnough =
          Math.max(count - 1, loadedCount) < Wanted.SMALL_MAP.leadingCount();
      throw notLoaded(isSmallReadEnough ? Wanted.SMALL_MAP : Wanted.WHOLE_MAP);
    }
    if (!areLeadingChecked && !doNamedAgreeWithLeading()) {
      throw notLoaded(Wanted.NOTHING);
    }
    areLeadingChecked = true;
  }

  /** A plain write or a compare-and-set can come between the scan and the read of a named field. */
  private boolean doNamedAgreeWithLeading() {
    NavigableSet<Bytes> scanned = new TreeSet<>(FieldOrder.INSTANCE);
    snapshot.leading().forEach(entry -> scanned.add(entry.field()));
    for (Bytes name : loaded.selection().fields()) {
      boolean isInScan = snapshot.isWholeMap() || scanned.ceiling(name) != null;
      if (isInScan && scanned.contains(name) != peek(name).isPresent()) {
        return false;
      }
    }
    return true;
  }

  Wanted used() {
    return new Wanted(
        usedFields,
        usesValues,
        usedLeadingCount > 1 ? usedLeadingCount : 0,
        /* versions= */ usesStamp,
        /* conversion= */ false,
        usesStamp);
  }

  int usedFieldCount() {
    return usedFields.size();
  }

  /** Returns {@link KeySelection#sizeBytes} of the condition. */
  long sizeBytes() {
    return key().key().size() + Math.max(0, usedNameBytes - KeySelection.FIELD_OVERHEAD_BYTES);
  }

  /** Returns the condition that everything which was read is unchanged. */
  KeyCondition condition() {
    KeySelection used =
        new KeySelection(
            key(),
            List.copyOf(usedFields),
            usesValues,
            usedLeadingCount,
            /* probes= */ false,
            usesStamp);
    List<Optional<LiveRecord>> named = new ArrayList<>(List.of(single()));
    usedFields.forEach(name -> named.add(peek(name)));
    List<MapEntry> leading = leadingEntries(usedLeadingCount);
    return KeyCondition.of(
        used,
        InheritedTtls.markedIn(
            new KeySnapshot(
                    unixMillis(), header(), named, leading, leading.size() < usedLeadingCount)
                .withStamp(usesStamp ? snapshot.stamp() : 0)),
        usesVersions);
  }

  /** Returns the key after an update, as a guess for the next one. */
  LoadedKey after(
      Optional<LiveRecord> single,
      Function<Bytes, Optional<LiveRecord>> fieldAfter,
      MapHeader header,
      boolean isCleared) {
    boolean isWhole = isCleared || isWholeMapKnown();
    NavigableMap<Bytes, Optional<LiveRecord>> fields = new TreeMap<>(FieldOrder.INSTANCE);
    if (isWhole) {
      loadedFields.keySet().forEach(name -> fields.put(name, fieldAfter.apply(name)));
    }
    if (loaded.isGuess()) {
      loaded.selection().fields().forEach(name -> fields.computeIfAbsent(name, fieldAfter));
    }
    usedFields.forEach(name -> fields.computeIfAbsent(name, fieldAfter));
    List<Optional<LiveRecord>> named = new ArrayList<>();
    named.add(asLoaded(single));
    fields.replaceAll((name, record) -> asLoaded(record));
    List<MapEntry> leading = new ArrayList<>();
    if (isWhole) {
      fields.forEach(
          (name, record) -> record.ifPresent(live -> leading.add(new MapEntry(name, live))));
    } else {
      named.addAll(fields.values());
    }
    List<Bytes> names = isWhole ? List.of() : List.copyOf(fields.keySet());
    return new LoadedKey(
        new KeySelection(
            key(),
            names,
            loaded.selection().hasValues(),
            /* leadingCount= */ 0,
            /* probes= */ false),
        new KeySnapshot(unixMillis(), header, named, leading, isWhole),
        loaded.isConverted(),
        /* isGuess= */ true);
  }

  /** Drops a value that no later step could use, so that more fields fit into the cache. */
  private Optional<LiveRecord> asLoaded(Optional<LiveRecord> record) {
    return loaded.selection().hasValues()
        ? record
        : record.map(live -> new LiveRecord(Bytes.empty(), live.expiration(), live.version()));
  }
}
