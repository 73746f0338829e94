package network.wcn.domain.replication;

import java.util.Collection;
import java.util.Comparator;
import network.wcn.domain.record.RecordVersion;

/**
 * What a replica says about a Paxos log that it has for a key or record.
 *
 * @param accepted the ballot of the accepted log; {@link RecordVersion#NONE} if there is none
 * @param promised the highest ballot that it has seen
 * @param holds how many of the accepted log's writes it has stored
 */
public record LogStatus(RecordVersion accepted, RecordVersion promised, Holds holds) {
  /** The status of a replica that has no log. */
  public static final LogStatus NONE =
      new LogStatus(RecordVersion.NONE, RecordVersion.NONE, Holds.ALL);

  /** Which of a log's writes are stored. */
  public enum Holds {
    /** All of them, or the log has none. */
    ALL,
    SOME,
    NONE,
    /** It was not checked, because the writes do not concern the request. */
    UNRELATED
  }

  /** Returns whether a proposer has a promise here, and has not followed it with a proposal. */
  public boolean hasOpenBallot() {
    return promised.isAfter(accepted);
  }

  /**
   * Returns whether these statuses, one from each replica of a quorum, show that the log has
   * nothing undecided or uncommitted.
   */
  public static boolean areSettled(Collection<LogStatus> ofQuorum) {
    return ofQuorum.stream().distinct().count() == 1
        && ofQuorum.stream().allMatch(each -> each.holds == Holds.ALL && !each.hasOpenBallot());
  }

  /** Returns the highest ballot that any of these replicas has seen. */
  public static RecordVersion highestPromise(Collection<LogStatus> statuses) {
    return statuses.stream()
        .map(LogStatus::promised)
        .max(Comparator.naturalOrder())
        .orElse(RecordVersion.NONE);
  }
}
