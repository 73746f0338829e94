package network.wcn.simulator.workload;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;

/**
 * Remembers the writes to one record, and which of them were acknowledged or read.
 *
 * <p>A write is <em>issued</em> once a client has sent it. A read's <em>floor</em> is the result of
 * {@link #known()} when the read began. The read may return its floor merged with any issued
 * writes.
 */
final class RecordHistory {
  /** How much too early a database may purge, because of its clock's error. */
  private static final long CLOCK_SKEW_SECONDS = 2;

  private static final Comparator<StoredRecord> BY_PAYLOAD =
      Comparator.comparing((StoredRecord record) -> record.header().payloadVersion())
          .thenComparing(record -> record.header().kind())
          .thenComparing(StoredRecord::payload);

  private static final Comparator<RecordHeader> BY_EXPIRATION =
      Comparator.comparing(RecordHeader::expirationVersion)
          .thenComparing(RecordHeader::expiration, Comparator.reverseOrder());

  private final List<StoredRecord> issued = new ArrayList<>();

  /**
   * TTL changes that began when the record was certainly deleted or expired. They must have no
   * effect.
   */
  private final List<StoredRecord> lateTtlChanges = new ArrayList<>();

  /** The merge of all writes that were acknowledged or read. */
  private Optional<StoredRecord> known = Optional.empty();

  /** All values that {@link #known} has had, the latest last. */
  private final List<StoredRecord> knownStates = new ArrayList<>();

  /**
   * Versions of values that had expired so long before a TTL change that their payload may have
   * been purged. The change may or may not revive them.
   */
  private final Set<RecordVersion> possiblyPurgedVersions = new HashSet<>();

  /**
   * Merges two writes by keeping the greater value register and the greater expiration register.
   * Does not call {@link StoredRecord#merge}, so that bugs in that method are detected.
   */
  private static StoredRecord merge(StoredRecord left, StoredRecord right) {
    StoredRecord payload = BY_PAYLOAD.compare(left, right) >= 0 ? left : right;
    RecordHeader expiration =
        BY_EXPIRATION.compare(left.header(), right.header()) >= 0 ? left.header() : right.header();
    return new StoredRecord(
        new RecordHeader(
            payload.header().kind(),
            payload.header().payloadVersion(),
            expiration.expiration(),
            expiration.expirationVersion()),
        payload.payload());
  }

  /** Records a TTL change, which counts only if the record may be live when it begins. */
  void issueIfLive(StoredRecord change, History.Window begin) {
    if (mayBeLive(known, begin)) {
      issue(change, begin.to());
    } else {
      lateTtlChanges.add(change);
    }
  }

  /** Returns whether a read has shown the effect of one of the {@link #lateTtlChanges}. */
  boolean isRevived(LiveRecord seen) {
    return lateTtlChanges.stream()
        .anyMatch(change -> change.header().version().equals(seen.version()));
  }

  /** Records a write that may take effect from this moment on. */
  void issue(StoredRecord record, long nowSeconds) {
    issued.add(record);
    if (record.header().kind() == PayloadKind.VALUE) {
      // A TTL change that is still in flight may apply to this value.
      List<StoredRecord> overtaken =
          lateTtlChanges.stream()
              .filter(change -> !record.header().version().isAfter(change.header().version()))
              .toList();
      lateTtlChanges.removeAll(overtaken);
      overtaken.forEach(change -> issue(change, nowSeconds));
    }
    if (record.header().kind() == PayloadKind.NONE) {
      known
          .filter(value -> value.header().kind() == PayloadKind.VALUE)
          .filter(value -> mayHaveLostPayload(value, nowSeconds))
          .ifPresent(value -> possiblyPurgedVersions.add(value.header().payloadVersion()));
    }
  }

  /**
   * Returns whether {@code value} may have been expired so long that its payload is gone. Changes
   * of its expiration that were never acknowledged count too: a replica may have stored them, and
   * reads spread them.
   */
  private boolean mayHaveLostPayload(StoredRecord value, long nowSeconds) {
    long expiredUntil = nowSeconds + CLOCK_SKEW_SECONDS - Retention.PAYLOAD_GRACE_SECONDS;
    return value.header().expiration().unixSeconds() <= expiredUntil
        || issued.stream()
            .filter(change -> change.header().kind() == PayloadKind.NONE)
            .map(change -> merge(value, change))
            .anyMatch(changed -> changed.header().expiration().unixSeconds() <= expiredUntil);
  }

  void acknowledge(StoredRecord record) {
    known = Optional.of(known.map(previous -> merge(previous, record)).orElse(record));
    knownStates.add(known.get());
  }

  /** Resets {@link #known} to the latest known state that one of {@code stored} includes. */
  void keepOnly(List<StoredRecord> stored) {
    knownStates.removeIf(
        record -> stored.stream().noneMatch(one -> merge(one, record).equals(one)));
    known = knownStates.reversed().stream().findFirst();
  }

  /** Returns the oldest state that a read which begins now may return. */
  Optional<StoredRecord> known() {
    return known;
  }

  /** Returns whether {@code floor}, merged with up to two issued writes, matches {@code wanted}. */
  private boolean anyMergeMatches(Optional<StoredRecord> floor, Predicate<StoredRecord> wanted) {
    if (floor.filter(wanted).isPresent()) {
      return true;
    }
    for (StoredRecord one : issued) {
      StoredRecord merged = floor.map(floorRecord -> merge(one, floorRecord)).orElse(one);
      if (wanted.test(merged)) {
        return true;
      }
      for (StoredRecord other : issued) {
        if (wanted.test(merge(merged, other))) {
          return true;
        }
      }
    }
    return false;
  }

  boolean mayBeDead(Optional<StoredRecord> floor, History.Window window) {
    return floor.isEmpty()
        || possiblyPurgedVersions.contains(floor.get().header().payloadVersion())
        || anyMergeMatches(floor, record -> window.mayMatch(record, Optional::isEmpty))
        || mayBeOverwritten(floor.get(), window);
  }

  /**
   * Returns whether an unacknowledged value newer than {@code floor} may have reached some replica,
   * expired there and lost its payload. The header that is left is newer than the acknowledged
   * value, so no TTL change brings that value back. It was overwritten, not lost.
   */
  private boolean mayBeOverwritten(StoredRecord floor, History.Window window) {
    return issued.stream()
        .filter(value -> value.header().kind() == PayloadKind.VALUE)
        .filter(value -> value.header().payloadVersion().isAfter(floor.header().payloadVersion()))
        .anyMatch(value -> mayHaveLostPayload(value, window.to()));
  }

  boolean mayBeLive(Optional<StoredRecord> floor, History.Window window) {
    return anyMergeMatches(floor, record -> window.mayMatch(record, Optional::isPresent));
  }

  /** Returns whether a read may find a live record with the expiration {@code seen}. */
  boolean mayExpire(
      Expiration seen, Optional<StoredRecord> floor, boolean strict, History.Window window) {
    if (!strict) {
      return issued.stream().anyMatch(write -> write.header().expiration().equals(seen));
    }
    return anyMergeMatches(
        floor,
        record ->
            record.header().expiration().equals(seen)
                && window.mayMatch(record, Optional::isPresent));
  }

  /**
   * Returns the record that a read saw, if the issued writes can produce it.
   *
   * @param strict whether the record has to be newer than {@code floor} and to show the right
   *     version
   */
  Optional<StoredRecord> findMatchingRecord(
      LiveRecord seen, Optional<StoredRecord> floor, boolean strict, History.Window window) {
    for (StoredRecord payload : issued) {
      if (payload.header().kind() != PayloadKind.VALUE || !payload.payload().equals(seen.value())) {
        continue;
      }
      for (StoredRecord expiration : issued) {
        boolean hasVersion =
            expiration.header().version().equals(seen.version())
                || (!strict && mayHaveBeenRaisedTo(seen.version()));
        if (!hasVersion || !expiration.header().expiration().equals(seen.expiration())) {
          continue;
        }
        if (!strict) {
          return Optional.of(payload);
        }
        StoredRecord both = merge(payload, onlyExpiration(expiration));
        StoredRecord merged = floor.map(floorRecord -> merge(both, floorRecord)).orElse(both);
        if (window.mayMatch(merged, Optional.of(seen)::equals)) {
          return Optional.of(merged);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Counts {@code seen} as issued if a vote can have written it: it has a value that a read may
   * return, and the version after a write that was never acknowledged or read.
   */
  void issueIfRaisedByVote(LiveRecord seen, Optional<StoredRecord> floor) {
    StoredRecord raised = StoredRecord.value(seen.value(), seen.expiration(), seen.version());
    Predicate<StoredRecord> isOutvoted =
        record -> record.header().payloadVersion().micros() + 1 == seen.version().micros();
    Predicate<StoredRecord> isSeen =
        record ->
            record.payload().equals(seen.value())
                && record.header().expiration().equals(seen.expiration());
    if (!issued.contains(raised)
        && issued.stream().anyMatch(isOutvoted.and(isSeen.negate()))
        && knownStates.stream().noneMatch(isOutvoted)
        && anyMergeMatches(floor, isSeen)) {
      issued.add(raised);
    }
  }

  /** A value that outvotes a stale copy of the reference gets the version after that copy's. */
  private boolean mayHaveBeenRaisedTo(RecordVersion version) {
    return issued.stream()
        .anyMatch(write -> write.header().version().micros() + 1 == version.micros());
  }

  private static StoredRecord onlyExpiration(StoredRecord record) {
    return StoredRecord.bareExpiration(record.header().expiration(), record.header().version());
  }
}
