package network.wcn.domain.atomic.log;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.map.DeadFields;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.StorageResponse;

/** The records and the log of one key, on which a test decides steps one after another. */
final class OneKey {
  static final long NOW = 1_800_000_000;
  static final RecordKey KEY = new RecordKey.Single(Namespace.SHARED, Bytes.utf8("k"));

  KeyLog log = KeyLog.EMPTY;
  Optional<StoredRecord> record = Optional.empty();
  RecordVersion horizon = RecordVersion.NONE;
  long now = NOW;

  /** Decides a step on the single record, and commits it. */
  @CanIgnoreReturnValue
  Answer.Decided decide(KeyStep step) {
    KeyStep.Proposal proposal = propose(step);
    log = proposal.log();
    StoredRecord write = log.writes().get(KEY);
    if (write != null) {
      record = Optional.of(record.map(write::merge).orElse(write));
    }
    return (Answer.Decided)
        ((StorageResponse.Succeeded) proposal.response().orElseThrow()).answer();
  }

  private KeyStep.Proposal propose(KeyStep step) {
    long millis = now * 1_000;
    KeyView view =
        new KeyView(
            Optional.empty(),
            List.of(record.map(stored -> KeyView.inView(stored, millis, KeySnapshot::digestOf))),
            List.of(),
            KeyView.End.END_OF_MAP,
            DeadFields.NONE,
            /* hasExpiredFields= */ false,
            /* lastExpiredMillis= */ 0);
    return step.decide(
        KeyState.of(log, view, new KeyTime(millis, millis), horizon, /* isNative= */ true),
        Optional.empty());
  }
}
