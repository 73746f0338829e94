package network.wcn.domain.switching;

import java.util.Optional;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;

/**
 * How a copy of a database differs from its source under one key, as far as a client could tell.
 *
 * <p>A merge is not enough to keep a copy up to date. The reference implementation drops tombstones
 * at its first compaction, so a record that was deleted since it was copied may simply be absent
 * from the source. The copy therefore mirrors the source: what is not live there is deleted.
 */
public sealed interface Difference {
  /** A read gets the same result from both. */
  record None() implements Difference {}

  /**
   * The copy lacks a live record, or has an older one.
   *
   * @param record what to write to the copy
   */
  record Outdated(StoredRecord record) implements Difference {}

  /**
   * The record is live only in the copy.
   *
   * @param tombstone what to write to the copy: it wins over that record, but over no later write
   */
  record Deleted(StoredRecord tombstone) implements Difference {}

  /**
   * The source's record is live, but cannot replace the copy's, whose version is not older. The
   * source has lost a write, or was sent an old value again. The last write wins, so the copy
   * stays.
   */
  record Superseded() implements Difference {}

  /** Compares what source and copy store under one key, including deleted and expired records. */
  static Difference between(
      Optional<StoredRecord> source, Optional<StoredRecord> copy, long nowUnixSeconds) {
    Optional<StoredRecord> live = source.filter(record -> record.isLive(nowUnixSeconds));
    if (hasExpiredSince(source, copy, nowUnixSeconds)) {
      return new Outdated(source.orElseThrow());
    }
    if (live.isEmpty()) {
      return copy.filter(record -> record.isLive(nowUnixSeconds))
          .<Difference>map(record -> new Deleted(tombstoneFor(record)))
          .orElseGet(None::new);
    }
    StoredRecord sourceRecord = live.get();
    if (copy.isEmpty() || sourceRecord.header().version().isAfter(copy.get().header().version())) {
      return new Outdated(sourceRecord);
    }
    return readsAlike(sourceRecord, copy.get(), nowUnixSeconds) ? new None() : new Superseded();
  }

  /**
   * Compares source and copy during dual writes: the copy began empty, and each write since has
   * reached the copy first.
   *
   * <p>So a record that only the copy has is a write in flight, and is never deleted. The copy may
   * also have received a new expiration for a value that it lacks.
   */
  static Difference duringDualWrites(
      Optional<StoredRecord> source, Optional<StoredRecord> copy, long nowUnixSeconds) {
    if (source.isEmpty()) {
      return new None();
    }
    RecordHeader sourceHeader = source.get().header();
    Optional<StoredRecord> copyRecord = copy.filter(r -> r.header().kind() != PayloadKind.NONE);
    if (copyRecord.isPresent()
        && copyRecord.get().header().version().isAfter(sourceHeader.version())) {
      return new None();
    }
    if (sourceHeader.isLive(nowUnixSeconds)
        || hasExpiredSince(source, copyRecord, nowUnixSeconds)) {
      return between(source, copyRecord, nowUnixSeconds);
    }
    boolean hasMissedDeletion =
        sourceHeader.kind() != PayloadKind.NONE
            && copyRecord.isPresent()
            && copyRecord.get().isLive(nowUnixSeconds)
            && sourceHeader.version().isAfter(copyRecord.get().header().version());
    return hasMissedDeletion
        ? new Deleted(StoredRecord.tombstone(sourceHeader.version()))
        : new None();
  }

  /** Returns whether the copy has to be written to. */
  default boolean needsWrite() {
    return this instanceof Outdated || this instanceof Deleted;
  }

  /**
   * Returns whether the source has a later, expired value. It may have missed a renewal, so a
   * tombstone would delete the value on the other replicas too.
   */
  private static boolean hasExpiredSince(
      Optional<StoredRecord> source, Optional<StoredRecord> copy, long nowUnixSeconds) {
    return source.isPresent()
        && copy.isPresent()
        && copy.get().isLive(nowUnixSeconds)
        && source.get().header().kind() == PayloadKind.VALUE
        && !source.get().isLive(nowUnixSeconds)
        && source.get().header().version().isAfter(copy.get().header().version());
  }

  private static StoredRecord tombstoneFor(StoredRecord record) {
    return StoredRecord.tombstone(new RecordVersion(record.header().version().micros() + 1));
  }

  /**
   * Returns whether reads return the same, ignoring the payload version, which the reference does
   * not store.
   */
  private static boolean readsAlike(StoredRecord live, StoredRecord other, long nowUnixSeconds) {
    return other.isLive(nowUnixSeconds)
        && live.header().version().equals(other.header().version())
        && live.header().expiration().equals(other.header().expiration())
        && live.payload().equals(other.payload());
  }
}
