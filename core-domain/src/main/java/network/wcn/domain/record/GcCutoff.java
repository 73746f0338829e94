package network.wcn.domain.record;

/**
 * The two times up to which a storage engine may discard expired and deleted records, in Unix
 * seconds.
 *
 * <p>Dropping an expired payload needs only a trusted clock, because the header that remains still
 * hides older values. Removing a header also needs evidence that all other replicas have it.
 *
 * @param expirySeconds the time that decides what has expired, or {@link Retention#FORGET_NOTHING}
 * @param tombstoneSeconds the GC horizon: the time at which the age of tombstones is measured;
 *     never later than {@code expirySeconds}
 * @see "docs/internals/consistency.md#deletes-and-tombstone-gc"
 */
public record GcCutoff(long expirySeconds, long tombstoneSeconds) {
  /** Keeps every record. */
  public static final GcCutoff NONE = at(Retention.FORGET_NOTHING);

  /** Limits the tombstone time to the expiry time. */
  public GcCutoff {
    tombstoneSeconds = Math.min(expirySeconds, tombstoneSeconds);
  }

  /** Returns the cutoff of a database that does not have to wait for other replicas. */
  public static GcCutoff at(long unixSeconds) {
    return new GcCutoff(unixSeconds, unixSeconds);
  }

  /** Decides what GC does with a record. */
  public Retention.Verdict verdictOn(RecordHeader header) {
    if (expirySeconds < 0) {
      return Retention.Verdict.KEEP;
    }
    Retention.Verdict verdict = Retention.STANDARD.verdictOn(header, expirySeconds);
    if (verdict != Retention.Verdict.REMOVE || Retention.isDayOld(header, tombstoneSeconds)) {
      return verdict;
    }
    return Retention.expires(header) ? Retention.Verdict.DROP_PAYLOAD : Retention.Verdict.KEEP;
  }
}
