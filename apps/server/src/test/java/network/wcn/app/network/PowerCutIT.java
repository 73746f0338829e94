package network.wcn.app.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import network.wcn.harness.Extended;
import network.wcn.harness.Seeds;
import network.wcn.port.storage.engine.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All machines are killed, days pass, and they come back in any order with any disks. */
@Timeout(1_800)
@Extended
class PowerCutIT {
  private static final Duration WEEKEND = Duration.ofDays(2);
  private static final int RECORDS = 4;

  @TempDir private Path directory;

  private enum Disk {
    INTACT,
    EMPTY,
    COPIED,
    RESTORED
  }

  private MachineProcesses start(int count, String engine) throws IOException {
    MachineProcesses machines = new MachineProcesses(directory, count, engine);
    machines.start(machines.all());
    machines.awaitHealthy();
    machines.awaitDataMarks();
    return machines;
  }

  /** Only machines 1 and 3 get the value. */
  private static void writeBeforeTheWeekend(MachineProcesses machines) {
    machines.kill(List.of(2));
    var _ = machines.client("set kept yes --ttl 20d");
    machines.kill(machines.all());
    machines.pass(WEEKEND);
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void twoOfThreeServeAfterAWeekend() throws IOException {
    try (MachineProcesses machines = start(3, "rocksdb")) {
      writeBeforeTheWeekend(machines);

      machines.start(List.of(1, 2));

      assertEquals(Optional.of("yes"), machines.client("get kept"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void aWeekendAndOneDiskLoseNothing(boolean holderStartsLast) throws IOException {
    try (MachineProcesses machines = start(3, "rocksdb")) {
      writeBeforeTheWeekend(machines);
      FileTree.remove(machines.database(3));

      if (holderStartsLast) {
        machines.start(List.of(2, 3));
        machines.awaitStatus("waits for 127.0.0.1");
        assertEquals(1, machines.tryClient("get kept").status());
        machines.start(List.of(1));
      } else {
        machines.start(List.of(1, 2));
        machines.awaitStatus("127.0.0.3: no answer");
        machines.start(List.of(3));
      }
      machines.awaitHealthy();

      machines.kill(List.of(1));
      assertEquals(Optional.of("yes"), machines.client("get kept"));
    }
  }

  /** Each round keeps what one of a write's holders has, and does anything to the other disks. */
  @ParameterizedTest
  @CsvSource({"3, rocksdb", "3, lmdb", "5, rocksdb", "5, lmdb"})
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void whatOneDiskHoldsIsRead(int count, String engine) throws IOException {
    long seed = Seeds.first(1);
    Random random = new Random(Objects.hash(seed, count, engine));
    try (MachineProcesses machines = start(count, engine)) {
      for (int round = 0; round < 2; round++) {
        List<Integer> order = new ArrayList<>(machines.all());
        Collections.shuffle(order, random);
        List<String> backups = new ArrayList<>();
        for (int machine : machines.all()) {
          backups.add(backUp(machines, machine));
        }
        machines.kill(order.subList(count / 2 + 1, count));
        for (int record = 0; record < RECORDS; record++) {
          var _ = machines.client("set key-%d-%d value --ttl 29d".formatted(round, record));
        }
        machines.kill(machines.all());
        machines.pass(Duration.ofHours(random.nextInt(1, 24 * 7)));

        List<Integer> lost = new ArrayList<>();
        int intactCount = 0;
        for (int machine : order) {
          boolean isLastHolder = machine == order.getFirst();
          Disk disk =
              isLastHolder
                  ? List.of(Disk.INTACT, Disk.COPIED).get(random.nextInt(2))
                  : Disk.values()[random.nextInt(Disk.values().length)];
          System.out.printf("seed %d, round %d: machine %d is %s%n", seed, round, machine, disk);
          change(machines, machine, disk, backups.get(machine - 1));
          intactCount += disk == Disk.INTACT ? 1 : 0;
          if (disk == Disk.EMPTY || disk == Disk.COPIED) {
            lost.add(machine);
          }
        }
        Collections.shuffle(order, random);
        machines.start(order.subList(1, count));
        for (int record = 0; record < RECORDS; record++) {
          Commands.Result early =
              machines.tryClient("get key-%d-%d --timeout 15s".formatted(round, record));
          assertNotEquals(3, early.status(), "absent, with -Dwcn.seed=" + seed);
        }
        machines.start(order.subList(0, 1));
        if (intactCount <= count / 2) {
          release(machines, lost);
        }
        machines.awaitHealthy();
        assertAllAreRead(machines, round, seed);
      }
    }
  }

  /** Accepts the loss of these machines, once each of them has copied all that the others have. */
  private static void release(MachineProcesses machines, List<Integer> lost) {
    for (int machine : lost) {
      machines.awaitStatus(
          Pattern.compile(
              "127.0.0.%1$d.*: refuses reads, because 127.0.0.%1$d has lost".formatted(machine)));
    }
    for (int machine : lost) {
      String _ = machines.db(machine, "release");
    }
  }

  private static void assertAllAreRead(MachineProcesses machines, int lastRound, long seed) {
    for (int round = 0; round <= lastRound; round++) {
      for (int record = 0; record < RECORDS; record++) {
        assertEquals(
            Optional.of("value"),
            machines.client("get key-%d-%d".formatted(round, record)),
            "with -Dwcn.seed=" + seed);
      }
    }
  }

  private static String backUp(MachineProcesses machines, int machine) throws IOException {
    return new ObjectMapper()
        .readTree(machines.db(machine, "backup now --json"))
        .get("dumpPath")
        .asText();
  }

  private static void change(MachineProcesses machines, int machine, Disk disk, String backup)
      throws IOException {
    Path database = machines.database(machine);
    switch (disk) {
      case INTACT -> {}
      case EMPTY -> FileTree.remove(database);
      case COPIED -> {
        Path original = Files.move(database, database.resolveSibling("original"));
        Process copy =
            new ProcessBuilder(
                    "cp", "-a", "--sparse=always", original.toString(), database.toString())
                .start();
        assertEquals(0, copy.onExit().join().exitValue());
        FileTree.remove(original);
      }
      case RESTORED -> {
        String _ = machines.db(machine, "backup restore --accept-old " + backup);
      }
    }
  }
}
