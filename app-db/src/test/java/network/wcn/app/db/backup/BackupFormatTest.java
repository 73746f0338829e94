package network.wcn.app.db.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.domain.Bytes;
import network.wcn.domain.backup.DatabaseBackupProblem;
import network.wcn.harness.CachedKeyDerivation;
import network.wcn.port.storage.engine.FileTree;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(CachedKeyDerivation.class)
class BackupFormatTest {
  private static final TransferPace UNLIMITED = TransferPace.of(0);
  private static final BackupSecret SECRET = new BackupSecret(Bytes.utf8("correct horse"));
  private static final BackupSecret OTHER = new BackupSecret(Bytes.utf8("battery staple"));
  private static final BackupManifest ABOUT =
      new BackupManifest(
          "rocksdb",
          1,
          Instant.parse("2025-09-18T04:00:00Z"),
          "0.1.0",
          new RecordCounts(3, 4),
          List.of(),
          Optional.empty(),
          /* roundSeconds= */ 1_758_160_000);

  private static byte @Nullable [] encrypted;

  @TempDir Path directory; // set by JUnit

  private Path source = Path.of("."); // set before each test
  private final Random random = new Random(42);

  @BeforeEach
  void makeFiles() throws IOException {
    source = Files.createDirectories(directory.resolve("source/db")).resolveSibling(".");
    source = source.normalize();
    write("FORMAT", 12);
    write("db/empty.sst", 0);
    write("db/000001.sst", 3_000_000);
    write("db/CURRENT", 1 << 20);
  }

  private void write(String name, int size) throws IOException {
    byte[] content = new byte[size];
    random.nextBytes(content);
    Files.write(source.resolve(name), content);
  }

  private Path dump(Optional<BackupSecret> secret) {
    Path dump = directory.resolve("some.dump");
    new DatabaseBackupWriter(secret, UNLIMITED).write(source, ABOUT, dump);
    return dump;
  }

  /** Returns a dump under {@link #SECRET}. Tests share it, because each new salt costs a second. */
  private Path encryptedDump() throws IOException {
    if (encrypted == null) {
      encrypted = Files.readAllBytes(dump(Optional.of(SECRET)));
    }
    return Files.write(directory.resolve("some.dump"), encrypted);
  }

  private BackupManifest extract(Path dump, BackupSecret... secrets) throws IOException {
    FileTree.remove(directory.resolve("target"));
    Path target = Files.createDirectory(directory.resolve("target"));
    return new DatabaseBackupReader(List.of(secrets)).extract(dump, target);
  }

  private void assertInvalid(Path dump, BackupSecret... secrets) {
    BackupException fault = assertThrows(BackupException.class, () -> extract(dump, secrets));
    assertEquals(DatabaseBackupProblem.INVALID_DUMP_FILE, fault.problem(), fault.getMessage());
  }

  private void assertSameFiles() throws IOException {
    List<Path> files = FileTree.filesOf(source);
    for (Path file : files) {
      Path copy = directory.resolve("target").resolve(source.relativize(file));
      assertArrayEquals(Files.readAllBytes(file), Files.readAllBytes(copy), file.toString());
    }
    assertEquals(files.size(), FileTree.filesOf(directory.resolve("target")).size());
  }

  @Test
  void anEncryptedDumpGivesBackEveryFile() throws IOException {
    BackupManifest manifest = extract(encryptedDump(), OTHER, SECRET);
    assertSameFiles();
    assertEquals(new RecordCounts(3, 4), manifest.counts());
    assertEquals("rocksdb", manifest.engine());
    assertEquals(ABOUT.createdAt(), manifest.createdAt());
    assertEquals(3_000_012 + (1 << 20), manifest.sizeBytes());
  }

  @Test
  void aPlainDumpNeedsNoSecret() throws IOException {
    extract(dump(Optional.empty()));
    assertSameFiles();
  }

  @Test
  void anEncryptedDumpShowsNothingOfItsContent() throws IOException {
    byte[] whole = Files.readAllBytes(encryptedDump());
    String text = new String(whole, java.nio.charset.StandardCharsets.ISO_8859_1);
    assertFalse(text.contains("000001.sst"));
    assertFalse(text.contains("created_at"));
    byte[] format = Files.readAllBytes(source.resolve("FORMAT"));
    assertFalse(text.contains(new String(format, java.nio.charset.StandardCharsets.ISO_8859_1)));
  }

  @Test
  void anotherSecretOpensNothing() throws IOException {
    assertInvalid(encryptedDump(), OTHER);
  }

  @Test
  void withoutASecretTheReasonIsNamed() throws IOException {
    Path dump = encryptedDump();
    BackupException fault = assertThrows(BackupException.class, () -> extract(dump));
    assertEquals(DatabaseBackupProblem.ENCRYPTION_SECRET_MISSING, fault.problem());
  }

  /** Returns whether the dump is refused; if not, its files are those that were dumped. */
  private boolean isRefused(Path dump) throws IOException {
    try {
      extract(dump, SECRET);
    } catch (BackupException fault) {
      assertEquals(DatabaseBackupProblem.INVALID_DUMP_FILE, fault.problem(), fault.getMessage());
      return true;
    }
    assertSameFiles();
    return false;
  }

  @Test
  void noChangedByteChangesAFile() throws IOException {
    for (Optional<BackupSecret> secret :
        List.of(Optional.of(SECRET), Optional.<BackupSecret>empty())) {
      Path dump = directory.resolve("some.dump");
      Files.deleteIfExists(dump);
      byte[] whole = Files.readAllBytes(dump(secret));
      int refused = 0;
      // Each try of a passphrase takes half a second.
      int copies = secret.isPresent() ? 4 : 16;
      for (int i = 0; i < copies; i++) {
        byte[] damaged = whole.clone();
        int at = i < copies / 4 ? i : random.nextInt(whole.length);
        damaged[at] ^= (byte) (1 << random.nextInt(8));
        Files.write(dump, damaged);
        refused += isRefused(dump) ? 1 : 0;
      }
      assertTrue(refused * 3 > copies * 2, refused + " of " + copies + " were refused");
    }
  }

  @Test
  void aDumpThatIsCutIsRefusedUnlessAllFilesAreThere() throws IOException {
    Path dump = encryptedDump();
    byte[] whole = Files.readAllBytes(dump);
    for (int size : new int[] {5, 60, whole.length - 1_000}) {
      Files.write(dump, Arrays.copyOf(whole, size));
      assertTrue(isRefused(dump), size + " bytes");
    }
    Files.write(dump, Arrays.copyOf(whole, whole.length - 1));
    assertFalse(isRefused(dump));
  }

  private static byte[] zipped(Map<String, Bytes> entries) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, Bytes> entry : entries.entrySet()) {
        zip.putNextEntry(new ZipEntry(entry.getKey()));
        zip.write(entry.getValue().toArray());
        zip.closeEntry();
      }
    }
    return bytes.toByteArray();
  }

  private void writeEncrypted(Path dump, BackupCipher cipher, Map<String, Bytes> entries)
      throws IOException {
    try (OutputStream out = cipher.encrypting(Files.newOutputStream(dump))) {
      out.write(zipped(entries));
    }
  }

  @Test
  void anEncryptedDumpNeedsTheCodeOfItsManifest() throws IOException {
    Path dump = directory.resolve("forged.dump");
    BackupCipher cipher = BackupCipher.fresh(SECRET);
    Bytes manifest = ABOUT.encode();
    Bytes changed = Bytes.utf8(manifest.toUtf8().replace("rocksdb", "lmdb"));
    Bytes code = cipher.mac(manifest);

    writeEncrypted(dump, cipher, Map.of("manifest.json", manifest));
    assertInvalid(dump, SECRET);
    writeEncrypted(dump, cipher, Map.of("manifest.json", changed, "manifest.mac", code));
    assertInvalid(dump, SECRET);
    writeEncrypted(dump, cipher, Map.of("manifest.json", manifest, "manifest.mac", code));
    assertEquals(ABOUT, extract(dump, SECRET));
  }

  @Test
  void aNewerFormatIsRefusedByItsNumber() throws IOException {
    Path dump = directory.resolve("newer.dump");
    Files.write(dump, zipped(Map.of("manifest.json", Bytes.utf8("{\"format\": 3}"))));
    BackupException fault = assertThrows(BackupException.class, () -> extract(dump));
    assertEquals(
        "the backup has format 3, but this release reads formats up to 2", fault.getMessage());
  }

  @Test
  void noFileLeavesTheDirectory() throws IOException {
    for (String path : List.of("../evil", "/evil", "a/../../evil", "a//b", ".", "a\\b")) {
      Path dump = directory.resolve("forged.dump");
      Files.write(dump, zipped(Map.of(path, Bytes.utf8("evil"))));
      assertInvalid(dump);
      assertFalse(Files.exists(directory.resolve("evil")));
    }
  }

  @Test
  void theManualsOpensslLineDecryptsADumpWhoseSecretHasTwoLines() throws Exception {
    Path secret = Files.writeString(directory.resolve("SECRET"), "correct horse \r\nbattery\r\n");
    Files.move(dump(Optional.of(BackupSecret.read(secret))), directory.resolve("BACKUP.dump"));
    String line =
        Files.readAllLines(Path.of("../docs/reference/backup-formats.md")).stream()
            .filter(text -> text.contains("openssl enc -d"))
            .findFirst()
            .orElseThrow();

    int status =
        new ProcessBuilder("sh", "-c", line).directory(directory.toFile()).start().waitFor();

    Assumptions.assumeFalse(status == 127, "no openssl here");
    assertEquals(0, status);
    Path zip = directory.resolve("backup.zip");
    try (ZipFile files = new ZipFile(zip.toFile())) {
      assertArrayEquals(
          Files.readAllBytes(source.resolve("FORMAT")),
          files.getInputStream(files.getEntry("FORMAT")).readAllBytes());
    }
  }

  @Test
  void aSecretFromWindowsIsTheSameSecretAndStillOpensWhatItsBytesEncrypted() throws IOException {
    byte[] saved = "\uFEFFcorrect horse \r\n".getBytes(StandardCharsets.UTF_16LE);
    BackupSecret secret = BackupSecret.read(Files.write(directory.resolve("secret"), saved));
    Path earlier = dump(Optional.of(new BackupSecret(Bytes.wrap(saved))));

    assertEquals(SECRET.passphrase(), secret.passphrase());
    assertEquals(
        ABOUT.counts(), extract(earlier, secret.forms().toArray(BackupSecret[]::new)).counts());
  }

  @Test
  void theEndOfTheSecretsLineDoesNotCount() throws IOException {
    Path file = directory.resolve("secret");
    for (String content : List.of("correct horse", "correct horse\n", "correct horse\r\n")) {
      Files.writeString(file, content);
      assertEquals(SECRET, BackupSecret.read(file));
    }
    Files.writeString(file, "\n");
    assertEquals(
        DatabaseBackupProblem.ENCRYPTION_SECRET_EMPTY,
        assertThrows(BackupException.class, () -> BackupSecret.read(file)).problem());
    assertEquals(
        DatabaseBackupProblem.ENCRYPTION_SECRET_MISSING,
        assertThrows(BackupException.class, () -> BackupSecret.read(directory.resolve("no")))
            .problem());
    assertEquals("<redacted>", SECRET.toString());
  }

  @Test
  void aBackupThatIsFinalizedAtALaterReleaseIsRefused() throws IOException {
    Path dump = directory.resolve("later.dump");
    Files.write(
        dump,
        zipped(Map.of("manifest.json", Bytes.utf8("{\"format\": 2, \"finalized\": \"99.0.0\"}"))));

    assertThatThrownBy(() -> extract(dump)).hasMessageContaining("needs release 99.0.0");
  }
}
