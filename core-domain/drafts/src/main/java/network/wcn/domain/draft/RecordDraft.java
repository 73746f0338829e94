package network.wcn.domain.draft;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;

/** The single record or one field of a {@link KeyDraft}. */
public final class RecordDraft {
  private final KeyDraft draft;
  private final RecordKey key;

  /** See {@link MapDraft#fieldWithOwnTtl}. */
  private final boolean hasOwnTtl;

  RecordDraft(KeyDraft draft, RecordKey key, boolean hasOwnTtl) {
    this.hasOwnTtl = hasOwnTtl;
    this.draft = draft;
    this.key = key;
  }

  /** Returns {@code stored} after {@code edit}; an edited record has no version yet. */
  static Optional<LiveRecord> edited(Optional<LiveRecord> stored, Optional<KeyChange.Edit> edit) {
    return switch (edit.orElse(null)) {
      case null -> stored;
      case KeyChange.Delete unused -> Optional.empty();
      case KeyChange.Put(Bytes value, Expiration expiration) ->
          Optional.of(new LiveRecord(value, expiration, RecordVersion.NONE));
      case KeyChange.Expire(Expiration expiration) ->
          stored.map(old -> new LiveRecord(old.value(), expiration, RecordVersion.NONE));
    };
  }

  Optional<LiveRecord> current() {
    Optional<LiveRecord> stored =
        key instanceof RecordKey.Field field
            ? draft.map().stored(field.field())
            : draft.reads.single();
    return edited(stored, draft.editOf(key));
  }

  public boolean exists() {
    return current().isPresent();
  }

  /** Returns the value, or empty if the record is absent or expired. */
  public Optional<Bytes> value() {
    if (exists() && !(draft.editOf(key).orElse(null) instanceof KeyChange.Put)) {
      draft.reads.useValues();
    }
    return current().map(record -> draft.codec.open(key, record.value()));
  }

  /** Returns when the record expires, or empty if it is absent or expired. */
  public Optional<Expiration> expiration() {
    Optional<Expiration> stored = current().map(LiveRecord::expiration);
    if (key instanceof RecordKey.Single) {
      return stored;
    }
    return stored.map(hasOwnTtl ? draft.map()::ownExpiration : draft.map()::withMapMillisecond);
  }

  /** Returns the stored version, or 0 if this draft has changed the record. */
  public Optional<RecordVersion> version() {
    draft.reads.useVersions();
    return current().map(LiveRecord::version);
  }

  /** Stores a value that expires after {@code ttl}, rounded up to a second. */
  public void set(Bytes value, Duration ttl) {
    set(value, draft.expirationAfter(ttl));
  }

  /**
   * Stores a value. A field never outlives its map's TTL, and an expiration in the past deletes the
   * record.
   */
  public void set(Bytes value, Expiration expiration) {
    write(expiration, allowed -> new KeyChange.Put(draft.codec.seal(key, value), allowed));
  }

  /**
   * Returns {@code expiration}, or the network's maximum as a default TTL in place of {@link
   * Expiration#NEVER}. This is for writers whose user has accepted a default TTL.
   */
  public Expiration withDefaultTtl(Expiration expiration) {
    return draft.withDefaultTtl(expiration);
  }

  /** Changes the expiration if the record exists, within the same limits as {@link #set}. */
  public void expire(Expiration expiration) {
    if (exists()) {
      write(
          expiration,
          allowed ->
              draft.editOf(key).orElse(null) instanceof KeyChange.Put put
                  ? new KeyChange.Put(put.value(), allowed)
                  : new KeyChange.Expire(allowed));
    }
  }

  private void write(Expiration wanted, Function<Expiration, KeyChange.Edit> edit) {
    // A record that keeps its expiration is live, and the update's condition checks that.
    boolean isKept =
        current().filter(old -> old.expiration().unixMillis() == wanted.unixMillis()).isPresent();
    if (!isKept && draft.isPast(wanted)) {
      delete();
      return;
    }
    // The coordinator needs the stored version, so whatever is written is also read.
    boolean unused = exists();
    Expiration limited =
        key instanceof RecordKey.Field ? draft.map().prepareFieldWrite(wanted, hasOwnTtl) : wanted;
    draft.edit(key, edit.apply(draft.withinMaxTtl(limited, expiration())));
  }

  /** Deletes the record, if it exists. */
  public void delete() {
    if (!exists()) {
      return;
    }
    if (key instanceof RecordKey.Field) {
      draft.map().beforeChange();
    }
    draft.edit(key, new KeyChange.Delete(/* cancelsFailedWrites= */ false));
    if (key instanceof RecordKey.Field) {
      draft.map().afterDelete();
    }
  }
}
