package network.wcn.domain.replication;

import network.wcn.domain.record.RecordVersion;

/**
 * A replica's summary of the log that it has accepted for a key.
 *
 * @param accepted the log's ballot; {@link RecordVersion#NONE} if there is no log
 * @param holds how many of the log's writes the replica has stored as records
 * @param decidedAtMillis the time up to which the log has recorded what has expired
 */
public record LogStatus(RecordVersion accepted, Holds holds, long decidedAtMillis) {
  /** Which of a log's writes are stored. */
  public enum Holds {
    /** All of them. */
    ALL,
    SOME,
    /** None of them. A read also gets this for uncommitted writes that it cannot see. */
    NONE,
    /** The log has no writes. */
    UNRELATED
  }
}
