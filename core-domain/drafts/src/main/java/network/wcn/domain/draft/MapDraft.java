package network.wcn.domain.draft;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.map.MapType;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.RecordVersion;

/**
 * The map of a {@link KeyDraft}. As a Redis hash does, it exists while it has a field, and loses
 * its TTL with the last one.
 *
 * <p>Deleting the map, or changing its TTL, is one edit of its {@link MapHeader}.
 */
public final class MapDraft {
  /**
   * The state of the map's header in this draft.
   *
   * @param storedExpiration the map's expiration before this draft
   * @param isCleared whether the update deletes all stored fields
   * @param changesTtl whether the update changes the map's TTL
   */
  private record HeaderState(
      MapType type,
      Expiration expiration,
      Expiration storedExpiration,
      boolean isCleared,
      boolean changesTtl) {
    HeaderState(MapType type, Expiration stored) {
      this(type, stored, stored, /* isCleared= */ false, /* changesTtl= */ false);
    }

    HeaderState emptied(boolean clears) {
      return new HeaderState(
          MapType.HASH, Expiration.NEVER, storedExpiration, clears, /* changesTtl= */ false);
    }

    HeaderState with(MapType nextType, Expiration next) {
      return new HeaderState(nextType, next, storedExpiration, isCleared, changesTtl);
    }
  }

  private final KeyDraft draft;
  private final ReadSet reads;

  /** Absent until it is first needed, because finding it may take further reads. */
  private Optional<HeaderState> headerState = Optional.empty();

  private boolean isChanged;

  MapDraft(KeyDraft draft) {
    this.draft = draft;
    this.reads = draft.reads;
  }

  /** Returns an action that restores the current header. */
  Runnable savepoint() {
    Optional<HeaderState> savedHeader = headerState;
    boolean wasChanged = isChanged;
    return () -> {
      headerState = savedHeader;
      isChanged = wasChanged;
    };
  }

  public RecordDraft field(Bytes name) {
    return new RecordDraft(draft, reads.key().field(name), /* hasOwnTtl= */ false);
  }

  /**
   * Returns a field whose TTL is independent of the map's, as in Redis. Its expiration may be later
   * than the map's, and is {@link Expiration#NEVER} if it only follows the map.
   */
  public RecordDraft fieldWithOwnTtl(Bytes name) {
    return new RecordDraft(draft, reads.key().field(name), /* hasOwnTtl= */ true);
  }

  public RecordDraft field(String name) {
    return field(Bytes.utf8(name));
  }

  /** Declares that these fields will be used, so that they are all read at once. */
  public void load(Collection<Bytes> names) {
    reads.require(names);
  }

  /** Returns a stored field after this draft's delete or TTL change of the map. */
  Optional<LiveRecord> stored(Bytes name) {
    Optional<LiveRecord> loaded = reads.field(name);
    draft.checkSize();
    return afterMapEdits(loaded);
  }

  Optional<LiveRecord> afterMapEdits(Optional<LiveRecord> loaded) {
    Optional<LiveRecord> stored = loaded.filter(unused -> !isCleared());
    return headerState
        .filter(HeaderState::changesTtl)
        .flatMap(unused ->
            stored
                .filter(field -> !field.expiration().isExplicit())
                .map(field ->
                    new LiveRecord(field.value(), inheritedExpiration(), RecordVersion.NONE)))
        .or(() -> stored);
  }

  /**
   * Restores the millisecond of a field's expiration, which it lacks if it follows the map's TTL.
   */
  Expiration withMapMillisecond(Expiration fieldExpiration) {
    Expiration mapExpiration =
        headerState.map(HeaderState::expiration).orElse(reads.header().expiration());
    return fieldExpiration.isDefault()
            && mapExpiration.isExplicit()
            && fieldExpiration.equals(mapExpiration)
        ? mapExpiration
        : fieldExpiration;
  }

  /** Returns a field's expiration, or {@link Expiration#NEVER} if it follows the map's TTL. */
  Expiration ownExpiration(Expiration fieldExpiration) {
    return fieldExpiration.isExplicit() || !expiration().isExplicit()
        ? fieldExpiration
        : Expiration.NEVER;
  }

  private boolean isCleared() {
    return headerState.filter(HeaderState::isCleared).isPresent();
  }

  /** Returns whether the map has a field. */
  public boolean exists() {
    return draft.fieldEdits().values().stream()
            .anyMatch(edit -> !(edit instanceof KeyChange.Delete))
        || (!isCleared() && hasUneditedField());
  }

  private boolean hasUneditedField() {
    Predicate<Bytes> isUnedited = name -> !draft.fieldEdits().containsKey(name);
    if (reads.hasNamedField(isUnedited) || reads.hasFieldThatOutlivesFirst(isUnedited)) {
      return true;
    }
    // The first live field usually decides this, however many fields were deleted.
    List<Bytes> first = reads.leading(1);
    return !first.isEmpty()
        && (isUnedited.test(first.getFirst())
            || reads.leading(countEditedStoredFields() + 1).stream().anyMatch(isUnedited));
  }

  private int countEditedStoredFields() {
    return (int)
        draft.fieldEdits().keySet().stream().filter(name -> reads.field(name).isPresent()).count();
  }

  /**
   * Returns the names of all fields, in the order of a scan.
   *
   * @throws KeyTooLargeException if there are more than {@link KeySelection#MAX_MAP_FIELDS}
   */
  public List<Bytes> names() {
    List<Bytes> names = firstNames(draft.limits.stepFields() + 1);
    if (names.size() > draft.limits.stepFields()) {
      throw KeyTooLargeException.ofFields();
    }
    return names;
  }

  /** Returns the names of the first {@code count} fields, or of all if there are fewer. */
  public List<Bytes> firstNames(int count) {
    NavigableSet<Bytes> names = new TreeSet<>(FieldOrder.INSTANCE);
    if (!isCleared()) {
      int needed = count + countEditedStoredFields();
      names.addAll(reads.leading(Math.min(needed, draft.limits.stepFields() + 1)));
      if (needed > names.size() && names.size() > draft.limits.stepFields()) {
        throw KeyTooLargeException.ofFields();
      }
    }
    draft
        .fieldEdits()
        .forEach((name, edit) -> {
          if (edit instanceof KeyChange.Delete) {
            names.remove(name);
          } else {
            names.add(name);
          }
        });
    return names.stream().limit(count).toList();
  }

  /** Returns the map's type, which is {@link MapType#HASH} if it does not exist. */
  public MapType type() {
    return headerState.isPresent() || reads.header().type().needsHeader()
        ? headerState().type
        : MapType.HASH;
  }

  /** Returns whether the map exists and holds the members of a set. */
  public boolean isSet() {
    return type() == MapType.SET;
  }

  /** Gives the map a type if it does not exist. A field must be written next. */
  void createIfAbsent(MapType type, Expiration defaultExpiration) {
    if (type() != type && !exists()) {
      headerState = Optional.of(headerState().with(type, defaultExpiration));
    }
  }

  /** Adds a set member. If the map does not exist, it is created as a set. */
  public void addMember(Bytes member, Expiration defaultExpiration) {
    createIfAbsent(MapType.SET, defaultExpiration);
    field(member).set(Bytes.empty(), defaultExpiration);
    afterDelete();
  }

  /** Returns when the map expires, or {@link Expiration#NEVER} if it has no TTL. */
  public Expiration expiration() {
    return headerState().expiration.isExplicit() ? headerState().expiration : Expiration.NEVER;
  }

  private HeaderState headerState() {
    if (headerState.isEmpty()) {
      reads.requireConverted();
      MapHeader stored = reads.header();
      boolean hasTypeOrTtl =
          (stored.type().needsHeader() || stored.expiration().isExplicit())
              && !stored.hasExpired(draft.roughUnixMillis())
              && exists();
      headerState =
          Optional.of(
              hasTypeOrTtl
                  ? new HeaderState(stored.type(), stored.expiration())
                  : new HeaderState(MapType.HASH, Expiration.NEVER));
    }
    return headerState.orElseThrow();
  }

  /**
   * Loads the header. Must be called before a field is changed, because the header depends on
   * whether the map existed.
   */
  void beforeChange() {
    HeaderState unused = headerState();
    isChanged = true;
  }

  /**
   * Prepares the write of a field, and returns the expiration to write.
   *
   * @param isOwnTtl whether an expiration that equals the map's is the field's own. Otherwise it
   *     has been read from a field that follows the map
   */
  Expiration prepareFieldWrite(Expiration wanted, boolean isOwnTtl) {
    beforeChange();
    HeaderState state = headerState();
    if (state.expiration.isExplicit()) {
      boolean isOfMap =
          !isOwnTtl && wanted.isExact() && wanted.unixMillis() == state.expiration.unixMillis();
      return wanted.isExplicit() && !isOfMap ? wanted : inheritedExpiration();
    }
    if (state.type.needsHeader() && wanted.compareTo(state.expiration) > 0) {
      headerState = Optional.of(state.with(state.type, Expiration.ofDefault(wanted.unixSeconds())));
    }
    return wanted;
  }

  /** Returns the expiration for a field that has no TTL of its own. */
  private Expiration inheritedExpiration() {
    return Expiration.ofDefault(headerState().expiration.unixSeconds());
  }

  /** Resets the TTL and the type of a map that has lost its last field. */
  void afterDelete() {
    HeaderState state = headerState();
    if ((state.type.needsHeader() || state.expiration.isExplicit()) && !exists()) {
      headerState = Optional.of(state.emptied(state.isCleared));
    }
  }

  /** Lets the whole map expire after {@code ttl}; see {@link #expire(Expiration)}. */
  public void expire(Duration ttl) {
    expire(Expiration.ofUnixMillis(draft.expirationAfter(ttl).unixMillis()));
  }

  /**
   * Changes the TTL of the whole map, if it exists. A field lives until the earlier of its own TTL
   * and the map's.
   *
   * @param expiration one that is not {@linkplain Expiration#isExplicit explicit} removes the TTL
   */
  public void expire(Expiration expiration) {
    if (draft.isPast(expiration)) {
      delete();
      return;
    }
    if (!exists()) {
      return;
    }
    beforeChange();
    HeaderState old = headerState();
    List<Bytes> fieldsToUpdate =
        List.copyOf(draft.fieldEdits().keySet()).stream()
            .filter(name ->
                field(name)
                    .current()
                    .filter(edited -> !edited.expiration().isExplicit())
                    .isPresent())
            .toList();
    Expiration allowed = draft.withinMaxTtl(expiration, Optional.of(old.expiration));
    headerState =
        Optional.of(
            new HeaderState(
                old.type,
                // A field that is written back would keep any other form as a TTL of its own.
                allowed.isExplicit() ? Expiration.ofUnixMillis(allowed.unixMillis()) : allowed,
                old.storedExpiration,
                old.isCleared,
                /* changesTtl= */ true));
    fieldsToUpdate.forEach(
        name -> field(name).expire(expiration.isExplicit() ? inheritedExpiration() : expiration));
  }

  /** Deletes all fields, whatever their number. */
  public void delete() {
    if (!exists()) {
      return;
    }
    beforeChange();
    reads.nameUsedLeadingFields();
    draft.dropFieldEdits();
    headerState = Optional.of(headerState().emptied(/* clears= */ true));
  }

  /** Returns the edit of the header, if this draft has changed the map and the header with it. */
  Optional<KeyChange.HeaderEdit> headerEdit() {
    MapHeader stored = reads.header();
    return headerState
        .filter(unused -> isChanged)
        .filter(state ->
            state.isCleared
                || state.changesTtl
                || state.type != stored.type()
                || keptExpirationMillis(state.type, state.expiration)
                    != keptExpirationMillis(stored.type(), stored.expiration()))
        .map(state ->
            new KeyChange.HeaderEdit(
                state.type,
                state.expiration,
                state.isCleared,
                Optional.of(state.storedExpiration).filter(unused -> state.changesTtl)));
  }

  /**
   * Returns the expiration by which headers are compared. A default TTL counts as no TTL, unless
   * the map is a set or a sorted set.
   */
  private static long keptExpirationMillis(MapType type, Expiration expiration) {
    return (type.needsHeader() || expiration.isExplicit() ? expiration : Expiration.NEVER)
        .unixMillis();
  }
}
