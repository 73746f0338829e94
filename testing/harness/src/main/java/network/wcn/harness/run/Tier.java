package network.wcn.harness.run;

import java.util.List;
import java.util.Locale;
import network.wcn.harness.Extended;

/** Selects tests. Every test is in exactly one of {@link #DEFAULT} and {@link #EXTENDED}. */
enum Tier {
  /** The classes of both other tiers that are named {@code *Test}. */
  UNIT,
  DEFAULT,
  EXTENDED;

  /** Returns whether a top-level class can hold tests of this tier. No tier runs benchmarks. */
  boolean includes(String className) {
    return className.endsWith("Test")
        || (this != UNIT && className.endsWith("IT") && !className.endsWith("BenchIT"));
  }

  /** Returns the options of JUnit's console launcher that select the tests within those classes. */
  List<String> tagOptions() {
    return switch (this) {
      case UNIT -> List.of();
      case DEFAULT -> List.of("--exclude-tag=" + Extended.TAG);
      case EXTENDED -> List.of("--include-tag=" + Extended.TAG);
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
