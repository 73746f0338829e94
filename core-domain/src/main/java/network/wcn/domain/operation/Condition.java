package network.wcn.domain.operation;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordVersion;

/**
 * What a record has to be for a conditional write to be applied.
 *
 * @param version as it was read; {@link RecordVersion#NONE} if the record has to be absent
 * @param valueHash of the stored value that was read, if the client has it
 */
public record Condition(RecordVersion version, Optional<Bytes> valueHash) {
  /** There is no live record. */
  public static final Condition ABSENT = new Condition(RecordVersion.NONE, Optional.empty());

  /**
   * Never holds. A request with it completes any write that was left undecided, and changes nothing
   * else.
   */
  public static final Condition NEVER =
      new Condition(new RecordVersion(Long.MAX_VALUE), Optional.empty());

  /**
   * There is no live record, none has expired since the time of the request, and a single record
   * has no map with the same key. It also fails if the replicas cannot tell that cheaply, and on
   * older nodes, so a conflict proves nothing.
   */
  public static final Condition UNUSED =
      new Condition(new RecordVersion(Long.MAX_VALUE), Optional.of(Bytes.empty()));

  /**
   * Returns whether this can never hold again once its write is applied. A record can be absent
   * many times.
   */
  public boolean holdsOnlyOnce() {
    return !version.isNone() && !equals(UNUSED);
  }
}
