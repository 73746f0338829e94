package network.wcn.app.db.service.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.db.backup.TestDatabase;
import network.wcn.app.db.manifest.Manifest;
import network.wcn.app.db.shell.DatabaseCommand;
import network.wcn.app.db.store.IdentityFile;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.instance.Announcement;
import network.wcn.domain.instance.DirectoryIdentity;
import network.wcn.domain.instance.DirectoryOwner;
import network.wcn.domain.instance.Heartbeat;
import network.wcn.domain.instance.NetworkId;
import network.wcn.domain.instance.OwnershipAnswer.Verdict;
import network.wcn.domain.instance.OwnershipCheck;
import network.wcn.domain.instance.ViewMark;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts a database on directories that were copied, moved, damaged and restored. */
class InstanceGuardTest {
  private static final OperatorId OPERATOR = OperatorId.parse("11".repeat(20));
  private static final NetworkId NETWORK = new NetworkId(OperatorId.parse("22".repeat(20)), 255);
  private static final NetworkId OTHER_NETWORK = new NetworkId(NETWORK.contract(), 1);
  private static final WallClock CLOCK = () -> TestDatabase.NOON * 1_000_000;

  @TempDir private Path directory;

  private record Started(Verdict verdict, boolean votes) {}

  private static final Started VOTES = new Started(Verdict.ACCEPTED, true);
  private static final Started IS_REFILLED = new Started(Verdict.ACCEPTED, false);

  /** Returns the home of a complete database without an identity, as earlier releases left it. */
  private Path filled(String name) throws IOException {
    Path home = Files.createDirectory(directory.resolve(name));
    try (TestDatabase database = new TestDatabase(home)) {
      database.fill(3, name, 1);
      database.store.missing().markComplete();
    }
    return home;
  }

  private static Started start(Path home, NetworkId network) throws IOException {
    return start(home, network, CLOCK, List.of());
  }

  private static Started start(Path home, NetworkId network, WallClock clock, List<Heartbeat> known)
      throws IOException {
    try (TestDatabase database = new TestDatabase(home)) {
      InstanceGuard guard =
          new InstanceGuard(
              database.database,
              database.store.missing(),
              new Readiness(),
              Metrics.none(),
              clock,
              Ticker.system());
      OwnershipCheck claim =
          new OwnershipCheck(
              network, Optional.of(OPERATOR), OwnershipCheck.Purpose.USE_AND_BIND, known);
      return new Started(guard.answer(claim).verdict(), database.store.missing().count() == 0);
    }
  }

  private Path used(String name, NetworkId network) throws IOException {
    Path home = filled(name);
    assertEquals(VOTES, start(home, network));
    return home;
  }

  /** Copies with all attributes, and into files that exist, as {@code cp -a} does. */
  private static Path copy(Path from, Path to) throws IOException {
    for (Path file : FileTree.filesOf(from)) {
      Path target = to.resolve(from.relativize(file));
      Files.createDirectories(target.resolveSibling(""));
      Files.write(target, Files.readAllBytes(file));
      Files.setLastModifiedTime(target, Files.getLastModifiedTime(file));
    }
    return to;
  }

  private static Path dataOf(Path home) {
    return home.resolve("rocksdb");
  }

  private static Path identityOf(Path home) {
    return dataOf(home).resolve("IDENTITY.json");
  }

  private static int adopt(Path home, String... options) {
    return DatabaseCommand.execute(
        Stream.concat(Stream.of("adopt", "--dir=" + dataOf(home)), Stream.of(options))
            .toArray(String[]::new));
  }

  private static int restore(Path dump, Path home) {
    return DatabaseCommand.execute(
        "backup", "restore", dump.toString(), "--accept-old", "--dir=" + dataOf(home));
  }

  @Test
  void aDirectoryKeepsItsOwnerAndItsVoteWhenItIsRenamed() throws IOException {
    Path renamed = Files.move(used("home", NETWORK), directory.resolve("renamed"));

    assertEquals(Verdict.WRONG_OWNER, start(renamed, OTHER_NETWORK).verdict());
    assertEquals(VOTES, start(renamed, NETWORK));
  }

  @Test
  void aCopyIsRefilledUnlessItWasAdopted() throws IOException {
    Path original = used("original", NETWORK);
    Path adopted = copy(original, directory.resolve("adopted"));

    assertEquals(ExitStatus.DONE, adopt(adopted));

    assertEquals(VOTES, start(adopted, NETWORK));
    assertEquals(IS_REFILLED, start(copy(original, directory.resolve("copy")), NETWORK));
  }

  @Test
  void heartbeatsThatWitnessesHaveKeptDoNotUndoARelease() throws IOException {
    Path home = used("restored", NETWORK);
    new IdentityFile(dataOf(home)).write(DirectoryIdentity.adopted(0));
    Files.delete(dataOf(home).resolve(Manifest.NAME));

    assertEquals(ExitStatus.DONE, DatabaseCommand.execute("release", "--dir=" + dataOf(home)));

    assertEquals(
        VOTES, start(home, NETWORK, WallClock.system(), List.of(new Heartbeat(9, 5, 3_600_000))));
  }

  @Test
  void theReleaseOfACopyIsALossOfEverythingUntilThen() throws IOException {
    Path copy = copy(used("original", NETWORK), directory.resolve("copy"));
    long beforeMicros = WallClock.system().unixMicros();

    assertEquals(ExitStatus.DONE, DatabaseCommand.execute("release", "--dir=" + dataOf(copy)));

    try (TestDatabase database = new TestDatabase(copy)) {
      assertThat(database.store.missing().replica().provenance().acceptedLossMicros())
          .isGreaterThanOrEqualTo(beforeMicros);
    }
  }

  @Test
  void aCopyThatWasReleasedBeforeItsFirstStartVotes() throws IOException {
    Path copy = copy(used("original", NETWORK), directory.resolve("copy"));

    assertEquals(ExitStatus.DONE, DatabaseCommand.execute("release", "--dir=" + dataOf(copy)));

    assertEquals(VOTES, start(copy, NETWORK));
  }

  @Test
  void whatRootAdoptsStaysWithTheOwnerOfTheDirectory() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"));
    Path copy = copy(used("original", NETWORK), directory.resolve("copy"));
    for (Path owned : List.of(dataOf(copy), identityOf(copy))) {
      Files.setAttribute(owned, "unix:uid", 1001);
    }

    assertEquals(ExitStatus.DONE, adopt(copy));

    assertEquals(1001, Files.getAttribute(identityOf(copy), "unix:uid"));
    assertEquals(VOTES, start(copy, NETWORK));
  }

  @Test
  void anOlderIdentityThatIsWrittenOverTheFileIsNoticed() throws IOException {
    Path home = used("home", NETWORK);
    byte[] older = Files.readAllBytes(identityOf(home));
    assertEquals(VOTES, start(home, NETWORK));

    Files.write(identityOf(home), older);

    assertEquals(IS_REFILLED, start(home, NETWORK));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{\"format\":1,\"netw", "[]", "{\"format\":1,\"operator\":\"x\"}"})
  void aDamagedIdentityCostsARefill(String content) throws IOException {
    Path home = used("home", NETWORK);
    Files.writeString(identityOf(home), content);

    assertEquals(ExitStatus.FAILED, adopt(home));
    assertEquals(IS_REFILLED, start(home, NETWORK));
  }

  @Test
  void aDirectoryGetsANewOwnerOnlyOnPurpose() throws IOException {
    Path home = used("home", NETWORK);
    assertEquals(ExitStatus.DONE, adopt(home));
    assertEquals(Verdict.WRONG_OWNER, start(home, OTHER_NETWORK).verdict());

    assertEquals(ExitStatus.DONE, adopt(home, "--new-owner"));

    assertEquals(VOTES, start(home, OTHER_NETWORK));
  }

  @Test
  void aBackupBelongsToTheNetworkOfItsDatabase() throws IOException {
    Path dump;
    try (TestDatabase database = new TestDatabase(used("test", OTHER_NETWORK))) {
      dump = database.backUp();
    }
    Path main = used("main", NETWORK);
    Path empty = Files.createDirectory(directory.resolve("empty"));

    assertEquals(ExitStatus.FAILED, restore(dump, main));
    assertEquals(VOTES, start(main, NETWORK));
    assertEquals(ExitStatus.DONE, restore(dump, empty));
    assertEquals(Verdict.WRONG_OWNER, start(empty, NETWORK).verdict());
    assertEquals(IS_REFILLED, start(empty, OTHER_NETWORK));
  }

  @Test
  void theFirstFormatIsRead() throws IOException {
    try (InputStream fixture = getClass().getResourceAsStream("/formats/identity-1.json")) {
      Files.copy(Objects.requireNonNull(fixture), directory.resolve("IDENTITY.json"));
    }

    DirectoryIdentity expected =
        new DirectoryIdentity(
            Optional.of(new DirectoryOwner(NETWORK, OPERATOR)),
            1_800_000_000,
            List.of(new DirectoryIdentity.Run(7, 90, true), new DirectoryIdentity.Run(5, 3, false)),
            DirectoryIdentity.Witnessed.NOTHING,
            ViewMark.NONE);
    assertEquals(
        new IdentityFile.Content.Intact(expected, true), new IdentityFile(directory).read());
  }

  @Test
  void theMarkOfTheViewIsReadAndWritten() throws IOException {
    try (InputStream fixture = getClass().getResourceAsStream("/formats/identity-1-view.json")) {
      Files.copy(Objects.requireNonNull(fixture), directory.resolve("IDENTITY.json"));
    }
    IdentityFile file = new IdentityFile(directory);

    file.write(file.identity().orElseThrow());

    assertEquals(new ViewMark(3, 900), file.identity().orElseThrow().mark());
  }

  @Test
  void whatWasWitnessedIsReadAndWrittenInItsFirstFormat() throws IOException {
    try (InputStream fixture =
        getClass().getResourceAsStream("/formats/identity-1-witnessed-1.json")) {
      Files.copy(Objects.requireNonNull(fixture), directory.resolve("IDENTITY.json"));
    }
    IdentityFile file = new IdentityFile(directory);
    Announcement known =
        new Announcement(
            OperatorId.parse("33".repeat(20)),
            List.of(new Heartbeat(8, 40, 61_000), new Heartbeat(9, 2, 500)));
    DirectoryIdentity expected =
        new DirectoryIdentity(
            Optional.of(new DirectoryOwner(NETWORK, OPERATOR)),
            1_800_000_000,
            List.of(new DirectoryIdentity.Run(7, 90, true)),
            new DirectoryIdentity.Witnessed(1_800_000_180, List.of(known)),
            ViewMark.NONE);
    assertEquals(new IdentityFile.Content.Intact(expected, true), file.read());

    file.write(expected);

    assertEquals(new IdentityFile.Content.Intact(expected, false), file.read());
  }
}
