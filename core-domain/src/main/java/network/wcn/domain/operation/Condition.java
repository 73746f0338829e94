package network.wcn.domain.operation;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordVersion;

/**
 * The state that a record must have for a compare-and-set to be applied.
 *
 * @param version the expected version; {@link RecordVersion#NONE} if the record must be absent
 * @param valueHash the hash of the expected stored value, if the client has read the value
 */
public record Condition(RecordVersion version, Optional<Bytes> valueHash) {
  /** Holds if there is no live record. This is the condition for acquiring a lock. */
  public static final Condition ABSENT = new Condition(RecordVersion.NONE, Optional.empty());

  /**
   * Never holds. A request with it completes any write that was left undecided, and changes nothing
   * else.
   */
  public static final Condition NEVER =
      new Condition(new RecordVersion(Long.MAX_VALUE), Optional.empty());

  /**
   * Holds if there is no live record, none has expired since the time of the request, and no map
   * has the key of a single record. The condition also fails if the replicas cannot check that
   * cheaply, and on older nodes, so a conflict proves nothing.
   */
  public static final Condition UNUSED =
      new Condition(new RecordVersion(Long.MAX_VALUE), Optional.of(Bytes.empty()));

  /**
   * Returns whether this condition can never hold again once its write is applied. That is true for
   * an expected version, but not for absence: a record can be absent many times.
   */
  public boolean holdsOnlyOnce() {
    return !version.isNone() && !equals(UNUSED);
  }

  /**
   * Returns whether this holds for a live record that has a {@linkplain KeySnapshot#digestOf
   * digest} as its value.
   */
  public boolean holdsFor(Optional<LiveRecord> live) {
    return live.map(digest ->
            digest.version().equals(version)
                && valueHash.stream().allMatch(digest.value()::startsWith))
        .orElse(version.isNone());
  }
}
