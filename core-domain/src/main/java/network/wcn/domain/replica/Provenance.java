package network.wcn.domain.replica;

/**
 * What a database knows of the past of its records. A rebuild needs it to tell a deleted value from
 * a lost one ({@code RebuildSweep}).
 *
 * @param acceptedLossMicros the latest accepted loss of this database, or of one from which its
 *     records were copied; 0 if none. It may lack values that were written until then
 * @param restoredAtSeconds when a backup last replaced the records; 0 if never
 * @param backupRoundSeconds the latest round of repair before that backup was made; 0 if unknown
 */
public record Provenance(long acceptedLossMicros, long restoredAtSeconds, long backupRoundSeconds) {
  public static final Provenance NONE = new Provenance(0, 0, 0);

  Provenance withAcceptedLoss(long unixMicros) {
    return new Provenance(
        Math.max(acceptedLossMicros, unixMicros), restoredAtSeconds, backupRoundSeconds);
  }

  Provenance after(ReplicaEvent.Restored restore) {
    return new Provenance(
        acceptedLossMicros, restore.nowUnixMicros() / 1_000_000, restore.backupRoundSeconds());
  }

  /**
   * Returns the latest round of repair that has compared these records, given the database's latest
   * one. A round before a restore has compared other records.
   */
  public long roundOfRecords(long roundSeconds) {
    return roundSeconds > restoredAtSeconds ? roundSeconds : backupRoundSeconds;
  }
}
