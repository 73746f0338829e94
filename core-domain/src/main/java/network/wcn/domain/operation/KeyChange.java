package network.wcn.domain.operation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.MapType;
import network.wcn.domain.record.Expiration;

/**
 * What an atomic update writes to one key. The coordinator chooses the versions.
 *
 * @param named one for each of {@link KeySelection#named}; empty where nothing is written
 * @param replacesKey whether the single record takes the place of whatever the key holds. The
 *     update's condition then need not hold
 * @param ttls the expirations that stand for a TTL
 */
public record KeyChange(
    List<Optional<Edit>> named,
    Optional<HeaderEdit> header,
    boolean replacesKey,
    CountedTtls ttls) {
  /** A write to one record. */
  public sealed interface Edit {
    /** Returns the expiration that the record gets; empty for a delete. */
    default Optional<Expiration> newExpiration() {
      return switch (this) {
        case Put put -> Optional.of(put.expiration);
        case Expire change -> Optional.of(change.expiration);
        case Delete unused -> Optional.empty();
      };
    }
  }

  public record Put(Bytes value, Expiration expiration) implements Edit {}

  /** Changes the expiration of a live record. */
  public record Expire(Expiration expiration) implements Edit {}

  /**
   * Deletes a record.
   *
   * @param cancelsFailedWrites whether the tombstone is dated late enough to also replace plain
   *     writes that have failed, and could still take effect
   */
  public record Delete(boolean cancelsFailedWrites) implements Edit {}

  /**
   * Replaces the map's header. This is ordered before the edits of named fields.
   *
   * @param clearsFields whether all fields are deleted
   * @param replacedExpiration the map's previous expiration; present if the map's TTL changes
   */
  public record HeaderEdit(
      MapType type,
      Expiration expiration,
      boolean clearsFields,
      Optional<Expiration> replacedExpiration) {
    public boolean changesTtl() {
      return replacedExpiration.isPresent() || expiration.isExplicit();
    }
  }

  public KeyChange {
    named = List.copyOf(named);
  }

  public KeyChange(List<Optional<Edit>> named, Optional<HeaderEdit> header) {
    this(named, header, /* replacesKey= */ false, CountedTtls.NONE);
  }

  /** Returns this change with its TTLs counted from {@code unixMillis}. */
  public KeyChange countedFrom(long unixMillis) {
    if (ttls.isEmpty()) {
      return this;
    }
    return new KeyChange(
        named.stream().map(each -> each.map(edit -> ttls.countFrom(unixMillis, edit))).toList(),
        header.map(edit ->
            new HeaderEdit(
                edit.type,
                ttls.countFrom(unixMillis, edit.expiration),
                edit.clearsFields,
                edit.replacedExpiration)),
        replacesKey,
        CountedTtls.NONE);
  }

  /** Returns the change that writes nothing. */
  public static KeyChange none(KeySelection selection) {
    return new KeyChange(
        Collections.nCopies(1 + selection.fields().size(), Optional.empty()), Optional.empty());
  }

  /** Returns the size of the values. */
  public long sizeBytes() {
    long size = 0;
    for (Optional<Edit> edit : named) {
      size += edit.orElse(null) instanceof Put put ? put.value.size() : 0;
    }
    return size;
  }

  /** Returns the latest expiration that a record gets, if any gets one. */
  public Optional<Expiration> latestExpiration() {
    List<Expiration> expirations = new ArrayList<>(named.size() + 1);
    for (Optional<Edit> edit : named) {
      edit.flatMap(Edit::newExpiration).ifPresent(expirations::add);
    }
    header
        .filter(edit ->
            edit.type.needsHeader()
                || edit.expiration.isExplicit()
                || edit.replacedExpiration.isPresent())
        .ifPresent(edit -> expirations.add(edit.expiration));
    return expirations.isEmpty() ? Optional.empty() : Optional.of(Collections.max(expirations));
  }

  /** Returns the latest default TTL that the map or one of its fields gets. */
  public Optional<Expiration> defaultTtl() {
    Optional<Expiration> latest = header.map(HeaderEdit::expiration).filter(Expiration::isDefault);
    // Index 0 is the single record.
    for (Optional<Edit> edit : named.subList(1, named.size())) {
      Expiration wanted = edit.flatMap(Edit::newExpiration).orElse(Expiration.NEVER);
      if (wanted.isDefault() && latest.stream().allMatch(wanted::isAfter)) {
        latest = Optional.of(wanted);
      }
    }
    return latest;
  }
}
