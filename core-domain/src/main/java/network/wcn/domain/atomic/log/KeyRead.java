package network.wcn.domain.atomic.log;

import java.util.Optional;
import network.wcn.domain.map.FieldFilter;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.RequestTrailer.Detail;

/** An atomic read under a ballot, which completes any open update and records what has expired. */
public record KeyRead(KeySelection selection) implements KeyStep {
  private static final FieldFilter ALL_VALUES =
      new FieldFilter.UpTo(new RecordVersion(Long.MAX_VALUE));

  @Override
  public Detail detail() {
    return Detail.FULL;
  }

  /** A delete that finds no key writes nothing, so its read has to end the expired fields. */
  @Override
  public Optional<FieldFilter> filter(KeyState state) {
    return state.view().hasOnlyExpiredFields() ? Optional.of(ALL_VALUES) : Optional.empty();
  }

  @Override
  public Proposal decide(KeyState state, Optional<ScannedFields> found) {
    KeyWrites writes = new KeyWrites(selection, state);
    found.ifPresent(writes::deleteExpired);
    KeyLog log = writes.toLog();
    // A recorded expiry changes the stamp.
    return selection.hasStamp() && !log.writes().isEmpty()
        ? new Proposal(log, Optional.empty())
        : new Proposal(log, state.time().snapshotOf(state.view(), state.stamp()));
  }
}
