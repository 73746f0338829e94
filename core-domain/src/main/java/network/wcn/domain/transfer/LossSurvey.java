package network.wcn.domain.transfer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.wcn.domain.membership.DataMark;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.replica.Loss;
import network.wcn.domain.upgrade.GivenUpReplicas;

/**
 * Asks the replicas of a rebuild why they are incomplete, and decides whether the rebuild may end
 * without a majority of complete replicas.
 *
 * <p>Without that majority, an acknowledged write may be on no disk any more. Reads therefore
 * resume only if every replica, including our own, is in one of these states:
 *
 * <ul>
 *   <li>It is complete, or its owner has forced it online.
 *   <li>Its owner has restored a backup, which accepts the loss of later writes.
 *   <li>It is empty, and {@linkplain DataMark has never had data}, as in a new network.
 * </ul>
 *
 * <p>Any other replica has an <em>unaccepted</em> loss, and the rebuild waits for its owner.
 *
 * <p>Before such a rebuild ends, our database inherits the latest of those losses, so that later
 * rebuilds do not take what it lacks for deleted ({@link RebuildSweep}). That includes the start of
 * a new network, because its machines may have been reinstalled, and get their backups later.
 */
public final class LossSurvey {
  /** Stands for our own database where a slot is expected. */
  static final int OWN = -1;

  private static final long POLL_INTERVAL_NANOS = 1_000_000_000L;
  private static final int FAILURES_UNTIL_SILENT = 4;

  private final SortedMap<Integer, Respondent> bySlot = new TreeMap<>();
  private long lastPollId;

  /** The loss that our database has to inherit, and the one that it has confirmed. */
  private long lossToInheritMicros;

  private long inheritedLossMicros;

  /**
   * A request that a database answers with its repair status.
   *
   * @param source the slot of another operator; empty for our own database
   */
  public record Poll(long id, OptionalInt source, RepairRequest request) {}

  /** What is known of one replica. */
  private static final class Respondent {
    boolean isWanted;
    boolean isBeingAsked;
    long nextPollNanos = Long.MIN_VALUE;
    int failures;

    /** The latest poll that it has answered; 0 if none. */
    long answeredPollId;

    boolean isComplete;
    boolean isAway;
    boolean hasUnacceptedLoss;

    /** The latest loss that it has reported, even if it is complete by now. */
    Optional<Loss> latestLoss = Optional.empty();

    /** The time of the latest accepted loss of records that it has reported; 0 if none. */
    long acceptedLossMicros;

    /** The time of its latest round of repair; 0 if it has had none, or has lost records since. */
    long roundSeconds;
  }

  LossSurvey() {}

  private Respondent respondent(int slot) {
    return bySlot.computeIfAbsent(slot, unused -> new Respondent());
  }

  /** Requests new answers from these operators and from our own database. */
  void request(List<Integer> slots) {
    withOwn(slots).forEach(slot -> respondent(slot).isWanted = true);
  }

  private static Stream<Integer> withOwn(List<Integer> slots) {
    return Stream.concat(Stream.of(OWN), slots.stream());
  }

  /** Returns the polls that are due. Report each result to {@link #onReply}. */
  List<Poll> nextPolls(long nowNanos) {
    List<Poll> polls = new ArrayList<>();
    bySlot.forEach((slot, replica) -> {
      if (replica.isWanted && !replica.isBeingAsked && nowNanos >= replica.nextPollNanos) {
        replica.isWanted = false;
        replica.isBeingAsked = true;
        replica.nextPollNanos = nowNanos + POLL_INTERVAL_NANOS;
        polls.add(
            new Poll(
                ++lastPollId,
                slot == OWN ? OptionalInt.empty() : OptionalInt.of(slot),
                slot == OWN && lossToInheritMicros > inheritedLossMicros
                    ? new RepairRequest.InheritLoss(lossToInheritMicros)
                    : new RepairRequest.GetStatus()));
      }
    });
    return polls;
  }

  /**
   * Records a reply. Another operator without a status runs the reference, which is never
   * incomplete.
   *
   * @param mayHaveHadData whether the view says so of the operator that was asked
   */
  void onReply(Poll poll, RepairReply reply, boolean mayHaveHadData) {
    Respondent replica = respondent(poll.source().orElse(OWN));
    replica.isBeingAsked = false;
    Optional<Loss> loss =
        reply instanceof RepairReply.Status status ? status.loss() : Optional.empty();
    boolean isAnswer =
        reply instanceof RepairReply.Status
            || (reply instanceof RepairReply.Unsupported && poll.source().isPresent());
    if (!isAnswer) {
      replica.failures++;
      return;
    }
    replica.failures = 0;
    replica.answeredPollId = poll.id();
    replica.isComplete = loss.isEmpty();
    replica.isAway = loss.filter(known -> known.cause() == Loss.Cause.AWAY).isPresent();
    replica.hasUnacceptedLoss =
        loss.filter(known -> !isAccepted(known.cause(), mayHaveHadData)).isPresent();
    replica.latestLoss = loss.or(() -> replica.latestLoss);
    if (reply instanceof RepairReply.Status status) {
      long sinceMicros =
          loss.filter(known -> isAccepted(known.cause(), mayHaveHadData))
              .map(Loss::sinceUnixMicros)
              .orElse(0L);
      replica.acceptedLossMicros = Math.max(sinceMicros, status.provenance().acceptedLossMicros());
      replica.roundSeconds =
          replica.isComplete || replica.isAway ? status.history().roundSeconds() : 0;
    }
    if (poll.request() instanceof RepairRequest.InheritLoss(long sinceUnixMicros)) {
      inheritedLossMicros = sinceUnixMicros;
    }
  }

  /**
   * Returns whether our database has inherited its own accepted loss and those of these operators.
   * If not, its next poll asks it to.
   */
  boolean inheritLosses(List<Integer> slots) {
    long latestMicros =
        withOwn(slots).mapToLong(slot -> respondent(slot).acceptedLossMicros).reduce(0, Math::max);
    if (latestMicros > lossToInheritMicros) {
      lossToInheritMicros = latestMicros;
      respondent(OWN).nextPollNanos = Long.MIN_VALUE;
    }
    return latestMicros <= inheritedLossMicros;
  }

  /**
   * Returns whether our database was only {@linkplain Loss.Cause#AWAY away} together with the other
   * replicas, and so needs no rebuild. Any majority includes one that would have gone on without
   * it.
   */
  boolean wasAwayWithMajority(ShardTransfer transfer) {
    Respondent own = respondent(OWN);
    List<Long> rounds =
        transfer.others().stream()
            .map(slot -> respondent(slot).roundSeconds)
            .filter(round -> round != 0)
            .toList();
    return own.isAway
        && own.roundSeconds != 0
        && 1 + rounds.size() >= transfer.majority()
        && rounds.stream()
            .noneMatch(round -> GivenUpReplicas.wasLeftBehind(own.roundSeconds, round));
  }

  private static boolean isAccepted(Loss.Cause cause, boolean mayHaveHadData) {
    return switch (cause) {
      case EMPTY -> !mayHaveHadData;
      case RESTORED -> true;
      case LOST, AWAY -> false;
    };
  }

  /** Returns a number that is less than the ID of every later poll. */
  long lastPollId() {
    return lastPollId;
  }

  /** Returns the latest loss that an operator has reported. */
  Optional<Loss> latestLoss(int slot) {
    return respondent(slot).latestLoss;
  }

  boolean isComplete(int slot) {
    return respondent(slot).isComplete;
  }

  /** Returns whether an operator keeps failing to answer. */
  boolean isSilent(int slot) {
    return respondent(slot).failures >= FAILURES_UNTIL_SILENT;
  }

  /** Returns whether our own database has answered, and these operators since {@code pollId}. */
  boolean haveAnsweredAfter(List<Integer> slots, long pollId) {
    return respondent(OWN).answeredPollId > 0
        && slots.stream().allMatch(slot -> respondent(slot).answeredPollId > pollId);
  }

  /** Returns those of {@code slots} and {@link #OWN} that have an unaccepted loss. */
  List<Integer> withUnacceptedLoss(List<Integer> slots) {
    return withOwn(slots).filter(slot -> respondent(slot).hasUnacceptedLoss).toList();
  }
}
