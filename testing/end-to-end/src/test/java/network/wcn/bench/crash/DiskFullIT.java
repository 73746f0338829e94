package network.wcn.bench.crash;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.wcn.bench.load.LoadStatistics;
import network.wcn.harness.Extended;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a database loses nothing when its disk is full, and takes writes again once there is
 * room.
 */
@Extended
class DiskFullIT {
  private static final String REFUSAL =
      ": the database's disk is full; delete records or add disk space";
  private static final int REFUSALS = 500;

  @TempDir private Path directory = Path.of("");

  private static SmallDisk mount(Path place) throws InterruptedException {
    try {
      return SmallDisk.mount(place);
    } catch (IOException e) {
      return Assumptions.abort("this machine lets nobody mount a disk: " + e.getMessage());
    }
  }

  private static long refusals(LoadStatistics figures) {
    return figures.errors().entrySet().stream()
        .filter(error -> error.getKey().endsWith(REFUSAL))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  /** Fills the disk while clients write, until many writes were refused; reads go on. */
  private static void fill(CrashedDatabase database, SmallDisk disk) throws Exception {
    LoadStatistics figures = new LoadStatistics();
    database.write(
        figures,
        () -> {
          disk.fill();
          return refusals(figures) < REFUSALS;
        });
    database.awaitReadiness(503, "\"disk_full\"");
    assertEquals(200, database.get("/health/live").statusCode());
    assertEquals(Map.of(), database.verify(), "reads that were refused on a full disk");
  }

  private static void assertTakesWrites(CrashedDatabase database) throws Exception {
    database.awaitReadiness(200, "\"ready\":true");
    database.fill();
    assertEquals(Map.of(), database.verify());
  }

  /** Returns what lets a command see the disk, where backups are, too. */
  private static List<String> words(SmallDisk disk, Path place) {
    return Stream.concat(
            disk.words().stream(), Stream.of("env", "DUMP_DIR=" + place.resolve("dumps")))
        .toList();
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @MethodSource("network.wcn.bench.crash.CrashedDatabase#engines")
  void aFullDiskCostsNothingButTheWritesThatAreRefused(String engine) throws Exception {
    Path place = Files.createDirectory(directory.resolve("disk"));
    try (SmallDisk disk = mount(place);
        CrashedDatabase database =
            new CrashedDatabase(engine, place.resolve("data"), words(disk, place), 7)) {
      database.start();
      database.fill();
      fill(database, disk);
      disk.free();
      assertTakesWrites(database);

      fill(database, disk);
      database.kill();
      database.start();
      assertEquals(Map.of(), database.verify(), "reads that were refused after a start");
      disk.free();
      assertTakesWrites(database);
      database.terminate();

      disk.setReadOnly(true);
      database.start();
      database.awaitReadiness(503, "\"disk_read_only\"");
      assertEquals(Map.of(), database.verify(), "reads that were refused on a read-only disk");
      disk.setReadOnly(false);
      assertTakesWrites(database);
      database.terminate();
    }
  }
}
