package network.wcn.bench.load;

/**
 * Settings of a benchmark: number and size of records, and the mix of operations.
 *
 * @param records single records of each caller, at least 1
 * @param fields of each caller's map, at least 1
 * @param pageFields how many of them a page of {@code hscan} has, at least 1
 * @param valueBytes size of every value, at least {@value #MIN_VALUE_BYTES}
 * @param readPercent share of operations that read
 * @param mapPercent share of operations on maps
 * @param isVerified whether every answer is compared with what was written
 * @param seed of every random choice
 */
public record LoadSettings(
    int records,
    int fields,
    int pageFields,
    int valueBytes,
    int readPercent,
    int mapPercent,
    boolean isVerified,
    long seed) {
  /** A value holds the number of its write. */
  public static final int MIN_VALUE_BYTES = Long.BYTES;
}
