package network.wcn.domain.transfer;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.transfer.ShardCopy.FailedSource;
import network.wcn.domain.transfer.TransferSchedule.Attempt;
import network.wcn.domain.upgrade.GivenUpReplicas;

/**
 * What the replicas on which a {@link ShardCopy} relies have said about their records.
 *
 * @param lostUpTo they may have lost the values up to this version
 * @param areEnough whether a majority has answered, or all if it relies on fewer
 * @param silent a source that has sent no status
 * @param stale a source that may hold values whose tombstones are gone
 */
record SourceStatuses(
    RecordVersion lostUpTo,
    boolean areEnough,
    Optional<FailedSource> silent,
    Optional<FailedSource> stale) {
  static SourceStatuses read(
      Attempt attempt,
      IntFunction<RepairReply> statusOfSlot,
      boolean isNative,
      long nowUnixSeconds) {
    List<Integer> slots =
        Stream.concat(attempt.sources().stream(), attempt.emptySlots().stream())
            .distinct()
            .toList();
    RecordVersion lostUpTo = RecordVersion.NONE;
    int answerCount = 0;
    Optional<FailedSource> silent = Optional.empty();
    Optional<FailedSource> stale = Optional.empty();
    for (int slot : slots) {
      RepairReply reply = statusOfSlot.apply(slot);
      boolean isSource = attempt.sources().contains(slot);
      if (reply instanceof RepairReply.Status status) {
        lostUpTo = lostUpTo.max(new RecordVersion(status.provenance().acceptedLossMicros()));
        // An operator that was empty may have lost its disk since then, and its provenance with it.
        answerCount += isSource || status.loss().isEmpty() ? 1 : 0;
        if (isSource && isNative && GivenUpReplicas.mayBeStale(status, nowUnixSeconds)) {
          stale = Optional.of(new FailedSource(slot, "it has been away for over six days"));
        }
      } else if (!isNative && reply instanceof RepairReply.Unsupported) {
        answerCount++;
      } else if (isSource) {
        silent = Optional.of(new FailedSource(slot, "it sends no status"));
      }
    }
    // A rebuild that ends with partial copies inherits its losses from the LossSurvey.
    return attempt.isPartial()
        ? new SourceStatuses(RecordVersion.NONE, /* areEnough= */ true, silent, stale)
        : new SourceStatuses(
            lostUpTo,
            answerCount >= Math.min(slots.size(), attempt.transfer().majority()),
            silent,
            stale);
  }
}
