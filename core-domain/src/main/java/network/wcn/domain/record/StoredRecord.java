package network.wcn.domain.record;

import network.wcn.domain.Bytes;

/**
 * A record as a replica stores it, including expired and deleted ones.
 *
 * <p>{@link #merge} is commutative, associative and idempotent: replicas that saw the same writes
 * hold the same record, even if the writes were reordered or duplicated.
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

  /** Returns the record that a change of the expiration leaves on an empty replica. */
  public static StoredRecord bareExpiration(Expiration expiration, RecordVersion version) {
    return new StoredRecord(
        new RecordHeader(PayloadKind.NONE, RecordVersion.NONE, expiration, version), Bytes.empty());
  }

  public boolean isLive(long nowUnixSeconds) {
    return header.isLive(nowUnixSeconds);
  }

  /**
   * Returns whether the headers alone prove that merging {@code incoming} leaves {@code stored}
   * unchanged. Returns false if the payloads would have to be compared.
   */
  public static boolean leavesUnchanged(RecordHeader stored, RecordHeader incoming) {
    return stored.choosePayload(incoming) == PayloadChoice.STORED
        && stored.mergedWith(incoming, stored).equals(stored);
  }

  /**
   * Merges two records by keeping the newer payload and the newer expiration. If two values have
   * the same version, the one with the greater bytes wins.
   */
  public StoredRecord merge(StoredRecord other) {
    StoredRecord kept =
        switch (header.choosePayload(other.header)) {
          case STORED -> this;
          case INCOMING -> other;
          case GREATER -> payload.compareTo(other.payload) >= 0 ? this : other;
        };
    return new StoredRecord(header.mergedWith(other.header, kept.header), kept.payload);
  }
}
