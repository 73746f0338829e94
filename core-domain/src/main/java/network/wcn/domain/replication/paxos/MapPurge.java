package network.wcn.domain.replication.paxos;

import java.util.Optional;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldFilter;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.MapState;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.FutureVersions;

/**
 * Frees the space of a map that was deleted or has expired, by an atomic update that replaces
 * hidden fields with tombstones. No reader can tell whether it has run.
 *
 * @param nowUnixMillis a time that every correct clock has reached
 * @see "docs/internals/map-ttls.md#purging"
 */
public record MapPurge(MapKey key, KeyLog log, KeyView view, long nowUnixMillis)
    implements KeyStep {
  @Override
  public Optional<FieldFilter> filter() {
    return Optional.of(MapState.of(view.header()).at(nowUnixMillis))
        .filter(map -> map.purge() == MapState.Purge.PENDING)
        .map(map ->
            new FieldFilter(
                map.scanHeader(Expiration.NEVER),
                map.header().clearedAt(),
                0,
                nowUnixMillis / 1_000));
  }

  /**
   * {@inheritDoc} The answer is a conflict if the map has nothing to purge, or has to be purged
   * again later.
   */
  @Override
  public Proposal decide(Optional<ScannedFields> found) {
    if (found.isEmpty()) {
      return new Proposal(log.withoutWrites(), StorageResponse.of(Answer.Decided.CONFLICT));
    }
    RecordVersion now = new RecordVersion(nowUnixMillis * 1_000);
    KeyWrites writes =
        new KeyWrites(found.get().addedTo(KeySelection.of(key)), view, now, nowUnixMillis);
    boolean isLast =
        !found.get().hasMoreNames() && !mayHideLaterWrites(found.get().filter().deletedUpTo());
    writes.purge(found.get(), isLast);
    return new Proposal(
        log.withWrites(writes.toRecords(), now),
        found.get().hasMoreNames()
            ? Optional.empty()
            : Optional.of(
                StorageResponse.of(isLast ? Answer.Done.INSTANCE : Answer.Decided.CONFLICT)));
  }

  /**
   * Returns whether a plain write may still arrive and lose to the delete. It would appear once the
   * header is gone. A write that loses to a version far ahead is repeated above it instead.
   */
  private boolean mayHideLaterWrites(RecordVersion clearedAt) {
    return clearedAt.micros() >= nowUnixMillis * 1_000
        && !FutureVersions.isFarAhead(clearedAt, nowUnixMillis / 1_000 + Retention.LEEWAY_SECONDS);
  }
}
