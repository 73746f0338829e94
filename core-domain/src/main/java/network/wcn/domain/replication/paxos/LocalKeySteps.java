package network.wcn.domain.replication.paxos;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.record.FieldFilter;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.reads.FieldSummaries;
import network.wcn.domain.replication.reads.PageLimits;

/** Decides a {@link KeyStep} on a store that has no other replica and no concurrent requests. */
public record LocalKeySteps(RecordReader records, long viewUnixMillis, int maxScannedFields) {
  /** Returns the step's proposal, or empty if that needs too many or too large records. */
  public Optional<KeyStep.Proposal> decide(
      KeySelection selection, Predicate<RecordKey> isSettled, Function<KeyView, KeyStep> stepOn) {
    Optional<KeyStep> first = view(selection, isSettled).map(stepOn);
    Optional<FieldFilter> filter = first.flatMap(KeyStep::filter);
    if (filter.isEmpty()) {
      return first.map(step -> step.decide(Optional.empty()));
    }
    ReplicaMetadata.OfFields answer =
        FieldScans.answer(
            new ReplicaRequest.ScanFields(selection.key(), filter.get(), Optional.empty()),
            records,
            new PageLimits(
                KeySelection.MAX_MAP_FIELDS, RequestLimits.MAX_RECORD_BYTES, maxScannedFields),
            new FieldSummaries());
    ScannedFields found = ScannedFields.none(filter.get()).and(answer).fitting(selection);
    if (found.isStuck() || (found.needsRest() && answer.resumeAfter().isPresent())) {
      return Optional.empty();
    }
    KeySelection wider = found.addedTo(selection);
    return (wider.equals(selection) ? first : view(wider, isSettled).map(stepOn))
        .map(step -> step.decide(Optional.of(found)));
  }

  private Optional<KeyView> view(KeySelection selection, Predicate<RecordKey> isSettled) {
    return new KeyViewReader(
            selection,
            RequestTrailer.Detail.HEADERS,
            viewUnixMillis / 1_000,
            viewUnixMillis,
            maxScannedFields)
        .read(records, RequestLimits.MAX_RECORD_BYTES)
        .filter(view -> view.covers(selection) && selection.named().stream().allMatch(isSettled));
  }
}
