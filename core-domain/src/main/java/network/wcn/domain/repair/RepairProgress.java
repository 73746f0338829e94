package network.wcn.domain.repair;

/**
 * How much work repairs have done since the database last had to catch up.
 *
 * @param compared records; each counts once for every peer that it was compared with
 * @param fetched records that were missing or outdated, and have been stored
 */
public record RepairProgress(long compared, long fetched) {
  public static final RepairProgress NONE = new RepairProgress(0, 0);

  public RepairProgress plus(RepairProgress other) {
    return new RepairProgress(compared + other.compared, fetched + other.fetched);
  }
}
