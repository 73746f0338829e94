package network.wcn.bench.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import network.wcn.harness.Extended;
import network.wcn.harness.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that databases lose nothing when they are killed (SIGKILL) again and again while clients
 * write. Every fourth time they are killed while they start; {@code -Dwcn.kills=N} and {@code
 * -Dwcn.seed=N} try more and others.
 */
@Extended
class KilledDatabaseIT {
  private static final int KILLS = Integer.getInteger("wcn.kills", 4);
  private static final long SEED = Seeds.first(7);
  private static final int MAX_WRITES = 4_000;

  @TempDir private Path directory = Path.of("");

  @Tag("durability")
  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @MethodSource("network.wcn.bench.crash.CrashedDatabase#engines")
  void everyAcknowledgedWriteSurvives(String engine) throws Exception {
    SplittableRandom random = new SplittableRandom(SEED);
    try (CrashedDatabase database =
        new CrashedDatabase(engine, directory.resolve("data"), List.of(), SEED)) {
      for (int kill = 1; kill <= KILLS; kill++) {
        if (kill % 4 == 0) {
          database.launch().process().nextLine();
          database.kill();
        }
        database.start();
        assertEquals(Map.of(), database.verify(), "reads that were refused after kill " + kill);
        database.killAfter(random.nextInt(1, MAX_WRITES));
      }
      database.start();
      assertEquals(Map.of(), database.verify());
      database.terminate();
    }
  }
}
