package network.wcn.adapter.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.StoreException;
import network.wcn.port.time.WallClock;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which directories the engine accepts for a database, and what it says of the others. */
final class StoreDirectoryTest {
  @TempDir Path parent;

  private StoreException refused(Path directory) {
    return assertThrows(StoreException.class, () -> open(directory).close());
  }

  private static RocksRecordStore open(Path directory) {
    return RocksRecordStore.open(directory, TestSettings.SMALL, WallClock.system(), Metrics.none());
  }

  private Path made() {
    Path directory = parent.resolve("made");
    open(directory).close();
    return directory;
  }

  @Test
  void aMissingDirectoryIsMadeButNotItsParents() {
    assertTrue(Files.isRegularFile(made().resolve("FORMAT")));
    StoreException fault = refused(parent.resolve("missing").resolve("directory"));
    assertEquals(StoreException.Kind.IO, fault.kind());
    assertTrue(fault.toString().contains("missing"), fault.toString());
  }

  @Test
  void aLinkToADiskThatIsNotMountedIsNamed() throws IOException {
    Path link = Files.createSymbolicLink(parent.resolve("data"), parent.resolve("disk/data"));
    String fault = refused(link).toString();
    assertTrue(fault.contains("is a link to " + parent.resolve("disk/data")), fault);
  }

  /** Tests may run as root, whom only a link to itself keeps out. */
  @Test
  void aFileThatCannotBeReachedIsNoDamage() throws IOException {
    Path current = made().resolve("db/CURRENT");
    Files.delete(current);
    Files.createSymbolicLink(current, current);
    assertEquals(StoreException.Kind.IO, refused(parent.resolve("made")).kind());
  }

  @Test
  void aSecondProcessIsRefusedAlsoAfterTheLockFilesWereDeleted() throws Exception {
    try (RocksRecordStore _ = open(parent)) {
      Files.delete(parent.resolve("LOCK"));
      Files.delete(parent.resolve("db/LOCK"));
      try (ChildProcess second = ChildProcess.start(Opener.class, parent.toString())) {
        int _ = second.awaitExit();
        assertTrue(second.lines().toString().contains("is open already"), second.lines()::toString);
      }
    }
  }

  static final class Opener {
    private Opener() {}

    public static void main(String[] arguments) {
      open(Path.of(arguments[0])).close();
    }
  }

  @Test
  void anEmptyDirectoryIsTaken() throws IOException {
    Files.createDirectory(parent.resolve("lost+found"));
    open(parent).close();
    open(parent).close();
  }

  @Test
  void aForeignDirectoryIsRefusedAndLeftAlone() throws IOException {
    Files.writeString(parent.resolve("CURRENT"), "MANIFEST-000004\n");
    StoreException fault = refused(parent);
    assertEquals(StoreException.Kind.FOREIGN, fault.kind());
    assertTrue(fault.toString().contains("CURRENT"), fault.toString());
    try (Stream<Path> files = Files.list(parent)) {
      assertEquals(List.of(parent.resolve("CURRENT")), files.toList());
    }
  }

  @Test
  void aNewerFormatIsRefused() throws IOException {
    Path directory = made();
    Files.writeString(directory.resolve("FORMAT"), "wcn-rocksdb 3\n");
    StoreException fault = refused(directory);
    assertEquals(StoreException.Kind.FOREIGN, fault.kind());
    assertTrue(fault.toString().contains("format 3"), fault.toString());
  }

  @Test
  void theFormatOfAnotherEngineIsRefused() throws IOException {
    for (String format :
        List.of(
            "",
            "wcn-lmdb 1",
            "wcn-rocksdb",
            "wcn-rocksdb 0",
            "garbage 1 2",
            "wcn-ro\u00e9ksdb 1")) {
      Path directory = Files.createDirectory(parent.resolve("of" + format.hashCode()));
      Files.writeString(directory.resolve("FORMAT"), format);
      assertEquals(StoreException.Kind.FOREIGN, refused(directory).kind(), format);
    }
  }

  @Test
  void theRefusalOfAnotherEnginesDatabaseNamesTheSettingThatOpensIt() throws IOException {
    Files.writeString(parent.resolve("FORMAT"), "sqlite 1\n");
    String message = refused(parent).toString();
    assertTrue(message.contains("set STORAGE_BACKEND"), message);
  }

  @Test
  void anInterruptedCreationGoesOn() throws IOException {
    Path directory = made();
    Files.move(directory.resolve("FORMAT"), directory.resolve("FORMAT.partial"));
    Files.delete(directory.resolve("CLOCK"));
    Files.delete(directory.resolve("db").resolve("CURRENT"));
    open(directory).close();
    assertTrue(Files.exists(directory.resolve("FORMAT")));
    assertFalse(Files.exists(directory.resolve("FORMAT.partial")));
  }

  @Test
  void aDatabaseThatLostItsFilesIsNotMadeAnew() throws IOException {
    Path directory = made();
    Files.delete(directory.resolve("db").resolve("CURRENT"));
    assertEquals(StoreException.Kind.CORRUPT, refused(directory).kind());
  }
}
