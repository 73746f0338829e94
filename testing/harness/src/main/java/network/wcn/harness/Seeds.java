package network.wcn.harness;

/** Chooses the seeds of randomized tests: fixed in CI, and new in each run of the long tier. */
public final class Seeds {
  private Seeds() {}

  /**
   * Returns a test's first seed. That is {@code -Dwcn.seed} if it is set, and otherwise {@code
   * fixed} plus {@code -Dwcn.seed.offset}, which {@code ./wcn test --long} draws at random and
   * prints.
   */
  public static long first(long fixed) {
    return Long.getLong("wcn.seed", fixed + Long.getLong("wcn.seed.offset", 0));
  }
}
