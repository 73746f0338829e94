package network.wcn.domain.atomic.log;

import com.dynatrace.hash4j.hashing.Hashing;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.keyspace.KeyPosition;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.admission.FutureVersions;

/**
 * Decides a plain write that has lost to a {@linkplain FutureVersions future version}. It gets the
 * next version above the stored one, and real time catches up with those.
 *
 * <p>That version does not show when the write was made, so the {@link KeyLog} records the time.
 * This keeps a retry or a delayed write from replacing a later write. For a record with version F:
 *
 * <pre>
 * set a at 12:00:01   stored with version F + 1
 * set b at 12:00:02   stored with version F + 2
 * set a at 12:00:01   a retry: acknowledged, and b stays
 * </pre>
 */
public record Overwrite(Operation.Write write) implements KeyStep {
  /** The bit of a sequence number that marks a TTL change. */
  private static final long TTL_CHANGE = 1;

  @Override
  public KeySelection selection() {
    return RecordUpdate.selectionOf(write.recordKey(), /* probes= */ false).withValues(false);
  }

  /** The ID is the same for every retry. Its sequence number is negative, and names the record. */
  @Override
  public Optional<UpdateId> id() {
    StoredRecord record = write.incoming().orElseThrow();
    long sequence = ofRecord() | (write instanceof Operation.SetExp ? TTL_CHANGE : 0);
    long hash =
        Hashing.xxh3_64()
            .hashStream()
            .putLong(sequence)
            .putLong(write.version().micros())
            .putByteArray(record.payload().unsafeArray())
            .putLong(record.header().expiration().unixSeconds())
            .putInt(record.header().kind().code())
            .getAsLong();
    return Optional.of(new UpdateId(hash, sequence, write.version()));
  }

  private long ofRecord() {
    long hash =
        write.recordKey() instanceof RecordKey.Field field ? KeyPosition.of(field.field()) : 0;
    return (hash | Long.MIN_VALUE) & ~TTL_CHANGE;
  }

  /**
   * The outcome is a conflict if the stored record may really be the later one, from a client with
   * a fast clock.
   */
  @Override
  public Proposal decide(KeyState state, Optional<ScannedFields> found) {
    UpdateId id = id().orElseThrow();
    long now = state.nowMillis() / 1_000;
    KeySelection selection = selection();
    KeyWrites writes = new KeyWrites(selection, state);
    RecordVersion stored =
        state
            .view()
            .named()
            .getLast()
            .map(record -> record.header().version())
            .orElse(RecordVersion.NONE);
    // A TTL change is also compared with the atomic update that wrote the stored record.
    boolean isTtlChange = write instanceof Operation.SetExp && !stored.isNone();
    List<KeyLog.Outcome> earlier =
        state.log().outcomes().stream()
            .filter(other ->
                (other.id().sequence() & ~TTL_CHANGE) == ofRecord()
                    || (isTtlChange && other.written().equals(stored)))
            .toList();
    boolean hasNoEffect =
        earlier.stream().anyMatch(other -> other.id().equals(id) || isReplacedBy(other.id(), now))
            || (write instanceof Operation.SetExp
                && state.view().snapshotAt(state.nowMillis()).named().getLast().isEmpty());
    if (hasNoEffect) {
      return new Proposal(
          writes.toLog(), new Answer.Decided(Answer.Decided.Outcome.APPLIED, write.version()));
    }
    if (!write.version().isAfter(state.log().horizon())
        || !isLaterThanStored(stored, earlier, now)) {
      return new Proposal(writes.toLog(), Answer.Decided.CONFLICT);
    }
    RecordVersion written = writes.edit(selection.fields().size(), RecordUpdate.editOf(write));
    return writes
        .toLog()
        .applied(id, new Turn(write.version(), 0), written, /* countedFromMillis= */ 0);
  }

  /**
   * A request dated in the future does not supersede this write, because it was made with a wrong
   * clock.
   */
  private boolean isReplacedBy(UpdateId other, long nowUnixSeconds) {
    return !FutureVersions.isAhead(other.time(), nowUnixSeconds)
        && other.time().isAfter(write.version())
        && (write instanceof Operation.SetExp || (other.sequence() & TTL_CHANGE) == 0);
  }

  /** Returns whether this write is known to be later than the one stored with {@code version}. */
  private boolean isLaterThanStored(
      RecordVersion version, List<KeyLog.Outcome> earlier, long nowUnixSeconds) {
    // A version that the client has raised does not say when the write was made.
    boolean isRaised = FutureVersions.isAhead(write.version(), nowUnixSeconds);
    return FutureVersions.isFarAhead(version, nowUnixSeconds)
        || (!isRaised
            && version.isAfter(write.version())
            && earlier.stream()
                .anyMatch(other ->
                    other.written().equals(version) && write.version().isAfter(other.id().time())));
  }
}
