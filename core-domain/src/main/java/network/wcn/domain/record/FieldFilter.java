package network.wcn.domain.record;

/**
 * Selects the stored fields that a change of a whole map has to rewrite.
 *
 * @param header the map's delete, and as its expiration the TTL of which fields may have a copy
 * @param deletedUpTo selects the values up to this version
 * @param extendedToSeconds selects the fields that have no TTL of their own, but are stored with an
 *     expiration before this Unix second; 0 for none
 * @param selectsLater also selects those that expire more than the retry margin after it, for a map
 *     that goes back to a default TTL
 */
public record FieldFilter(
    MapHeader header,
    RecordVersion deletedUpTo,
    long extendedToSeconds,
    boolean selectsLater,
    long nowUnixSeconds) {
  /** As {@code deletedUpTo}, selects every field that any replica may have a value for. */
  public static final RecordVersion ALL_VERSIONS = new RecordVersion(Long.MAX_VALUE - 1);

  /** A retry computes a slightly later expiration, which must not undo the progress so far. */
  public static final long RETRY_MARGIN_SECONDS = 3_600;

  public FieldFilter(
      MapHeader header, RecordVersion deletedUpTo, long extendedToSeconds, long nowUnixSeconds) {
    this(header, deletedUpTo, extendedToSeconds, /* selectsLater= */ false, nowUnixSeconds);
  }

  /**
   * What decides whether a filter selects any of some fields, and their highest version.
   *
   * @param lowestValueMicros the lowest version of a value
   * @param earliestSeconds the earliest expiration that is not a field's own TTL; 0 for a copied
   *     TTL
   * @param latestSeconds the latest such expiration
   */
  public record Summary(
      long highestMicros, long lowestValueMicros, long earliestSeconds, long latestSeconds) {
    public static final Summary EMPTY = new Summary(0, Long.MAX_VALUE, Long.MAX_VALUE, 0);

    public Summary and(Summary other) {
      return new Summary(
          Math.max(highestMicros, other.highestMicros),
          Math.min(lowestValueMicros, other.lowestValueMicros),
          Math.min(earliestSeconds, other.earliestSeconds),
          Math.max(latestSeconds, other.latestSeconds));
    }
  }

  /** Returns a field's summary, which serves all later filters with the same {@link #header}. */
  public Summary summaryOf(RecordHeader field) {
    // A TTL change counts even without its value, which another replica may have.
    boolean mayHaveValue =
        field.kind() == PayloadKind.VALUE || field.mayExtendValue(nowUnixSeconds);
    long seconds =
        mayHaveValue && field.version().isAfter(header.clearedAt())
            ? inheritedSecondsOf(field)
            : Long.MAX_VALUE;
    return new Summary(
        field.version().micros(),
        valueMicrosOf(field),
        seconds,
        seconds == Long.MAX_VALUE ? 0 : seconds);
  }

  /**
   * A delete of the map repeats a recent delete of a field, which may have reached only this
   * replica.
   */
  private long valueMicrosOf(RecordHeader field) {
    if (field.kind() == PayloadKind.VALUE) {
      return field.payloadVersion().micros();
    }
    return field.isRemembered(nowUnixSeconds) && field.version().isAfter(header.clearedAt())
        ? ALL_VERSIONS.micros()
        : Long.MAX_VALUE;
  }

  private long inheritedSecondsOf(RecordHeader field) {
    Expiration expiration = field.expiration();
    if (isCopy(expiration) || header.hides(field)) {
      return 0;
    }
    return expiration.isExact() || expiration.isPast(nowUnixSeconds)
        ? Long.MAX_VALUE
        : expiration.unixSeconds();
  }

  /** Returns whether a field has no TTL of its own. Those are exact to the millisecond. */
  public boolean followsMap(Expiration ofField) {
    return !ofField.isExact() || isCopy(ofField);
  }

  private boolean isCopy(Expiration ofField) {
    return ofField.isExact() && ofField.unixMillis() == header.expiration().unixMillis();
  }

  public boolean selectsAnyOf(Summary fields) {
    return fields.lowestValueMicros <= deletedUpTo.micros()
        || fields.earliestSeconds < extendedToSeconds
        || (selectsLater && fields.latestSeconds > extendedToSeconds + RETRY_MARGIN_SECONDS);
  }

  /** Returns whether this is for a delete of the map, which needs the versions of all fields. */
  public boolean selectsAll() {
    return deletedUpTo.equals(ALL_VERSIONS);
  }

  /** Returns whether the summaries of this filter serve {@code other} too. */
  public boolean hasSummariesFor(FieldFilter other) {
    return header.encode().equals(other.header.encode())
        && nowUnixSeconds <= other.nowUnixSeconds + Retention.LEEWAY_SECONDS;
  }
}
