package network.wcn.domain.switching;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;

/**
 * Decides where our database sends requests while an operator switches from a reference database to
 * ours, or the reverse, without missing a write.
 *
 * <p>The operator's nodes call our database, which calls the other one. Every write goes to both
 * while the records are copied, so the copy only has to add the older records.
 *
 * <pre>
 *  phase      reads   writes          next
 *  PREPARED   old     old             COPYING when the operator says that all nodes call us
 *  COPYING    old     new, then old   COMPLETE once compared; PREPARED after a failure
 *  COMPLETE   new     new
 * </pre>
 *
 * <p>The new database gets a write first, so it holds whatever a read of the old one has returned.
 * It gets no writes while {@code PREPARED}, since a node that still calls the old database directly
 * could delete the record there.
 *
 * @see "docs/deploy/switching.md"
 */
public record SwitchState(Direction direction, Phase phase) {
  private static final List<RpcMethod> READING_TRANSFERS =
      List.of(StorageMethod.READ_DATA, StorageMethod.MISSING_SHARDS);
  private static final List<RpcMethod> WRITING_TRANSFERS =
      List.of(StorageMethod.WRITE_DATA, StorageMethod.FORGET);

  /** Which database is the old one. */
  public enum Direction {
    FROM_REFERENCE,
    TO_REFERENCE
  }

  /** How far the switch is. */
  public enum Phase {
    PREPARED,
    COPYING,
    COMPLETE
  }

  /** One of the two databases. */
  public enum Side {
    OURS,
    REFERENCE
  }

  /** Returns the same switch in another phase. */
  public SwitchState withPhase(Phase next) {
    return new SwitchState(direction, next);
  }

  private Side oldSide() {
    return direction == Direction.FROM_REFERENCE ? Side.REFERENCE : Side.OURS;
  }

  private Side newSide() {
    return direction == Direction.FROM_REFERENCE ? Side.OURS : Side.REFERENCE;
  }

  /** Returns whether our database has taken over, and so is an ordinary database again. */
  public boolean hasOursTakenOver() {
    return phase == Phase.COMPLETE && newSide() == Side.OURS;
  }

  /** Returns the database that answers reads. */
  public Side reader() {
    return phase == Phase.COMPLETE ? newSide() : oldSide();
  }

  /** Returns the databases that have to store a write, each before the next one gets it. */
  public List<Side> writers() {
    return phase == Phase.COPYING ? List.of(newSide(), oldSide()) : List.of(reader());
  }

  /**
   * Returns whether a bulk call about whole shards has to end without a reply. Such calls may read
   * our records only while we serve reads, and change them only while the reference gets no writes.
   * A node of the reference does not notice this, so its records still go to the {@link #writers}.
   */
  public boolean refuses(RpcMethod method) {
    return (READING_TRANSFERS.contains(method) && reader() != Side.OURS)
        || (WRITING_TRANSFERS.contains(method) && writers().contains(Side.REFERENCE));
  }

  /**
   * Returns whether the record has to be {@linkplain #copyOf copied} before {@code write} is passed
   * on. The reference has one version for value and expiration, so after a change of the expiration
   * it would ignore the value that the copy brings.
   */
  public boolean needsRecordFirst(Operation.Write write) {
    return write instanceof Operation.SetExp
        && phase == Phase.COPYING
        && newSide() == Side.REFERENCE;
  }

  /**
   * Returns the write that copies a value to the reference database, or empty if the record has no
   * value.
   */
  public static Optional<Operation.Write> copyOf(RecordKey key, StoredRecord record) {
    return record.header().kind() == PayloadKind.VALUE
        ? Optional.of(
            new Operation.Set(
                key, record.payload(), record.header().expiration(), record.header().version()))
        : Optional.empty();
  }
}
