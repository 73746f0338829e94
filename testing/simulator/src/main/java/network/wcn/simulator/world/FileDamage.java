package network.wcn.simulator.world;

import java.util.OptionalInt;
import network.wcn.domain.replica.Loss;
import network.wcn.domain.replica.LossRules;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaEvent;

/**
 * What has happened to the files of a stopped database. Nobody tells it: {@link LossRules} must
 * notice.
 */
public enum FileDamage {
  NONE,
  /** The engine's files were replaced by older copies. */
  OLD_RECORDS,
  /** The same, and the file with the commit position is gone, so that they do not look old. */
  OLD_RECORDS_WITHOUT_POSITION,
  /** The manifest was replaced by an older copy. */
  OLD_MANIFEST;

  public boolean replacesRecords() {
    return this == OLD_RECORDS || this == OLD_RECORDS_WITHOUT_POSITION;
  }

  /**
   * Returns the state in which a database starts.
   *
   * @param latest its state when it stopped, which the file with the commit position attests
   * @param older its state when the copies were made
   */
  Replica reopen(Replica latest, Replica older, long nowUnixMicros) {
    Replica listed = this == OLD_MANIFEST ? older : latest;
    Replica saved =
        Replica.saved(
                listed.dataPhase(),
                listed.missing(),
                listed.loss().map(Loss::cause).orElse(Loss.Cause.LOST),
                listed.dropped())
            .with(listed.provenance());
    LossRules.Finding finding =
        LossRules.checkManifest(
            /* number= */ this == OLD_MANIFEST ? 1 : 2,
            /* listsCommitFile= */ true,
            this == OLD_RECORDS_WITHOUT_POSITION ? OptionalInt.empty() : OptionalInt.of(2));
    // The engine itself notices that its files end before the commit position.
    return finding == LossRules.Finding.INTACT && this != OLD_RECORDS
        ? saved
        : saved.on(new ReplicaEvent.Lost(nowUnixMicros));
  }
}
