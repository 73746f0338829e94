package network.wcn.app.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import network.wcn.domain.identity.OperatorId;
import network.wcn.port.storage.engine.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupScheduleTest {
  private static final OperatorId NETWORK = OperatorId.parse("0x" + "11".repeat(20));
  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

  @TempDir private Path folder;
  private Instant now = START;
  private Instant databaseBegunAt = START;
  private boolean isReadable = true;
  private boolean isStoreFailing;
  private int backupBytes = 1;
  private long diskBytes = Long.MAX_VALUE;
  private Runnable whileWriting = () -> {};

  private BackupSchedule schedule() {
    return new BackupSchedule(
        new ScheduleSettings(() -> new FolderStore(folder), Duration.ofDays(1), 2),
        NETWORK,
        () -> databaseBegunAt,
        (store, name, _) -> {
          store.write(name, out -> out.write(new byte[backupBytes]));
          whileWriting.run();
          if (isStoreFailing) {
            throw new UnreadableBackupException(new IOException("timeout"));
          }
          if (!isReadable) {
            throw new IOException("it is damaged");
          }
        },
        place -> diskBytes == Long.MAX_VALUE ? diskBytes : diskBytes - FileTree.sizeBytes(place),
        () -> now);
  }

  private BackupSchedule checkAt(int hour) {
    now = START.plus(Duration.ofHours(hour));
    BackupSchedule schedule = schedule();
    schedule.check();
    return schedule;
  }

  private List<Long> hoursAfterChecksAt(int... hours) throws IOException {
    IntStream.of(hours).forEach(this::checkAt);
    return BackupName.verifiedAmong(FileTree.namesIn(folder)).stream()
        .map(name -> START.until(name.begunAt()).toHours())
        .toList();
  }

  @Test
  void machinesThatShareAStoreMakeOneBackupADayAndKeepTheNewest() throws IOException {
    assertEquals(List.of(48L, 24L), hoursAfterChecksAt(0, 1, 23, 24, 30, 48));
    assertEquals(7_200, checkAt(50).status().get("age_seconds").asInt());
  }

  @Test
  void aBackupThatCannotBeReadNeitherCountsNorStays() throws IOException {
    assertEquals(List.of(0L), hoursAfterChecksAt(0));
    isReadable = false;
    assertEquals(List.of(0L), hoursAfterChecksAt(24, 48));
    assertEquals("it is damaged", checkAt(72).status().get("problem").asText());
    assertThat(FileTree.namesIn(folder)).hasSize(2);
  }

  @Test
  void aFailedBackupLeavesTheVerifiedOneOfAMachineThatBeganInTheSameSecond() throws IOException {
    assertEquals(List.of(24L, 0L), hoursAfterChecksAt(0, 24));
    whileWriting =
        () -> {
          whileWriting = () -> {};
          schedule().check();
          isReadable = false;
        };

    assertEquals(List.of(48L, 24L), hoursAfterChecksAt(48));
  }

  @Test
  void ifTheStoreFailsToReturnBackupsTheLatestStaysUnverified() throws IOException {
    isStoreFailing = true;
    BackupSchedule schedule = checkAt(0);
    now = START.plus(Duration.ofHours(1));
    schedule.check();

    assertEquals(List.of(new BackupName(NETWORK, now).file()), FileTree.namesIn(folder));
  }

  @Test
  void backupsFromBeforeTheLossOfTheDatabaseStay() throws IOException {
    assertEquals(List.of(24L, 0L), hoursAfterChecksAt(0, 24));
    databaseBegunAt = START.plus(Duration.ofHours(30));
    assertEquals(List.of(96L, 72L, 24L, 0L), hoursAfterChecksAt(48, 72, 96));
  }

  @Test
  void backupsFromBeforeTheRestoreOfARunningDatabaseStay() throws IOException {
    assertEquals(List.of(24L, 0L), hoursAfterChecksAt(0, 24));
    BackupSchedule running = schedule();
    databaseBegunAt = START.plus(Duration.ofHours(30));

    now = START.plus(Duration.ofDays(2));
    running.check();

    assertEquals(List.of(48L, 24L, 0L), hoursAfterChecksAt());
  }

  @Test
  void aFolderOnTheDatabasesDiskIsReported() {
    assertEquals("false", checkAt(0).status().path("same_disk").asText());

    diskBytes = 1L << 40;
    assertEquals("true", checkAt(1).status().path("same_disk").asText());
  }

  @Test
  void aBackupThatDoesNotEndIsReported() {
    BackupSchedule schedule = schedule();
    List<Boolean> reported = new ArrayList<>();
    whileWriting =
        () -> {
          for (int hour : List.of(23, 25)) {
            now = START.plus(Duration.ofHours(hour));
            reported.add(schedule.status().has("problem"));
          }
        };
    schedule.check();
    reported.add(schedule.status().has("problem"));

    assertEquals(List.of(false, true, false), reported);
  }

  @Test
  void aClockThatWasFarAheadStopsNoBackup() throws IOException {
    assertEquals(List.of(9_000L, 24L, 0L), hoursAfterChecksAt(0, 9_000, 24));
  }

  @Test
  void whatAKilledMachineHasLeftGoesBeforeTheNextBackupButNotWhatAnotherIsWriting()
      throws IOException {
    String name = new BackupName(NETWORK, START).file();
    Path left = Files.createFile(folder.resolve(name + ".1.partial"));
    Files.setLastModifiedTime(left, FileTime.from(Instant.EPOCH));
    Path growing = Files.createFile(folder.resolve(name + ".2.partial"));

    assertEquals(List.of(1L), hoursAfterChecksAt(1));
    assertThat(left).doesNotExist();
    assertThat(growing).exists();
  }

  @Test
  void filesOfOthersStay() throws IOException {
    List<String> others =
        List.of("notes.txt", new BackupName(OperatorId.ZERO, Instant.EPOCH).file());
    for (String name : others) {
      Files.createFile(folder.resolve(name));
    }
    assertEquals(List.of(48L, 24L), hoursAfterChecksAt(0, 24, 48));
    assertThat(FileTree.namesIn(folder)).containsAll(others);
  }

  @Test
  void aFolderThatIsMissingIsNotCreated() throws IOException {
    Files.delete(folder);
    assertThat(checkAt(0).status().get("problem").asText()).contains("there is no directory");
  }

  @Test
  void onTheDatabasesDiskOlderBackupsGiveWayButNeverTheLastOne() throws IOException {
    backupBytes = 4 << 20;
    diskBytes = 9 << 20;
    assertEquals(List.of(48L, 24L), hoursAfterChecksAt(0, 24, 48));

    diskBytes = 0;
    checkAt(49).freeSpaceForDatabase();

    assertEquals(List.of(48L), hoursAfterChecksAt());
    assertThat(checkAt(72).status().get("problem").asText()).contains("skipped to leave room");
    assertThat(FileTree.namesIn(folder)).hasSize(2);
  }
}
