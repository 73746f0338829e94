package network.wcn.simulator.world;

import java.util.OptionalLong;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.replica.LossRules;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.domain.replica.ReplicaPhase;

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
  /** The list of missing shards was replaced by an older copy. */
  OLD_MISSING_SHARDS;

  public boolean replacesRecords() {
    return this == OLD_RECORDS || this == OLD_RECORDS_WITHOUT_POSITION;
  }

  /**
   * Returns the state in which a database starts.
   *
   * @param latest its state when it stopped, which the marker files attest
   * @param older its state when the copies were made
   */
  Replica reopen(Replica latest, Replica older, long nowUnixMicros) {
    Replica listed = this == OLD_MISSING_SHARDS ? older : latest;
    Replica saved = Replica.saved(listed.dataPhase(), listed.missing(), latest.dropped());
    LossRules.Finding finding =
        LossRules.checkEngineFiles(
            /* isEngineBehind= */ this == OLD_RECORDS,
            this == OLD_RECORDS_WITHOUT_POSITION ? OptionalLong.empty() : OptionalLong.of(1),
            /* hasMarkerFile= */ true);
    long latestLoss = latest.missing().since();
    boolean isIntact =
        finding == LossRules.Finding.INTACT
            && !LossRules.isOutdated(saved, latestLoss, latest.dataPhase() == ReplicaPhase.NEW);
    return isIntact
        ? saved
        : Replica.lacking(MissingShards.all(latestLoss)).on(new ReplicaEvent.Lost(nowUnixMicros));
  }
}
