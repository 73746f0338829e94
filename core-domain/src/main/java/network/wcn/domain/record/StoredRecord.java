package network.wcn.domain.record;

import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;

/**
 * A record as a replica stores it, including expired and deleted ones.
 *
 * <p>{@link #merge} keeps one of two records whole, so replicas that saw the same writes hold the
 * same record, even if the writes were reordered or duplicated.
 *
 * @param header everything but the value: kind, expiration and versions
 * @param payload the value; empty unless the header's kind is {@link PayloadKind#VALUE}
 * @see "docs/internals/design.md#consistency"
 */
public record StoredRecord(RecordHeader header, Bytes payload) {
  /**
   * Checks the payload.
   *
   * @throws IllegalArgumentException if the payload is not empty although the record is not a value
   */
  public StoredRecord {
    if (header.kind() != PayloadKind.VALUE && !payload.isEmpty()) {
      throw new IllegalArgumentException("a record of kind " + header.kind() + " has no payload");
    }
  }

  /** Returns the record that a write of {@code value} leaves on an empty replica. */
  public static StoredRecord value(Bytes value, Expiration expiration, RecordVersion version) {
    return new StoredRecord(
        new RecordHeader(PayloadKind.VALUE, version, expiration, version), value);
  }

  /** Returns the record that a delete leaves on an empty replica. */
  public static StoredRecord tombstone(RecordVersion version) {
    Expiration expiration = new Expiration(version.unixSeconds() + Retention.TOMBSTONE_TTL_SECONDS);
    return new StoredRecord(
        new RecordHeader(PayloadKind.TOMBSTONE, version, expiration, version), Bytes.empty());
  }

  /**
   * Returns a TTL change for whatever value it meets. The reference's coordinators send those, so
   * their result depends on the order of arrival, and repair then spreads the highest.
   */
  public static StoredRecord bareExpiration(Expiration expiration, RecordVersion version) {
    return renewal(RecordVersion.NONE, expiration, version);
  }

  /** Returns a TTL change for the value with {@code valueVersion}, and for no other. */
  public static StoredRecord renewal(
      RecordVersion valueVersion, Expiration expiration, RecordVersion version) {
    return of(new RecordHeader(PayloadKind.NONE, valueVersion, expiration, version));
  }

  /** Returns a record with an empty payload. */
  public static StoredRecord of(RecordHeader header) {
    return new StoredRecord(header, Bytes.empty());
  }

  /** Returns the version of a record, or {@link RecordVersion#NONE} if there is none. */
  public static RecordVersion versionOf(Optional<StoredRecord> record) {
    return record.map(stored -> stored.header().version()).orElse(RecordVersion.NONE);
  }

  /** Returns whether this is a TTL change without its value. */
  public boolean isTtlChange() {
    return header.kind() == PayloadKind.NONE;
  }

  /**
   * Returns the whole record that a replica stores for this write, or empty if this is the {@link
   * #renewal} of a value that the replica has missed.
   */
  public Optional<StoredRecord> completedBy(Supplier<Optional<StoredRecord>> stored) {
    if (!isTtlChange() || header.payloadVersion().isNone()) {
      return Optional.of(this);
    }
    return stored.get().map(this::merge).filter(held -> held.header.includes(header));
  }

  public boolean isLive(long nowUnixSeconds) {
    return header.isLive(nowUnixSeconds);
  }

  /**
   * Returns whether the headers alone prove that merging {@code incoming} leaves {@code stored}
   * unchanged. Returns false if the payloads would have to be compared.
   */
  public static boolean leavesUnchanged(RecordHeader stored, RecordHeader incoming) {
    return !needsPayload(stored, incoming) && of(stored).merge(of(incoming)).header.equals(stored);
  }

  /** Returns whether a merge has to compare the stored value, or to store it with a new TTL. */
  static boolean needsPayload(RecordHeader stored, RecordHeader incoming) {
    return stored.kind() == PayloadKind.VALUE
        && (incoming.kind() == PayloadKind.NONE
            ? !stored.after(incoming).equals(stored)
            : stored.equals(incoming));
  }

  /**
   * Returns the record with the higher {@link RecordHeader#RANK}. In a tie, the earlier expiration
   * wins, and then the greater bytes. If one record is only a TTL change, it is applied to the
   * other.
   */
  public StoredRecord merge(StoredRecord other) {
    if (isTtlChange() != other.isTtlChange()) {
      return isTtlChange()
          ? other.merge(this)
          : new StoredRecord(header.after(other.header), payload);
    }
    int order = RecordHeader.ORDER.compare(header, other.header);
    return order > 0 || (order == 0 && payload.compareTo(other.payload) >= 0) ? this : other;
  }
}
