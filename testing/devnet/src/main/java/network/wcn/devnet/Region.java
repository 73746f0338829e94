package network.wcn.devnet;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A simulated geographic region of a devnet's servers and clients. */
public enum Region {
  /** Europe. */
  EU,
  /** North America. */
  US,
  /** Asia and the Pacific. */
  AP,
  /** South America. */
  SA;

  /** Typical round trips between data centres, in milliseconds; both indexes in the order above. */
  private static final int[][] ROUND_TRIP_MILLIS = {
    {10, 90, 170, 190},
    {90, 10, 220, 120},
    {170, 220, 10, 320},
    {190, 120, 320, 10}
  };

  /** Returns the region of that name, in any letter case. */
  static Optional<Region> find(String name) {
    return Stream.of(values()).filter(region -> region.name().equalsIgnoreCase(name)).findFirst();
  }

  /**
   * Reads a name.
   *
   * @throws IllegalArgumentException if no region has it
   */
  public static Region parse(String name) {
    return find(name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "a region must be eu, us, ap or sa, got \"" + name + "\""));
  }

  /** Returns how long a packet takes from here to a node in {@code other}, and back. */
  @SuppressWarnings("EnumOrdinal") // The table follows the order of the constants.
  public Duration roundTripTo(Region other) {
    return Duration.ofMillis(ROUND_TRIP_MILLIS[ordinal()][other.ordinal()]);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
