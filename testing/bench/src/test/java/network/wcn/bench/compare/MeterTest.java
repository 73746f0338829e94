package network.wcn.bench.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.wcn.app.base.command.CommandException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a store is measured only once it holds its records. */
class MeterTest {
  @TempDir Path directory; // set by JUnit

  private Row measure(Store store) throws IOException, InterruptedException {
    try (Workspace place = new Workspace(directory)) {
      Schedule.Step step = new Schedule.Step(Load.RECORDS_1, Duration.ofSeconds(1));
      return new Meter(Contender.REFERENCE, store, place)
          .measure(new Schedule.Round(List.of(), step), 3);
    }
  }

  @Test
  void aStoreWhoseFirstWritesFailIsMeasured() throws IOException, InterruptedException {
    assertEquals(500, measure(new StartingStore(2)).outcome().answered());
  }

  @Test
  void aStoreWhoseWritesKeepFailingIsGivenUpWithTheirErrors() {
    CommandException failure =
        assertThrows(CommandException.class, () -> measure(new StartingStore(3)));

    assertTrue(String.valueOf(failure.getMessage()).contains("set: Timeout"));
  }
}
