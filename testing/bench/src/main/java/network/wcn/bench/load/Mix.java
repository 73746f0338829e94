package network.wcn.bench.load;

import static network.wcn.bench.load.OperationKind.DEL;
import static network.wcn.bench.load.OperationKind.GET;
import static network.wcn.bench.load.OperationKind.GET_EXP;
import static network.wcn.bench.load.OperationKind.HCARD;
import static network.wcn.bench.load.OperationKind.HDEL;
import static network.wcn.bench.load.OperationKind.HGET;
import static network.wcn.bench.load.OperationKind.HGET_EXP;
import static network.wcn.bench.load.OperationKind.HSCAN;
import static network.wcn.bench.load.OperationKind.HSET;
import static network.wcn.bench.load.OperationKind.SET;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The operations that {@link SharedKeyCallers} perform, and the keys that they use.
 *
 * @param keys the data that all callers share
 * @param percents the share of each kind of operation; the shares add up to 100
 */
public record Mix(Keys keys, Map<OperationKind, Integer> percents) {
  /** Size of every value. */
  public static final int VALUE_BYTES = 1024;

  private static final Keys SINGLE_RECORDS = new Keys("records", 4_000, 0, 0, 100);

  /** Reads and writes of single records, which any key-value store has. */
  public static final Mix RECORDS = new Mix(SINGLE_RECORDS, Map.of(GET, 80, SET, 20));

  public static final Mix WRITES = new Mix(SINGLE_RECORDS, Map.of(SET, 100));

  /** Writes of single fields in many small maps. */
  public static final Mix HASHES = new Mix(new Keys("hashes", 0, 4_000, 8, 100), Map.of(HSET, 100));

  /** Reads and writes, mostly of fields, without pages and counts. */
  public static final Mix FIELDS =
      new Mix(new Keys("fields", 500, 10, 100, 100), Map.of(GET, 16, HGET, 64, SET, 4, HSET, 16));

  /**
   * The mix of the reference's load simulator. It deletes as often as it writes, so half of the
   * keys exist.
   */
  public static final Mix MAPS =
      new Mix(
          new Keys("maps", 2_000, 30, 256, 50),
          Map.of(
              GET, 8, GET_EXP, 8, SET, 2, DEL, 2, HGET, 16, HGET_EXP, 16, HCARD, 16, HSCAN, 16,
              HSET, 8, HDEL, 8));

  /**
   * A set of records and maps.
   *
   * @param prefix the prefix of every key
   * @param fields the number of fields per map, which is also the largest page size
   * @param storedPercent the share of the records and fields that is preloaded
   */
  public record Keys(String prefix, int records, int maps, int fields, int storedPercent) {}

  /**
   * Checks the shares.
   *
   * @throws IllegalArgumentException if they do not add up to 100
   */
  public Mix {
    percents = Collections.unmodifiableMap(new TreeMap<>(percents));
    if (percents.values().stream().mapToInt(Integer::intValue).sum() != 100) {
      throw new IllegalArgumentException("the shares of a mix add up to 100, got " + percents);
    }
  }

  /** Returns a list of 100 entries, in which each kind occurs once per percent of its share. */
  List<OperationKind> kinds() {
    return percents.entrySet().stream()
        .flatMap(share -> Collections.nCopies(share.getValue(), share.getKey()).stream())
        .toList();
  }
}
