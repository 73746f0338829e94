package network.wcn.domain.instance;

import java.util.Optional;

/**
 * A database's answer to a {@link Claim}.
 *
 * @param owner of its directory, if that has one
 * @param run what a node that was accepted adds to its requests
 * @param heartbeat the latest of this run, for the node to pass on
 */
public record ClaimAnswer(
    Verdict verdict, Optional<DirectoryOwner> owner, long run, Optional<Heartbeat> heartbeat) {
  /** Whether the node may use the database. */
  public enum Verdict {
    ACCEPTED,
    /** The directory is of another network or operator. */
    WRONG_OWNER,
    /** Another database of the operator is in use. */
    TWIN
  }
}
