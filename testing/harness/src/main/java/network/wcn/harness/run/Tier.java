package network.wcn.harness.run;

import java.util.Locale;
import network.wcn.harness.Extended;

/** Selects tests. Every test is in exactly one of {@link #DEFAULT} and {@link #EXTENDED}. */
enum Tier {
  /** The part of the default tier whose classes are named {@code *Test}. */
  UNIT,
  DEFAULT,
  EXTENDED;

  /** Returns whether a top-level class can hold tests of this tier. No tier runs benchmarks. */
  boolean includes(String className) {
    return className.endsWith("Test")
        || (this != UNIT && className.endsWith("IT") && !className.endsWith("BenchIT"));
  }

  /** Returns the option of JUnit's console launcher that selects the tests within those classes. */
  String tagOption() {
    return (this == EXTENDED ? "--include-tag=" : "--exclude-tag=") + Extended.TAG;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
