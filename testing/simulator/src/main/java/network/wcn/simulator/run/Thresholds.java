package network.wcn.simulator.run;

import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import network.wcn.domain.draft.DraftLimits;

/**
 * The sizes at which the product changes its behaviour. A run draws small ones, so that a map of a
 * few fields crosses them.
 *
 * @param stepFields the largest map that one atomic step can read
 * @param pageEntries the most fields that a database returns in one call
 * @param callsInFlight how many parts of a batch a client sends at once
 * @param cacheSlots how many keys a client remembers for guessing
 * @param purgeDelayNanos how long a node waits before it purges a map
 */
public record Thresholds(
    int stepFields, int pageEntries, int callsInFlight, int cacheSlots, long purgeDelayNanos) {
  /** The values of the product, except that the pages hold only four fields. */
  public static final Thresholds DEFAULT =
      new Thresholds(
          DraftLimits.DEFAULT.stepFields(),
          /* pageEntries= */ 4,
          /* callsInFlight= */ 1_024,
          /* cacheSlots= */ 4_096,
          TimeUnit.SECONDS.toNanos(10));

  /** Draws each threshold. */
  public static Thresholds draw(SplittableRandom random) {
    int smallStep = oneOf(random, 4, 6, DEFAULT.stepFields);
    return new Thresholds(
        smallStep,
        oneOf(random, 2, 4, 1_000),
        oneOf(random, 1, 2, DEFAULT.callsInFlight),
        oneOf(random, 1, 2, DEFAULT.cacheSlots),
        TimeUnit.SECONDS.toNanos(oneOf(random, 1, 10, 600)));
  }

  private static int oneOf(SplittableRandom random, int... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
