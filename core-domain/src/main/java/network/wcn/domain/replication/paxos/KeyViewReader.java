package network.wcn.domain.replication.paxos;

import com.dynatrace.hash4j.hashing.Hashing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.record.FieldVisitor;
import network.wcn.domain.record.HeaderTtl;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapHeaderReader;
import network.wcn.domain.record.MapState;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.admission.RequestLimits;

/**
 * Reads one replica's {@link KeyView}. An instance is used once. {@link KeySelection} defines named
 * records, leading fields and probes.
 */
final class KeyViewReader implements FieldVisitor {
  /** How many deleted or expired fields a probe skips before it gives up. */
  private static final int MAX_PROBED_FIELDS = 64;

  private final KeySelection selection;
  private final Detail detail;
  private final long unixMillis;
  private final long unixSeconds;
  private final List<MapEntry> leading = new ArrayList<>();
  private final List<Optional<RecordHeader>> namedHeaders = new ArrayList<>();
  private MapHeader mapHeader = MapHeader.NONE;
  private Optional<HeaderTtl> passedTtl = Optional.empty();
  private long recentSeconds = KeyView.JUST_EXPIRED_SECONDS;
  private int deadFieldsLeft;
  private long sizeBytes;
  private int deadHash;
  private int renewableHash;
  private KeyView.End end = KeyView.End.ENOUGH;

  /**
   * Prepares a read.
   *
   * @param detail {@code FULL} for values, {@code DIGEST} for their digests, and {@code HEADERS}
   *     for the digests of named records only
   * @param unixSeconds the second at which the expiry of named records is evaluated
   * @param unixMillis the time at which leading fields have to be live
   * @param maxDeadFields how many deleted or expired fields the scan skips before it gives up
   */
  KeyViewReader(
      KeySelection selection, Detail detail, long unixSeconds, long unixMillis, int maxDeadFields) {
    this.selection = selection;
    this.detail = detail;
    this.unixMillis = unixMillis;
    this.unixSeconds = unixSeconds;
    this.deadFieldsLeft = selection.probes() ? MAX_PROBED_FIELDS : maxDeadFields;
  }

  /**
   * Makes {@link KeyView#hasSkippedRenewable} cover all fields that an interrupted update may still
   * renew.
   */
  void expectRenewals() {
    recentSeconds = DecisionLog.LIFETIME_SECONDS;
  }

  /** Returns the view, or empty if it has more than {@code maxBytes}. */
  Optional<KeyView> read(RecordReader stored, long maxBytes) {
    Optional<StoredRecord> header = stored.read(MapHeader.keyOf(selection.key()));
    MapState state = MapState.of(header);
    mapHeader = state.header();
    passedTtl = state.ttl().filter(ttl -> ttl.hasPassed(unixMillis));
    RecordReader records = MapHeaderReader.of(stored, mapHeader);
    List<Optional<StoredRecord>> named = new ArrayList<>();
    boolean hasLiveField = false;
    for (RecordKey key : selection.named()) {
      Optional<StoredRecord> found = read(records, key);
      namedHeaders.add(found.map(StoredRecord::header));
      Optional<StoredRecord> record = KeyView.normalized(found, unixSeconds, this::valueOrDigest);
      named.add(record);
      hasLiveField |=
          key instanceof RecordKey.Field
              && record
                  .filter(field -> field.isLive(unixSeconds) && !hasExpiredWithMap(field.header()))
                  .isPresent();
      if (sizeBytes > maxBytes) {
        return Optional.empty();
      }
    }
    if (selection.leadingCount() > 0 || (selection.probes() && !hasLiveField)) {
      // The visitor overwrites this if it stops before the end of the map.
      end = KeyView.End.END_OF_MAP;
      records.visitMap(selection.key(), Optional.empty(), this);
    }
    KeyView view =
        new KeyView(
            KeyView.normalized(header, unixSeconds, UnaryOperator.identity()),
            named,
            leading,
            end,
            // A scan that gave up does not claim that any field is absent.
            KeyView.skippedHash(end == KeyView.End.GAVE_UP ? 0 : deadHash, renewableHash));
    return Optional.of(view).filter(unused -> Math.max(sizeBytes, view.sizeBytes()) <= maxBytes);
  }

  /**
   * Returns whether the view was the store's state at its last access, which is the scan or else
   * the last named record. That holds if no record before it has changed since it was read.
   */
  boolean wasOneState(RecordReader stored) {
    RecordReader records = MapHeaderReader.of(stored, mapHeader);
    List<RecordKey> keys = selection.named();
    boolean hasScanned = end != KeyView.End.ENOUGH || !leading.isEmpty();
    for (int i = 0; i < keys.size() - (hasScanned ? 0 : 1); i++) {
      if (!records.readHeader(keys.get(i)).equals(namedHeaders.get(i))) {
        return false;
      }
    }
    return true;
  }

  private Optional<StoredRecord> read(RecordReader records, RecordKey key) {
    return selection.hasValues()
        ? records.read(key)
        : records.readHeader(key).map(header -> new StoredRecord(header, Bytes.empty()));
  }

  private Bytes valueOrDigest(Bytes value) {
    // Digests count with the size of their values, which the coordinator may have to read.
    sizeBytes += detail == Detail.HEADERS ? 0 : value.size();
    return detail == Detail.FULL || !selection.hasValues() ? value : KeySnapshot.digestOf(value);
  }

  @Override
  public boolean visit(Bytes field, RecordHeader header, int size, Supplier<Bytes> payload) {
    if (header.kind() != PayloadKind.VALUE
        || hasExpiredWithMap(header)
        || !mapHeader.isFieldLive(header.expiration(), unixMillis)) {
      if (!hasExpiredWithMap(header)) {
        hashSkipped(field, header);
      }
      if (--deadFieldsLeft < 0) {
        end = KeyView.End.GAVE_UP;
      }
      return deadFieldsLeft >= 0;
    }
    boolean hasValue = selection.hasValues() && !selection.probes() && detail != Detail.HEADERS;
    Bytes value = hasValue ? valueOrDigest(payload.get()) : Bytes.empty();
    sizeBytes += field.size();
    leading.add(new MapEntry(field, new LiveRecord(value, header.expiration(), header.version())));
    if (leading.size() >= selection.leadingCount() || sizeBytes > RequestLimits.MAX_RECORD_BYTES) {
      end = KeyView.End.ENOUGH;
    }
    return end == KeyView.End.END_OF_MAP;
  }

  private void hashSkipped(Bytes field, RecordHeader header) {
    int hash =
        (int)
            Hashing.xxh3_64()
                .hashLongLongToLong(
                    Hashing.xxh3_64().hashBytesToLong(field.unsafeArray()),
                    header.version().micros());
    if (header.mayExtendValue(unixSeconds) || wasRecentlyLive(header)) {
      renewableHash += hash;
    } else if (header.isRemembered(unixSeconds)
        && header.version().isAfter(mapHeader.clearedAt())) {
      deadHash += hash;
    }
  }

  private boolean wasRecentlyLive(RecordHeader header) {
    long earlierMillis = (unixSeconds - recentSeconds) * 1_000;
    return header.kind() == PayloadKind.VALUE
        && mapHeader.isFieldLive(header.expiration(), earlierMillis);
  }

  private boolean hasExpiredWithMap(RecordHeader field) {
    return passedTtl.isPresent()
        && field.kind() == PayloadKind.VALUE
        && !field.payloadVersion().isAfter(passedTtl.get().covers());
  }
}
