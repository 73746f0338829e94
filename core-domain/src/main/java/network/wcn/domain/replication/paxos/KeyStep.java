package network.wcn.domain.replication.paxos;

import java.util.Optional;
import network.wcn.domain.record.FieldFilter;
import network.wcn.domain.replication.StorageResponse;

/**
 * What a proposer does with a key once a quorum has promised: a client's update, a purge or a
 * conversion.
 *
 * <p>A step that concerns the whole map first needs a scan of its fields. The proposer then reads
 * the fields that were found, and makes the step again with that view.
 */
public interface KeyStep {
  /** Returns the filter for the scan that this step needs, if any. */
  Optional<FieldFilter> filter();

  /**
   * Decides, given the result of that scan, and a view with the fields that it has {@linkplain
   * ScannedFields#addedTo added}.
   */
  Proposal decide(Optional<ScannedFields> found);

  /**
   * A log to propose.
   *
   * @param response to send once the log is chosen and its writes are committed; empty if another
   *     step has to follow
   */
  record Proposal(KeyLog log, Optional<StorageResponse> response) {
    public Proposal(KeyLog log, StorageResponse response) {
      this(log, Optional.of(response));
    }
  }
}
