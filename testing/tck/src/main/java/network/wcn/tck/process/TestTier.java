package network.wcn.tck.process;

/** Lets a test be small by default, and large under {@code ./wcn test --long}. */
public final class TestTier {
  private TestTier() {}

  /** Returns whether the long tests run. */
  public static boolean isLong() {
    return Boolean.getBoolean("wcn.long");
  }

  /** Returns how many rounds, seeds or records a test takes in the tier that runs. */
  public static int size(int byDefault, int whenLong) {
    return isLong() ? whenLong : byDefault;
  }
}
