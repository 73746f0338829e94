package network.wcn.domain.operation;

import java.util.Optional;
import java.util.function.UnaryOperator;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.MapKey;

/**
 * The state that a key must have for an atomic update to be applied.
 *
 * @param selection the records that the update has read, including every record that it writes;
 *     must not probe
 * @param fingerprint the expected {@link KeySnapshot#fingerprint}
 * @param includesVersions whether the condition fails if a record was rewritten with the same
 *     content
 * @param unixMillis the time that the update has assumed. The condition must hold both at that time
 *     and when the update is decided, so an update never overlooks that a record has expired
 * @param isTimeEstimated whether the client has not read that time from the replicas
 * @param after an update that must have been applied. Only the single replica of a network can
 *     confirm that
 */
public record KeyCondition(
    KeySelection selection,
    long fingerprint,
    boolean includesVersions,
    long unixMillis,
    boolean isTimeEstimated,
    Optional<Earlier> after) {
  /** How much later than an estimated time an update may be decided. */
  public static final long MAX_ESTIMATE_AGE_MILLIS = 100;

  /** How much earlier, because a call may be quicker than the one behind the estimate. */
  private static final long MAX_ESTIMATE_LEAD_MILLIS = 20;

  /** An update of another key. */
  public record Earlier(MapKey key, UpdateId id) {}

  public KeyCondition(
      KeySelection selection, long fingerprint, boolean includesVersions, long unixMillis) {
    this(
        selection,
        fingerprint,
        includesVersions,
        unixMillis,
        /* isTimeEstimated= */ false,
        Optional.empty());
  }

  public KeyCondition {
    if (selection.probes()) {
      throw new IllegalArgumentException("a condition cannot depend on a probe");
    }
  }

  /** Returns the condition that the key is as in {@code seen}, which has whole values. */
  public static KeyCondition of(
      KeySelection selection, KeySnapshot seen, boolean includesVersions) {
    long fingerprint =
        seen.fingerprint(
            selection.hasValues() ? KeySnapshot::digestOf : unused -> Bytes.empty(),
            includesVersions);
    return new KeyCondition(selection, fingerprint, includesVersions, seen.unixMillis());
  }

  /** Returns whether this holds for a snapshot with digests as its values. */
  public boolean holdsFor(KeySnapshot digests) {
    UnaryOperator<Bytes> compared = digest -> selection.hasValues() ? digest : Bytes.empty();
    return InheritedTtls.markedIn(digests).fingerprint(compared, includesVersions) == fingerprint;
  }

  /** Returns whether an estimated time fits the bounds of the replicas' time. */
  public boolean isEstimateWithin(long passedMillis, long reachedMillis) {
    return !isTimeEstimated
        || (unixMillis >= passedMillis - MAX_ESTIMATE_AGE_MILLIS
            && unixMillis <= reachedMillis + MAX_ESTIMATE_LEAD_MILLIS);
  }

  public KeyCondition withAfter(Optional<Earlier> earlier) {
    return new KeyCondition(
        selection, fingerprint, includesVersions, unixMillis, isTimeEstimated, earlier);
  }

  public KeyCondition withEstimatedTime() {
    return new KeyCondition(
        selection, fingerprint, includesVersions, unixMillis, /* isTimeEstimated= */ true, after);
  }
}
