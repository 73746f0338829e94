package network.wcn.domain.replication;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import network.wcn.domain.record.RecordVersion;

/**
 * A replica's summary of its Paxos log for a key or record.
 *
 * @param accepted the ballot of the accepted log; {@link RecordVersion#NONE} if there is none
 * @param promised the highest ballot that the replica has promised or accepted
 * @param holds how many of the accepted log's writes the replica has stored as records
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
    /** None of them. A read also gets this for uncommitted writes that it cannot see. */
    NONE,
    /** The log has no writes. */
    UNRELATED
  }

  /** Returns whether the replica has promised a ballot, and not yet accepted a proposal for it. */
  public boolean hasOpenBallot() {
    return promised.isAfter(accepted);
  }

  /**
   * Returns whether these statuses, one from each replica of a quorum, show that the log has
   * nothing undecided or uncommitted.
   */
  public static boolean areSettled(Collection<LogStatus> statuses) {
    if (statuses.isEmpty()) {
      return false;
    }
    LogStatus first = statuses.iterator().next();
    return Collections.frequency(statuses, first) == statuses.size()
        && first.holds == Holds.ALL
        && !first.hasOpenBallot();
  }

  /** Returns the highest ballot that any of these replicas has seen. */
  public static RecordVersion highestPromise(Collection<LogStatus> statuses) {
    return statuses.stream()
        .map(LogStatus::promised)
        .max(Comparator.naturalOrder())
        .orElse(RecordVersion.NONE);
  }
}
