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
}
