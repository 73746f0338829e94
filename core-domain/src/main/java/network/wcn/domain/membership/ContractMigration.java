package network.wcn.domain.membership;

/**
 * The latest migration of data between operators, as the smart contract stores it.
 *
 * @param id counts migrations, unsigned 64 bits; 0 before the first
 * @param startedAt seconds since the Unix epoch
 * @param abortedAt the time of the latest abort, in seconds since the Unix epoch; it is never
 *     cleared, so it may belong to an earlier migration
 * @param pulling the operators that still copy data; a migration runs while there is one
 */
public record ContractMigration(long id, long startedAt, long abortedAt, SlotMask pulling) {
  public boolean isRunning() {
    return !pulling.isEmpty();
  }

  /** Returns whether the latest migration was aborted; also true before the first. */
  public boolean isAborted() {
    return !isRunning() && abortedAt >= startedAt;
  }
}
