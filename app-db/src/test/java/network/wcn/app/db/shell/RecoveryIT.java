package network.wcn.app.db.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.db.backup.SizedDisk;
import network.wcn.app.db.backup.TestDatabase;
import network.wcn.app.db.switching.Checkpoint;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.replica.Loss;
import network.wcn.harness.Extended;
import network.wcn.port.storage.engine.FileTree;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@code wcn db backup restore} on damaged directories, with dumps from other places. */
@Extended
class RecoveryIT {
  @TempDir Path directory; // set by JUnit

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private Path database = Path.of("");
  private Path dump = Path.of("");

  interface Damage {
    void to(Path database) throws IOException;
  }

  @BeforeEach
  void backUpAndWriteMore() throws IOException {
    database = directory.resolve("rocksdb");
    fill("old", 1);
    assertDone("now", "--dir=" + database, "--dump-dir=" + directory.resolve("dumps"));
    dump = Path.of(json().path("dumpPath").asText());
    fill("new", 2);
  }

  private void fill(String value, int version) throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      shop.fill(10, value, version);
    }
  }

  private String value() throws IOException {
    try (TestDatabase shop = new TestDatabase(directory)) {
      return shop.valueOf(3);
    }
  }

  private int run(String... words) {
    out.getBuffer().setLength(0);
    return CommandShell.of(new DatabaseCommand())
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(
            Stream.of(List.of("backup"), List.of(words), List.of("--json"))
                .flatMap(List::stream)
                .toArray(String[]::new));
  }

  private void assertDone(String... words) {
    assertEquals(ExitStatus.DONE, run(words), () -> out + "\n" + err);
  }

  private JsonNode json() throws IOException {
    return new ObjectMapper().readTree(out.toString());
  }

  private static Named<Damage> damage(String name, Damage damage) {
    return Named.of(name, damage);
  }

  private static Path removed(Path place) throws IOException {
    FileTree.remove(place);
    return place;
  }

  static Stream<Named<Damage>> damages() {
    return Stream.of(
        damage("no FORMAT", at -> Files.delete(at.resolve("FORMAT"))),
        damage("garbage in FORMAT", at -> Files.write(at.resolve("FORMAT"), new byte[] {0, -1})),
        damage("the other engine", at -> Files.writeString(at.resolve("FORMAT"), "wcn-lmdb 2\n")),
        damage(
            "directories in place of files",
            at -> {
              for (String name : List.of("FORMAT", "LOCK", "CLOCK", "COMMITTED", "MANIFEST")) {
                Files.createDirectories(removed(at.resolve(name)).resolve("garbage"));
              }
            }),
        damage(
            "a broken link in place of the data",
            at -> Files.createSymbolicLink(removed(at.resolve("db")), at.resolve("gone"))),
        damage(
            "only garbage",
            at -> Files.writeString(Files.createDirectory(removed(at)).resolve("restored-x"), "x")),
        damage("an unfinished import", at -> Files.writeString(at.resolve("IMPORT"), "{")),
        damage(
            "interrupted restores",
            at -> {
              for (String name : List.of("restoring/db", "restored-9/db", "replaced-9/db")) {
                Files.writeString(Files.createDirectories(at.resolve(name)).resolve("half"), "x");
              }
            }));
  }

  @ParameterizedTest
  @MethodSource("damages")
  void aDamagedDirectoryIsReplaced(Damage damage) throws IOException {
    damage.to(database);

    assertDone("restore", dump.toString(), "--dir=" + database);

    assertEquals(Optional.empty(), Checkpoint.completeIn(database));
    try (TestDatabase shop = new TestDatabase(directory)) {
      assertEquals("old", shop.valueOf(3));
      assertEquals(ShardId.COUNT, shop.store.missing().count());
      assertEquals(
          Loss.Cause.RESTORED, shop.store.missing().replica().loss().orElseThrow().cause());
    }
  }

  @Test
  void aRenamedDumpBehindALinkIsUsedWithoutAnyWriteBesideIt() throws IOException {
    Path medium = Files.createDirectory(directory.resolve("medium"));
    Files.createSymbolicLink(
        medium.resolve("latest.dump"), Files.move(dump, medium.resolve("copy of tuesday")));

    assertDone("list", "--dump-dir=" + medium);
    assertEquals(medium.resolve("latest.dump").toString(), json().at("/unlisted/0").asText());
    assertDone("verify", medium.resolve("latest.dump").toString());
    assertDone("restore", "latest.dump", "--dir=" + database, "--dump-dir=" + medium);

    assertEquals("old", value());
    assertEquals(Set.of("latest.dump", "copy of tuesday"), Set.copyOf(FileTree.namesIn(medium)));
  }

  @Test
  void aRenamedDumpKeepsItsAge() throws IOException {
    Path old;
    try (TestDatabase shop = new TestDatabase(directory)) {
      old = Files.move(shop.backUp(), directory.resolve("renamed"));
    }

    assertEquals(ExitStatus.FAILED, run("restore", old.toString(), "--dir=" + database));
    assertEquals("DUMP_TOO_OLD", json().path("kind").asText());
    assertDone("restore", old.toString(), "--dir=" + database, "--accept-old");
  }

  @Test
  void whatIsNoDumpChangesNothing() throws IOException {
    Path notes = Files.writeString(directory.resolve("notes"), "no dump");

    assertEquals(
        ExitStatus.FAILED,
        run("restore", notes.toString(), "--dir=" + database, "--discard-database"));

    assertEquals("INVALID_DUMP_FILE", json().path("kind").asText());
    assertEquals("new", value());
  }

  @Test
  void aDumpOfTheOtherEngineNamesTheSetting() throws IOException {
    assertEquals(
        ExitStatus.FAILED, run("restore", dump.toString(), "--dir=" + database, "--engine=lmdb"));

    assertTrue(json().path("error").asText().contains("STORAGE_BACKEND=rocksdb"), out::toString);
    assertEquals("new", value());
  }

  @Test
  void aDirectoryThatRootMakesBelongsToTheOwnerOfItsParent() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"));
    Path volume = Files.createDirectory(directory.resolve("volume"));
    Files.setAttribute(volume, "unix:uid", 1001);

    assertDone("restore", dump.toString(), "--dir=" + volume.resolve("wcn/data"));

    for (String made : List.of("wcn", "wcn/data", "wcn/data/FORMAT")) {
      assertEquals(1001, Files.getAttribute(volume.resolve(made), "unix:uid"), made);
    }
  }

  @Test
  void whatRootRestoresBelongsToTheOwnerOfTheDirectory() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"));
    Path volume = Files.createDirectory(directory.resolve("volume"));
    Files.setAttribute(volume, "unix:uid", 1001);
    Path foreign = Files.writeString(volume.resolve("notes"), "root's");

    assertDone("restore", dump.toString(), "--dir=" + volume);

    for (Path file : FileTree.filesOf(volume)) {
      assertEquals(
          file.equals(foreign) ? 0 : 1001, Files.getAttribute(file, "unix:uid"), file::toString);
    }
  }

  @Test
  void onATooSmallDiskTheOldDatabaseGoesOnlyOnRequestAndForASoundDump() throws Exception {
    try (SizedDisk disk = SizedDisk.mount(directory.resolve("disk"), 1)) {
      String target = "--dir=" + disk.root();
      Path old = Files.createDirectory(disk.root().resolve("db")).resolve("damaged");
      Files.write(old, new byte[500_000]);
      disk.fill(0);
      Path cut =
          Files.write(directory.resolve("cut"), Arrays.copyOf(Files.readAllBytes(dump), 999));

      assertEquals(ExitStatus.FAILED, run("restore", dump.toString(), target));
      assertTrue(json().path("error").asText().contains("--discard-database"), out::toString);
      assertEquals(ExitStatus.FAILED, run("restore", cut.toString(), target, "--discard-database"));
      assertTrue(Files.exists(old));
      assertDone("restore", dump.toString(), target, "--discard-database");

      assertFalse(Files.exists(old));
      assertTrue(Files.exists(disk.root().resolve("FORMAT")));
    }
  }
}
