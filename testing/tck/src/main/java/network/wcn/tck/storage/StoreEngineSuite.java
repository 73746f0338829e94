package network.wcn.tck.storage;

import static network.wcn.tck.storage.StoreAssertions.assertFault;
import static network.wcn.tck.storage.StoreAssertions.recordsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.StoreException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that every {@link StoreEngine} must pass: opening, copying and examining databases.
 *
 * <p>A subclass needs a constructor without parameters, so that another process can create it. The
 * engine's directories must follow {@link network.wcn.port.storage.engine.StoreDirectory}.
 */
public abstract class StoreEngineSuite {
  private static final Namespace NAMESPACE =
      Namespace.parse("0x00000000000000000000000000000000000000a1/3");
  static final long NOW = 1_760_000_000;
  private static final Expiration LATER = new Expiration(NOW + 86_400);

  @TempDir Path directory; // set by JUnit

  private final StoreEngine engine;

  /** The clock of {@code engine} must show 9 October 2025, give or take a day. */
  protected StoreEngineSuite(StoreEngine engine) {
    this.engine = engine;
  }

  /** Returns a test write. Every third one is to a map field, and every seventh is a tombstone. */
  private static Merge merge(int number, String value) {
    RecordVersion version = new RecordVersion((NOW * 1_000_000) + number);
    Bytes key = Bytes.utf8("key" + number % 1000);
    RecordKey recordKey =
        number % 3 == 0
            ? new RecordKey.Field(NAMESPACE, key, Bytes.utf8("field" + number))
            : new RecordKey.Single(NAMESPACE, key);
    return new Merge(
        recordKey,
        number % 7 == 0
            ? StoredRecord.tombstone(version)
            : StoredRecord.value(Bytes.utf8(value), LATER, version));
  }

  private static void fill(CopyableStore store, int from, int to) {
    List<Merge> merges = new ArrayList<>();
    for (int number = from; number < to; number++) {
      merges.add(merge(number, "value" + number));
    }
    store.apply(merges);
  }

  @Test
  void aCopyHoldsEverythingAndIsADatabaseOfItsOwn() {
    Path copy = directory.resolve("copy");
    try (CopyableStore store = engine.open(directory.resolve("store"))) {
      fill(store, 0, 2000);
      List<ExportedRecord> before = recordsOf(store);
      store.copyTo(copy);
      fill(store, 2000, 2500);
      List<ExportedRecord> after = recordsOf(store);
      assertEquals(before, recordsOf(engine.examine(copy)));
      try (CopyableStore copied = engine.open(copy)) {
        assertEquals(before, recordsOf(copied));
        fill(copied, 3000, 3100);
      }
      assertEquals(after, recordsOf(store));
    }
  }

  @Test
  void commitPositionsNeverFallAndAnIntactDatabaseHasNoLoss() {
    Path database = directory.resolve("store");
    long position = 0;
    for (int round = 0; round < 3; round++) {
      try (CopyableStore store = engine.open(database)) {
        fill(store, 10 * round, 10 * round + 10);
        assertTrue(store.commitPosition() >= position);
        position = store.commitPosition();
        if (round == 1) {
          store.purge();
        }
      }
      assertEquals(Optional.empty(), engine.findLoss(database, position));
    }
  }

  @Test
  void aCopyOfAnEmptyStoreIsEmpty() {
    try (CopyableStore store = engine.open(directory.resolve("store"))) {
      store.copyTo(directory.resolve("copy"));
    }
    assertEquals(List.of(), recordsOf(engine.examine(directory.resolve("copy"))));
  }

  @Test
  void aCopyNeverHoldsAPartialBatch() throws InterruptedException {
    AtomicBoolean shouldStop = new AtomicBoolean();
    try (CopyableStore store = engine.open(directory.resolve("store"))) {
      Thread writer =
          Thread.ofPlatform()
              .start(() -> {
                for (int round = 0; !shouldStop.get(); round++) {
                  store.apply(
                      List.of(
                          writeOfRound(0, round), writeOfRound(1, round), writeOfRound(2, round)));
                }
              });
      for (int number = 0; number < 5; number++) {
        store.copyTo(directory.resolve("copy" + number));
      }
      shouldStop.set(true);
      writer.join();
    }
    for (int number = 0; number < 5; number++) {
      List<StoredRecord> rows =
          recordsOf(engine.examine(directory.resolve("copy" + number))).stream()
              .map(ExportedRecord::record)
              .distinct()
              .toList();
      assertTrue(rows.size() <= 1, "copy " + number + " holds a part of a batch: " + rows);
    }
  }

  private static Merge writeOfRound(int number, int round) {
    return new Merge(
        new RecordKey.Single(NAMESPACE, Bytes.utf8("key" + number)),
        StoredRecord.value(
            Bytes.utf8("round" + round), LATER, new RecordVersion(NOW * 1_000_000 + round)));
  }

  @Test
  void aCopyThatFailsOverwritesNothingAndLeavesNothing() throws IOException {
    Path taken = Files.createDirectory(directory.resolve("taken"));
    Files.writeString(taken.resolve("precious"), "mine");
    Path nowhere = directory.resolve("missing").resolve("copy");
    try (CopyableStore store = engine.open(directory.resolve("store"))) {
      assertThrows(StoreException.class, () -> store.copyTo(taken));
      assertThrows(StoreException.class, () -> store.copyTo(nowhere));
      fill(store, 0, 10);
    }
    assertEquals("mine", Files.readString(taken.resolve("precious")));
    assertFalse(Files.exists(nowhere));
  }

  @Tag("corruption")
  @Test
  void aForeignDirectoryIsRefusedAndLeftAlone() throws IOException {
    Path foreign = Files.createDirectory(directory.resolve("foreign"));
    Files.writeString(foreign.resolve("letter"), "dear reader");
    assertFault(StoreException.Kind.FOREIGN, () -> engine.open(foreign));
    assertFault(StoreException.Kind.FOREIGN, () -> engine.examine(foreign));
    assertFault(StoreException.Kind.FOREIGN, () -> engine.examine(directory.resolve("absent")));
    assertEquals(List.of("letter 11"), files(foreign));
  }

  @Test
  void aNewerFormatAndThatOfAnotherEngineAreRefused() throws IOException {
    Path storePath = directory.resolve("store");
    engine.open(storePath).close();
    Path format = storePath.resolve("FORMAT");
    String originalFormat = Files.readString(format);
    String newer = originalFormat.replaceAll("[0-9]+(?=\\s*$)", "" + (engine.formatVersion() + 1));
    for (String other : List.of(newer, "another 1\n", "")) {
      Files.writeString(format, other);
      assertFault(StoreException.Kind.FOREIGN, () -> engine.open(storePath));
    }
    Files.writeString(format, originalFormat);
    engine.open(storePath).close();
  }

  @Test
  void aSecondProcessIsRefused() throws IOException, InterruptedException {
    Path storePath = directory.resolve("store");
    try (CopyableStore store = engine.open(storePath)) {
      fill(store, 0, 10);
      assertEquals("LOCKED", OpenInOtherProcess.run(classForChild(), storePath));
      assertEquals(10, recordsOf(store).size());
    }
    assertEquals("OPENED", OpenInOtherProcess.run(classForChild(), storePath));
  }

  /** Returns the suite or provider from which another process gets the engine. */
  Class<?> classForChild() {
    return getClass();
  }

  StoreEngine engine() {
    return engine;
  }

  @Test
  void anExaminationChangesNothing() throws IOException {
    Path storePath = directory.resolve("store");
    List<ExportedRecord> before;
    try (CopyableStore store = engine.open(storePath)) {
      fill(store, 0, 100);
      before = recordsOf(store);
      assertEquals(before, recordsOf(engine.examine(storePath)));
    }
    List<String> files = files(storePath);
    assertEquals(before, recordsOf(engine.examine(storePath)));
    assertEquals(files, files(storePath));
  }

  private static List<String> files(Path storePath) throws IOException {
    try (var files = Files.walk(storePath)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> storePath.relativize(file) + " " + file.toFile().length())
          .sorted()
          .toList();
    }
  }

  @Test
  void anOfflineCursorEndsAndCanBeClosedTwice() {
    try (CopyableStore store = engine.open(directory.resolve("store"))) {
      fill(store, 1, 2);
    }
    ExportCursor cursor = engine.examine(directory.resolve("store"));
    assertTrue(cursor.next().isPresent());
    assertEquals(Optional.empty(), cursor.next());
    cursor.close();
    cursor.close();
    assertThrows(StoreException.class, cursor::next);
  }

  @Test
  void theEngineHasANameAndAFormat() {
    assertTrue(engine.name().matches("[a-z0-9-]+"), engine.name());
    assertTrue(engine.formatVersion() > 0);
  }
}
