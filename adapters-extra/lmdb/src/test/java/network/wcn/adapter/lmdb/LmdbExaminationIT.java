package network.wcn.adapter.lmdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.record.RecordKey;
import network.wcn.harness.Extended;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.StoreException;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that an examination sees one state of the database, whoever writes to it meanwhile. */
@Extended
final class LmdbExaminationIT {
  private static final int RECORDS_BETWEEN_WRITES = 100;
  private static final int GENERATIONS_AT_ONCE = 5;

  @TempDir Path directory;

  private Path place() {
    return directory.resolve("db");
  }

  /** Reads what is left, while {@code meanwhile} comes now and then. */
  private static Set<RecordKey> keysOf(ExportCursor cursor, int generation, Meanwhile meanwhile)
      throws IOException, InterruptedException {
    Set<RecordKey> keys = new HashSet<>();
    for (Optional<ExportedRecord> next = cursor.next(); next.isPresent(); next = cursor.next()) {
      assertEquals(Generations.record(generation), next.get().record());
      assertTrue(keys.add(next.get().key()));
      if (keys.size() % RECORDS_BETWEEN_WRITES == 1) {
        meanwhile.happens();
      }
    }
    return keys;
  }

  /** What others do. */
  @FunctionalInterface
  private interface Meanwhile {
    void happens() throws IOException, InterruptedException;
  }

  @Test
  void itSeesOneStateWhileAnotherProcessWrites() throws Exception {
    try (ChildProcess writer = ChildProcess.start(Generations.Writer.class, place().toString())) {
      assertEquals(Optional.of("wrote 1"), writer.nextLine());
      int[] last = {1};
      try (ExportCursor cursor = Generations.examine(place())) {
        Set<RecordKey> keys =
            keysOf(
                cursor,
                1,
                () -> {
                  last[0] += GENERATIONS_AT_ONCE;
                  writer.tell(Integer.toString(last[0]));
                  assertEquals(Optional.of("wrote " + last[0]), writer.nextLine());
                });
        assertEquals(Generations.RECORDS, keys.size());
      }
      try (ExportCursor cursor = Generations.examine(place())) {
        assertEquals(Generations.RECORDS, keysOf(cursor, last[0], () -> {}).size());
      }
    }
  }

  @Test
  void itSeesOneStateWhileItsOwnProcessWrites() throws Exception {
    try (LmdbRecordStore store = Generations.open(place())) {
      Generations.write(store, 1);
      int[] last = {1};
      try (ExportCursor cursor = Generations.examine(place())) {
        Set<RecordKey> keys =
            keysOf(
                cursor,
                1,
                () -> {
                  last[0]++;
                  Generations.write(store, last[0]);
                });
        assertEquals(Generations.RECORDS, keys.size());
      }
    }
  }

  @Test
  void oneThatDiedKeepsNoPages() throws Exception {
    try (LmdbRecordStore store = Generations.open(place())) {
      Generations.write(store, 1);
      try (ChildProcess reader = ChildProcess.start(Generations.Reader.class, place().toString())) {
        assertEquals(Optional.of("read true"), reader.nextLine());
        Generations.write(store, 2);
      }
      store.purge();
      Generations.write(store, 3);
      double before = Generations.fileBytes(store);
      for (int generation = 4; generation < 20; generation++) {
        Generations.write(store, generation);
      }
      assertTrue(Generations.fileBytes(store) < 1.5 * before);
    }
  }

  @Test
  void theDatabaseIsNotOpenedInTheProcessThatExaminesIt() throws Exception {
    try (LmdbRecordStore store = Generations.open(place())) {
      Generations.write(store, 1);
    }
    try (ExportCursor _ = Generations.examine(place())) {
      StoreException fault =
          assertThrows(StoreException.class, () -> Generations.open(place()).close());
      assertEquals(StoreException.Kind.LOCKED, fault.kind());
      fault = assertThrows(StoreException.class, () -> Generations.examine(place()));
      assertEquals(StoreException.Kind.LOCKED, fault.kind());
    }
    Generations.open(place()).close();
  }

  @Test
  void aCopyThatIsWrittenToByWhoeverOpensItFirstEndsItsExamination() throws Exception {
    Path copy = directory.resolve("copy");
    try (LmdbRecordStore store = Generations.open(place())) {
      Generations.write(store, 1);
      store.copyTo(copy);
    }
    try (ExportCursor cursor = Generations.examine(copy)) {
      assertEquals(Generations.RECORDS, keysOf(cursor, 1, () -> {}).size());
    }
    assertFalse(Files.exists(copy.resolve("db").resolve("lock.mdb")));
    try (ExportCursor cursor = Generations.examine(copy);
        ChildProcess writer = ChildProcess.start(Generations.Writer.class, copy.toString())) {
      assertTrue(cursor.next().isPresent());
      assertEquals(Optional.of("wrote 1"), writer.nextLine());
      writer.tell("2");
      assertEquals(Optional.of("wrote 2"), writer.nextLine());
      StoreException fault = assertThrows(StoreException.class, () -> keysOf(cursor, 1, () -> {}));
      assertEquals(StoreException.Kind.IO, fault.kind());
      assertTrue(fault.toString().contains("cannot see"), fault.toString());
    }
  }

  @Test
  void anEmptyLockFileBecomesATableForAllReadersOfAServer() throws Exception {
    try (LmdbRecordStore store = Generations.open(place())) {
      Generations.write(store, 1);
    }
    Path lock = place().resolve("db").resolve("lock.mdb");
    Files.write(lock, new byte[0]);
    try (ExportCursor cursor = Generations.examine(place());
        ChildProcess reader = ChildProcess.start(Generations.Reader.class, place().toString());
        ChildProcess writer = ChildProcess.start(Generations.Writer.class, place().toString())) {
      assertEquals(Optional.of("read true"), reader.nextLine());
      assertEquals(Optional.of("wrote 1"), writer.nextLine());
      assertEquals(Generations.RECORDS, keysOf(cursor, 1, () -> {}).size());
    }
  }

  /** Starts {@code program} as the first process of a PID namespace, as in a container. */
  private ChildProcess startContained(Class<?> program, List<String> namespace) throws IOException {
    ProcessBuilder command = ChildProcess.java(program, place().toString());
    command.command().addAll(0, namespace);
    return ChildProcess.start(command);
  }

  @Test
  void aProcessOfTheSamePidInAnotherContainerIsToldToRunInTheOtherOne() throws Exception {
    List<String> namespace = List.of("unshare", "--pid", "--fork", "--kill-child");
    try (ChildProcess writer = startContained(Generations.Writer.class, namespace)) {
      Optional<String> said = writer.nextLine();
      assumeTrue(
          said.equals(Optional.of("wrote 1")), () -> "no PID namespace can be had here: " + said);
      try (ChildProcess reader = startContained(Generations.Reader.class, namespace)) {
        int _ = reader.awaitExit();
        String fault = String.join("\n", reader.lines());
        assertTrue(fault.contains("in the PID namespace of the server (docker exec)"), fault);
      }
    }
  }
}
