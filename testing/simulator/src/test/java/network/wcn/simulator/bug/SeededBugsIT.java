package network.wcn.simulator.bug;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import network.wcn.harness.Extended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the simulator finds bugs: puts one at a time into the code, and a simulation must
 * fail. Each takes seconds, so only the long tier runs all of them.
 */
@Extended
class SeededBugsIT {
  private static final SeededBug.Sources SOURCES =
      new SeededBug.Sources(
          Path.of(System.getProperty("wcn.root", "../..")), System.getProperty("java.class.path"));

  static List<SeededBug> bugs() {
    int step = Boolean.getBoolean("wcn.long") ? 1 : 16;
    return IntStream.iterate(0, i -> i < SeededBugs.ALL.size(), i -> i + step)
        .mapToObj(SeededBugs.ALL::get)
        .toList();
  }

  @Test
  void everyBugStillFitsItsClass() {
    for (SeededBug bug : SeededBugs.ALL) {
      assertDoesNotThrow(() -> bug.changedSource(SOURCES.project()), bug.name());
    }
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void aMistakeIsNoticed(SeededBug bug) throws IOException {
    SeededBug.Detection noticed =
        bug.detect(SOURCES).orElseThrow(() -> new AssertionError("no seed notices " + bug));

    System.out.printf("%s: seed %d finds broken: %s%n", bug, noticed.seed(), noticed.guarantee());
    if (noticed.seed() != bug.seed()) {
      System.out.printf("%s: put this seed into SeededBugs, to save the search%n", bug);
    }
    assertDoesNotThrow(() -> bug.runWithoutBug(noticed.seed()), "without the mistake");
  }
}
