package network.wcn.app.db.switching;

import static network.wcn.app.db.switching.Mailboxes.fill;
import static network.wcn.app.db.switching.Mailboxes.key;
import static network.wcn.app.db.switching.Mailboxes.live;
import static network.wcn.app.db.switching.Mailboxes.version;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.db.DatabaseProcess;
import network.wcn.app.db.Main;
import network.wcn.app.db.manifest.Manifest;
import network.wcn.app.db.shell.DatabaseCommand;
import network.wcn.app.db.wiring.CommandTransport;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.domain.release.ServerReleases;
import network.wcn.domain.repair.RepairProgress;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.harness.Extended;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.tck.process.ChildProcess;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.RepairCodec;
import network.wcn.wire.storage.StorageCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows docs/deploy/switching.md with the real commands and a real server. */
@Timeout(300)
@Extended
class SwitchingCommandsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final SecretKey identity = SecretKey.random();
  private final ReferenceStandIn reference = new ReferenceStandIn();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  @TempDir private Path directory;

  @AfterEach
  void close() {
    reference.close();
  }

  private Path data() {
    return directory.resolve("data");
  }

  private int run(String... words) {
    out.getBuffer().setLength(0);
    return CommandShell.of(new DatabaseCommand())
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true))
        .execute(words);
  }

  private JsonNode json() throws IOException {
    return new ObjectMapper().readTree(out.toString());
  }

  private DatabaseProcess startServer() throws IOException {
    return startServer(identity, directory);
  }

  /** Starts a server whose records are in {@code data} under {@code directory}. */
  static DatabaseProcess startServer(SecretKey identity, Path directory) throws IOException {
    return new DatabaseProcess(
        Map.of(
            "SECRET_KEY",
            identity.secretText(),
            "PRIMARY_RPC_SERVER_PORT",
            "0",
            "SECONDARY_RPC_SERVER_PORT",
            "0",
            "METRICS_SERVER_PORT",
            "0",
            "LOCKDOWN_FILE",
            directory.resolve("lockdown").toString(),
            "ROCKSDB_DIR",
            directory.resolve("data").toString()));
  }

  private DatabaseAddress addressOf(DatabaseProcess server) throws Exception {
    server.awaitPorts();
    return new DatabaseAddress(
        identity.peerId(),
        new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port("secondary")));
  }

  private String refusalOfServer() throws Exception {
    try (DatabaseProcess server = startServer()) {
      assertEquals(ExitStatus.FAILED, server.process().awaitExit());
      return String.join("\n", server.process().lines());
    }
  }

  @Test
  void anOperatorSwitchesDespiteAKilledImportAndGoesBack() throws Exception {
    fill(reference, 100);
    String from = "--from=" + reference.address();
    killImportHalfWay(from);
    assertTrue(refusalOfServer().contains("unfinished import"));

    assertEquals(ExitStatus.DONE, run("import", from, "--dir=" + data(), "--json"), out::toString);
    assertFalse(json().path("complete").asBoolean());
    assertTrue(json().path("records").asInt() < 100, "it goes on behind its checkpoint");
    reference.write(key(0), StoredRecord.tombstone(version(2)));
    reference.compact();
    assertEquals(ExitStatus.DONE, run("import", from, "--dir=" + data(), "--final", "--json"));
    assertTrue(json().path("complete").asBoolean());
    assertEquals(99, json().path("records").asInt());

    try (DatabaseProcess server = startServer();
        ReferenceStandIn back = new ReferenceStandIn()) {
      DatabaseAddress ours = addressOf(server);
      assertEquals(
          new Answer.Found(Optional.empty()),
          ((StorageResponse.Succeeded) readDeleted(ours)).answer());

      assertEquals(ExitStatus.FAILED, run("export", "--from=" + back.address(), "--to=" + ours));
      assertTrue(err.toString().contains("not one of the reference"), err::toString);
      assertEquals(ExitStatus.BUSY, run("export", "--dir=" + data(), "--to=" + back.address()));
      assertEquals(
          ExitStatus.DONE,
          run("export", "--from=" + ours, "--to=" + back.address(), "--final"),
          err::toString);
      assertEquals(reference.records(), live(back.records()));
    }
  }

  private void killImportHalfWay(String from) throws Exception {
    CompletableFuture<Void> isHalfWay = new CompletableFuture<>();
    CompletableFuture<Void> isKilled = new CompletableFuture<>();
    reference.breakOffAt(key -> {
      if (ShardId.of(key.key()).index() >= ShardId.COUNT / 2) {
        isHalfWay.complete(null);
        isKilled.join();
      }
      return false;
    });
    try (ChildProcess command = ChildProcess.start(Main.class, "import", from, "--dir=" + data())) {
      isHalfWay.get();
      var _ = command.kill();
    } finally {
      isKilled.complete(null);
    }
  }

  private static StorageResponse readDeleted(DatabaseAddress database) throws Exception {
    RequestTrailer wantsVersions =
        new RequestTrailer.Read(
            RequestTrailer.Detail.FULL, WallClock.system().unixSeconds(), RequestTrailer.Scope.ALL);
    Bytes request =
        StorageCodec.encodeRequest(
            new StorageRequest(
                new Operation.Get(key(0)), OptionalLong.empty(), Optional.of(wantsVersions)));
    return StorageCodec.decodeResponse(
        StorageMethod.GET, call(database, StorageMethod.GET, request));
  }

  private static Bytes call(DatabaseAddress database, RpcMethod method, Bytes request)
      throws Exception {
    LinkSettings settings =
        new LinkSettings(PATIENCE, Duration.ofMillis(200), 1, PATIENCE, Priority.HIGH);
    Deadline deadline = Deadline.after(Ticker.system(), PATIENCE);
    try (RpcTransport transport = CommandTransport.open(SecretKey.random());
        RpcLink link = transport.dial(database.target(), settings)) {
      assertTrue(link.awaitOpen(deadline));
      return link.callAndWait(method, request, deadline);
    }
  }

  @Test
  void theDirectoryOfTheReferenceIsRefusedWithTheWayOn() throws Exception {
    Files.createDirectory(data());
    Files.writeString(data().resolve("CURRENT"), "MANIFEST-000005\n");
    Files.writeString(data().resolve("IDENTITY"), "5d0d3f5e");

    assertTrue(refusalOfServer().contains("docs/deploy/switching.md"));
    assertEquals(ExitStatus.FAILED, run("inspect", "--dir=" + data()));
    assertTrue(err.toString().contains("docs/deploy/switching.md"), err::toString);
  }

  @Test
  void aWrongPeerIdIsNamedAndMakesNoDirectory() {
    DatabaseAddress wrong = new DatabaseAddress(identity.peerId(), reference.address().address());

    assertEquals(ExitStatus.FAILED, run("import", "--from=" + wrong, "--dir=" + data()));
    assertTrue(err.toString().contains("a different peer ID"), err::toString);
    assertFalse(Files.exists(data()));
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1:3001, there is no @",
    "PEER@127.0.0.1, expected IP:PORT",
    "PEER@127.0.0.1:70000, expected IP:PORT",
    "PEER@127.0.0.1:3001/x, expected IP:PORT",
    "0x12@127.0.0.1:3001, --from"
  })
  void aWrongAddressIsWrongUsage(String address, String cause) {
    String from = "--from=" + address.replace("PEER", identity.peerId().toString());

    assertEquals(ExitStatus.WRONG_USAGE, run("import", from, "--dir=" + data()));
    assertTrue(err.toString().contains(cause), err::toString);
  }

  /** Checks in as a node of a finalized network does. */
  private void finalizeNetwork(DatabaseAddress database) throws Exception {
    ServerReleases releases = new ServerReleases(ReleaseFence.OWN, Optional.of(ReleaseFence.OWN));
    RepairRequest checkIn =
        new RepairRequest.CheckIn(1, true, 0, Optional.empty(), RepairProgress.NONE)
            .withReleases(releases);
    Bytes _ = call(database, StorageMethod.REPAIR_DATABASE, RepairCodec.encodeRequest(checkIn));
    await()
        .until(() ->
            Manifest.decode(Bytes.wrap(Files.readAllBytes(data().resolve(Manifest.NAME))))
                .flatMap(Manifest::finalized)
                .isPresent());
  }

  private void assertRefusedAsFinalized(String... words) {
    err.getBuffer().setLength(0);
    assertEquals(ExitStatus.FAILED, run(words), out::toString);
    assertThat(err.toString()).contains("the network is in native mode");
  }

  @Test
  void aDatabaseLearnsOfFinalizingDuringASwitch() throws Exception {
    String dir = "--dir=" + data();
    assertEquals(ExitStatus.DONE, run("release", "--create", dir));
    try (DatabaseProcess server = startServer()) {
      DatabaseAddress ours = addressOf(server);
      assertEquals(ExitStatus.DONE, run("switch", "to", reference.address().toString(), dir));

      finalizeNetwork(ours);

      assertRefusedAsFinalized("switch", "copy", dir);
      assertEquals(ExitStatus.DONE, run("switch", "cancel", dir));
    }
  }

  @Test
  void aDatabaseOfAFinalizedNetworkIsNotCopied() throws Exception {
    String to = "--to=" + reference.address();
    assertEquals(ExitStatus.DONE, run("release", "--create", "--dir=" + data()));
    try (DatabaseProcess server = startServer()) {
      DatabaseAddress ours = addressOf(server);
      assertEquals(ExitStatus.DONE, run("export", "--from=" + ours, to));

      finalizeNetwork(ours);

      assertRefusedAsFinalized("export", "--from=" + ours, to, "--final");
      assertRefusedAsFinalized("import", "--from=" + ours, "--dir=" + directory.resolve("copy"));
      assertEquals(0, server.process().terminate());
    }
    assertRefusedAsFinalized("export", "--dir=" + data(), to, "--final");
  }
}
