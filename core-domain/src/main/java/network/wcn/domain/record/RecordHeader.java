package network.wcn.domain.record;

import java.util.Comparator;

/**
 * The metadata of a stored record: its kind, expiration and versions.
 *
 * <p>A write or delete sets both versions to its own. A TTL change keeps the version of the value,
 * and raises that of the expiration. Of two copies, the one with the higher {@link #RANK} wins as a
 * whole.
 *
 * @param payloadVersion the version of the value or the delete. In a {@linkplain PayloadKind#NONE
 *     TTL change}, that of the value to which it applies, or {@link RecordVersion#NONE} for any
 * @param expirationVersion the version of the latest write or TTL change, which clients see
 */
public record RecordHeader(
    PayloadKind kind,
    RecordVersion payloadVersion,
    Expiration expiration,
    RecordVersion expirationVersion) {
  /**
   * Orders copies by the version of the value, and then by that of the TTL. A delete wins over a
   * value with the same version.
   */
  public static final Comparator<RecordHeader> RANK =
      Comparator.comparing(RecordHeader::valueVersion)
          .thenComparing(RecordHeader::isDelete)
          .thenComparing(RecordHeader::version);

  /** Breaks ties, so that all replicas keep the same copy. */
  static final Comparator<RecordHeader> ORDER =
      RANK.thenComparing(RecordHeader::expiration, Comparator.reverseOrder())
          .thenComparing(header -> header.kind == PayloadKind.VALUE);

  /**
   * Checks the versions.
   *
   * @throws IllegalArgumentException if they contradict each other or the kind
   */
  public RecordHeader {
    if (kind != PayloadKind.NONE && payloadVersion.isNone()) {
      throw new IllegalArgumentException("a record of kind " + kind + " needs a payload version");
    }
    if (expirationVersion.isNone()) {
      throw new IllegalArgumentException("version 0 means nothing was stored");
    }
    if (payloadVersion.isAfter(expirationVersion)) {
      throw new IllegalArgumentException(
          "payload version " + payloadVersion + " is after " + expirationVersion);
    }
  }

  /** Returns the version that clients see. */
  public RecordVersion version() {
    return expirationVersion;
  }

  /**
   * Returns the version of the value, or of the delete. A tombstone with two versions stands for
   * {@linkplain #withoutPayload a value without its payload}, whose version is one higher.
   */
  public RecordVersion valueVersion() {
    return kind == PayloadKind.TOMBSTONE && !isDelete() ? payloadVersion.next() : payloadVersion;
  }

  private boolean isDelete() {
    return kind == PayloadKind.TOMBSTONE && payloadVersion.equals(expirationVersion);
  }

  /** Returns whether this is a value that has not expired at {@code nowUnixSeconds}. */
  public boolean isLive(long nowUnixSeconds) {
    return kind == PayloadKind.VALUE && !expiration.isPast(nowUnixSeconds);
  }

  /** Like {@link #isLive}, to the millisecond. */
  public boolean isLiveAtMillis(long nowUnixMillis) {
    return isLive(nowUnixMillis / 1_000) && !expiration.isPastAtMillis(nowUnixMillis);
  }

  /** Returns what is left of a value once its payload is dropped: a tombstone of the same rank. */
  public RecordHeader withoutPayload() {
    RecordVersion before = new RecordVersion(payloadVersion.micros() - 1);
    return new RecordHeader(
        before.isNone() ? PayloadKind.NONE : PayloadKind.TOMBSTONE,
        before,
        expiration,
        expirationVersion);
  }

  /**
   * Returns this header as it looks after an expired payload has been garbage collected. Replicas
   * collect at different times, so their headers must be compared in this form.
   */
  public RecordHeader withoutExpiredPayload(long nowUnixSeconds) {
    return kind == PayloadKind.VALUE && expiration.isPast(nowUnixSeconds) ? withoutPayload() : this;
  }

  /** Returns this header with another {@linkplain Expiration#detail detail} of its expiration. */
  public RecordHeader withDetail(int detail) {
    return new RecordHeader(kind, payloadVersion, expiration.withDetail(detail), expirationVersion);
  }

  /** Returns this header after a TTL change, which applies only to a value. */
  RecordHeader after(RecordHeader change) {
    boolean isForThis =
        change.payloadVersion.isNone() || change.payloadVersion.equals(payloadVersion);
    if (kind != PayloadKind.VALUE || !isForThis || expirationVersion.isAfter(change.version())) {
      return this;
    }
    RecordHeader changed =
        new RecordHeader(kind, payloadVersion, change.expiration, change.expirationVersion);
    return ORDER.compare(changed, this) > 0 ? changed : this;
  }

  /** Returns whether a replica with this record has {@code write} or a later one. */
  public boolean includes(RecordHeader write) {
    return write.payloadVersion.isNone()
        ? after(write).equals(this)
        : kind != PayloadKind.NONE && RANK.compare(this, write) >= 0;
  }
}
