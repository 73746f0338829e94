package network.wcn.domain.atomic.coordination;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.wcn.domain.atomic.log.KeyTime;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.ReplicaClocks;
import network.wcn.domain.replication.ReplicaMetadata.OfKey;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.CoordinationContext;
import network.wcn.domain.replication.coordination.ParentCoordination;
import network.wcn.domain.replication.coordination.PendingCalls;

/**
 * Reads a key atomically when its replicas differ, and their disks are too full to store a ballot.
 *
 * <p>Plain reads see no partial update if all updates are complete before the reads begin, and no
 * new one is chosen until they end. This class checks both in the replicas' logs. An incomplete
 * update cannot be completed while the disks are full, and an expiry cannot be recorded, so the
 * read then fails with that error.
 *
 * @see "docs/internals/atomic-keys.md#reads"
 */
final class KeyReadWithoutBallot extends ParentCoordination {
  private static final int MAX_ATTEMPTS = 3;

  /** The result of plain reads that began when all updates up to {@code ballot} were complete. */
  private record Attempt(RecordVersion ballot, KeyTime time, KeyView view) {}

  private final KeySelection selection;

  private final Map<Integer, LogStatus> logs = new HashMap<>();
  private Optional<Attempt> previousAttempt = Optional.empty();
  private ReplicaClocks clocks;
  private int attempts;
  private int round;

  KeyReadWithoutBallot(KeySelection selection, CoordinationContext context) {
    super(context);
    this.selection = selection;
    this.clocks = new ReplicaClocks(context.quorum());
  }

  @Override
  protected void askFirst() {
    askForLogs();
  }

  private void askForLogs() {
    logs.clear();
    clocks = new ReplicaClocks(context.quorum());
    round = calls.newRound();
    // Replicas report only on logs that affect the selection. Any write can affect a scan, so
    // select a scan of one field.
    KeySelection firstField =
        new KeySelection(
            selection.key(),
            List.of(),
            /* hasValues= */ false,
            /* leadingCount= */ 1,
            /* probes= */ false);
    calls.askAll(
        context.quorum().replicas(),
        round,
        new ReplicaRequest.ReadKey(firstField, Detail.HEADERS, context.nowUnixMillis()));
  }

  @Override
  protected void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (nested.onReply(call, reply) || calls.isAnswered() || call.round() != round) {
      return;
    }
    if (reply instanceof ReplicaReply.Answered(StorageResponse.Succeeded(var unused, var metadata))
        && metadata.orElse(null) instanceof OfKey keyMetadata) {
      logs.put(call.replica(), keyMetadata.log());
      clocks.add(call.replica(), keyMetadata.clockUnixMillis());
    }
    Optional<RecordVersion> latestBallot = latestPossiblyChosen();
    boolean isUnchangedSinceRead =
        previousAttempt.isPresent()
            && latestBallot
                .filter(ballot -> !ballot.isAfter(previousAttempt.get().ballot))
                .isPresent();
    if (isUnchangedSinceRead) {
      KeyView view = previousAttempt.get().view;
      KeyTime time = previousAttempt.get().time;
      calls.answer(
          view.hasExpiredRecordAt(time.nowMillis())
              ? StorageResponse.of(Refusal.diskFull())
              : time.snapshotOf(view, /* stamp= */ 0));
    } else if (attempts < MAX_ATTEMPTS
        && latestBallot.filter(this::isComplete).isPresent()
        && time().isKnown()) {
      readRecords(latestBallot.get(), time());
    } else if (calls.awaitedReplicas(round).isEmpty()) {
      refuse(Refusal.diskFull());
    }
  }

  /** Returns the lowest ballot above which a whole quorum has accepted nothing. */
  private Optional<RecordVersion> latestPossiblyChosen() {
    return logs.values().stream()
        .map(LogStatus::accepted)
        .filter(ballot ->
            context.quorum().isReachedBy(replicasWithLog(log -> !log.accepted().isAfter(ballot))))
        .min(Comparator.naturalOrder());
  }

  /**
   * Returns whether the update of that ballot is on a quorum, or was never chosen. A log with a
   * higher ballot is evidence too: a proposer keeps the earlier writes in its log unless they are
   * on a quorum or were never chosen.
   */
  private boolean isComplete(RecordVersion ballot) {
    Function<LogStatus.Holds, Set<Integer>> replicasAtOrAboveBallot =
        holds -> replicasWithLog(log -> !ballot.isAfter(log.accepted()) && log.holds() == holds);
    return !replicasAtOrAboveBallot.apply(LogStatus.Holds.UNRELATED).isEmpty()
        || context.quorum().isReachedBy(replicasAtOrAboveBallot.apply(LogStatus.Holds.ALL));
  }

  private Set<Integer> replicasWithLog(Predicate<LogStatus> matches) {
    return logs.keySet().stream()
        .filter(replica -> matches.test(logs.get(replica)))
        .collect(Collectors.toSet());
  }

  /** Each attempt takes its own time, because it may see updates that followed an earlier one. */
  private KeyTime time() {
    long decidedAtMillis =
        logs.values().stream().mapToLong(LogStatus::decidedAtMillis).max().orElse(0);
    return KeyTime.of(clocks.passed(), clocks.reached(), decidedAtMillis);
  }

  private void readRecords(RecordVersion ballot, KeyTime time) {
    attempts++;
    round = calls.newRound();
    new KeyViewMerge(selection, Detail.FULL, time.nowMillis(), time.nowMillis(), this)
        .begin(
            List.of(),
            view -> {
              previousAttempt = Optional.of(new Attempt(ballot, time, view));
              askForLogs();
            });
  }
}
