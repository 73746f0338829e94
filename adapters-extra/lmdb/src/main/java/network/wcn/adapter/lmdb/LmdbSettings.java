package network.wcn.adapter.lmdb;

/**
 * Limits of an LMDB database, for programs that embed one. Operators need not set them.
 *
 * @param readers how many reads and exports can run at once
 * @param sweepRowsPerSecond how many records are checked in the background, to remove expired and
 *     deleted ones; 0 keeps them until {@code purge} is called
 * @param mapBytes address space for the memory map, besides twice the size of the file; once the
 *     map is full, the database must be opened again to write more
 */
public record LmdbSettings(int readers, int sweepRowsPerSecond, long mapBytes) {
  /** 1,024 readers, 5,000 rows a second, 4 TiB. */
  public static final LmdbSettings DEFAULT = new LmdbSettings(1_024, 5_000);

  public LmdbSettings(int readers, int sweepRowsPerSecond) {
    this(readers, sweepRowsPerSecond, 4L << 40);
  }

  /**
   * Checks the ranges.
   *
   * @throws IllegalArgumentException if there is no reader, or the rate is negative
   */
  public LmdbSettings {
    if (readers < 1 || sweepRowsPerSecond < 0) {
      throw new IllegalArgumentException(
          "readers are at least 1 and the rate at least 0, got %s and %s"
              .formatted(readers, sweepRowsPerSecond));
    }
  }
}
