package network.wcn.app.db;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.app.base.lifecycle.Lockdown;
import network.wcn.app.base.lifecycle.ServerProcess;
import network.wcn.app.db.manifest.Manifest;
import network.wcn.app.db.shell.DatabaseCommand;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.MetricsMethod;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Usage;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ServerReleases;
import network.wcn.domain.repair.RepairProgress;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.harness.Extended;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.tck.process.ChildProcess;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.MetricsJson;
import network.wcn.wire.storage.RepairCodec;
import network.wcn.wire.storage.StorageCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how a database server starts, fails and ends, in a process of its own. */
@Extended
class DatabaseProcessIT {
  private static final SecretKey KEY =
      SecretKey.parse("e9wl0WlO+YR4Khb28XEMHGvIO6ehMbUVuvUyvqAh0BE=");
  private static final SecretKey NODE =
      SecretKey.parse("VF6lOEYQA+/cjIHCRFMbAD9vJs/M9sAHOzI5/e30lEY=");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final LinkSettings LINK =
      new LinkSettings(
          Duration.ofSeconds(10),
          Duration.ofMillis(200),
          100,
          Duration.ofSeconds(10),
          Priority.HIGH);

  @TempDir private Path directory;

  private DatabaseProcess start() throws IOException, InterruptedException {
    return start("rocksdb");
  }

  private DatabaseProcess start(String engine) throws IOException, InterruptedException {
    DatabaseProcess process =
        new DatabaseProcess(
            Map.of(
                "secret_key", KEY.secretText(),
                "PRIMARY_RPC_SERVER_PORT", "0",
                "SECONDARY_RPC_SERVER_PORT", "0",
                "METRICS_SERVER_PORT", "0",
                "LOCKDOWN_FILE", directory.resolve("lockdown").toString(),
                "STORAGE_BACKEND", engine,
                "ROCKSDB_DIR", directory.resolve("database").toString(),
                "ROCKSDB_BLOCK_CACHE_SIZE", "16777216",
                "ROCKSDB_WRITE_BUFFER_SIZE", "4194304"));
    process.awaitPorts();
    return process;
  }

  private static RpcLink dial(RpcTransport transport, int port) {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    RpcLink link = transport.dial(new LinkTarget(KEY.peerId(), address, Api.DATABASE), LINK);
    assertTrue(link.awaitOpen(Deadline.after(Ticker.system(), TIMEOUT)));
    return link;
  }

  private static StorageResponse ask(RpcTransport transport, int port, Operation operation) {
    return ask(transport, port, StorageRequest.ofClient(operation));
  }

  private static StorageResponse ask(RpcTransport transport, int port, StorageRequest request) {
    RpcMethod method = StorageCodec.method(request.operation());
    CompletableFuture<Bytes> answer = new CompletableFuture<>();
    try (RpcLink link = dial(transport, port)) {
      link.call(
          method,
          StorageCodec.encodeRequest(request),
          Deadline.after(Ticker.system(), TIMEOUT),
          CallOutcome.completing(answer));
      return StorageCodec.decodeResponse(method, answer.join());
    }
  }

  /** Does what nodes do once they have copied all shards: a new database answers no reads. */
  private static void tellThatNothingIsMissing(RpcTransport transport, int port) {
    Deadline deadline = Deadline.after(Ticker.system(), TIMEOUT);
    try (RpcLink link = dial(transport, port)) {
      MissingShards lost = missing(link, MissingShards.NONE, deadline);
      MissingShards left = missing(link, lost.without(ShardSet.ALL), deadline);
      assertEquals(ShardSet.EMPTY, left.shards());
    }
  }

  private static MissingShards missing(RpcLink link, MissingShards known, Deadline deadline) {
    try (FrameStream call = link.open(StorageMethod.MISSING_SHARDS, deadline)) {
      call.send(known.toBytes());
      call.finish();
      return MissingShards.fromBytes(call.receive().orElseThrow());
    }
  }

  private static HttpResponse<String> get(DatabaseProcess process, String path)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + process.port("metrics") + path);
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }
  }

  @Test
  @Timeout(120)
  void usageIncludesReadsOfAtomicKeys() throws Exception {
    MapKey key = new MapKey(new Namespace(OperatorId.ZERO, 0), Bytes.utf8("key"));
    var read =
        new ReplicaRequest.ReadKey(
            KeySelection.of(key), RequestTrailer.Detail.FULL, WallClock.system().unixSeconds());
    try (RpcTransport transport = QuicLibrary.chosen().open(QuicSettings.of(NODE));
        DatabaseProcess process = start()) {
      int port = process.port("secondary");
      var _ = ask(transport, port, ReplicaMessages.toWire(read, 0));

      Usage usage = usage(transport, port);

      assertEquals(1, usage.reads());
      assertTrue(usage.storedBytes() > 0);
    }
  }

  private static Usage usage(RpcTransport transport, int port) throws InterruptedException {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    Deadline deadline = Deadline.after(Ticker.system(), TIMEOUT);
    try (RpcLink link = transport.dial(new LinkTarget(KEY.peerId(), address, Api.METRICS), LINK)) {
      assertTrue(link.awaitOpen(deadline));
      Bytes request = MetricsJson.REQUEST.encode(MetricsJson.USAGE);
      ApiResult<String> reply =
          MetricsJson.RESPONSE.decode(
              link.callAndWait(MetricsMethod.GET_METRICS, request, deadline));
      if (reply instanceof ApiResult.Ok<String>(String text)) {
        return MetricsJson.USAGE_ANSWER.decode(Bytes.utf8(text));
      }
      throw new AssertionError(reply);
    }
  }

  /** The second engine is one that the class path of the tests adds, on top of LMDB. */
  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "borrowed"})
  @Timeout(120)
  void whatWasAcknowledgedSurvivesAKillAndASignalEndsInOrder(String engine) throws Exception {
    Namespace namespace = new Namespace(OperatorId.ZERO, 0);
    long nowMicros = WallClock.system().unixMicros();
    RecordVersion version = new RecordVersion(nowMicros);
    Expiration expiration = new Expiration(nowMicros / 1_000_000 + 3600);
    Bytes key = Bytes.utf8("key");
    Bytes value = Bytes.utf8("value");
    StorageResponse found =
        StorageResponse.of(
            new Answer.Found(Optional.of(new LiveRecord(value, expiration, version))));
    try (RpcTransport transport = QuicLibrary.chosen().open(QuicSettings.of(NODE))) {
      try (DatabaseProcess process = start(engine)) {
        tellThatNothingIsMissing(transport, process.port("secondary"));
        assertEquals(
            StorageResponse.of(Answer.Done.INSTANCE),
            ask(
                transport,
                process.port("primary"),
                new Operation.Set(
                    new RecordKey.Single(namespace, key), value, expiration, version)));
        int _ = process.process().kill();
      }
      Path ofKilledBackup = Files.createDirectory(directory.resolve("database/backup-copy"));
      try (DatabaseProcess process = start(engine)) {
        assertTrue(Files.notExists(ofKilledBackup));
        Operation get = new Operation.Get(new RecordKey.Single(namespace, key));
        assertEquals(found, ask(transport, process.port("primary"), get));
        assertEquals(found, ask(transport, process.port("secondary"), get));
        assertEquals(200, get(process, "/health/live").statusCode());
        assertEquals("{\"ready\":true,\"reasons\":[]}", get(process, "/health/ready").body());
        // A call is counted after its answer has left.
        String twoReads =
            "futures_finished_count{op_name=\"get\",future_name=\"storage_operation\"} 2";
        String metrics =
            await().until(() -> get(process, "/metrics").body(), page -> page.contains(twoReads));
        assertEquals(engine.equals("borrowed"), metrics.contains("wcn_lmdb_file_bytes"));

        assertEquals(0, process.process().terminate());
        assertTrue(
            process.process().lines().stream()
                .anyMatch(line -> line.contains("\"The server has stopped\"")));
      }
    }
  }

  @Test
  void aDatabaseKeepsTheFinalizedReleaseAndExits78IfItIsTooOld() throws Exception {
    Release installed = BuildVersion.current().release().withoutPatch();
    Path file = directory.resolve("database/MANIFEST");
    try (RpcTransport transport = QuicLibrary.chosen().open(QuicSettings.of(NODE));
        DatabaseProcess process = start();
        RpcLink link = dial(transport, process.port("secondary"))) {
      checkIn(link, installed);
      await()
          .until(() ->
              Manifest.decode(Bytes.wrap(Files.readAllBytes(file)))
                  .flatMap(Manifest::finalized)
                  .isPresent());

      checkIn(link, new Release(99, 0, 0));

      assertEquals(78, process.process().awaitExit());
      assertThat(process.process().lines().toString()).contains("99.0.0 has been finalized");
    }
  }

  private static void checkIn(RpcLink link, Release finalized) {
    RepairRequest checkIn =
        new RepairRequest.CheckIn(
            1,
            true,
            0,
            Optional.empty(),
            RepairProgress.NONE,
            Optional.of(new ServerReleases(finalized, Optional.of(finalized))),
            new RepairRequest.MissedUpdate(ShardSet.EMPTY, 0));
    link.call(
        StorageMethod.REPAIR_DATABASE,
        RepairCodec.encodeRequest(checkIn),
        Deadline.after(Ticker.system(), TIMEOUT),
        CallOutcome.completing(new CompletableFuture<>()));
  }

  @Test
  void aWrongConfigurationIsListedWholeAndExits78() throws Exception {
    try (DatabaseProcess process =
        new DatabaseProcess(
            Map.of("SECRET_KEY", "short", "METRICS_SERVER_PORT", "", "ROCKSDB_DIR", "/tmp/x"))) {
      assertEquals(78, process.process().awaitExit());

      assertEquals(
          List.of(
              "Error: the configuration is invalid:",
              "  SECRET_KEY: holds an invalid secret (not shown); expected standard base64 of 32 bytes",
              "  PRIMARY_RPC_SERVER_PORT: is not set; expected an integer from 0 to 65535",
              "  SECONDARY_RPC_SERVER_PORT: is not set; expected an integer from 0 to 65535",
              "  METRICS_SERVER_PORT: is set but empty; expected an integer from 0 to 65535"),
          process.process().lines().subList(0, 5));
    }
  }

  @Test
  void aLockdownEndsAServerAndKeepsItFromStarting() throws Exception {
    Lockdown lockdown = new Lockdown(directory.resolve("lockdown"));
    try (DatabaseProcess process = start()) {
      lockdown.begin("someone was here");
      assertEquals(86, process.process().awaitExit());
    }

    IOException refusal = assertThrows(IOException.class, this::start);
    assertTrue(
        String.valueOf(refusal.getMessage()).contains("status 86: Error: servers are locked down"),
        refusal.getMessage());
    lockdown.end();
    start().close();
  }

  /** A server with a thread that runs out of memory. */
  static final class Exhausted {
    public static void main(String[] arguments) {
      ServerProcess.run((_, _) -> {
        Thread _ =
            Thread.startVirtualThread(() -> {
              throw new OutOfMemoryError("a test");
            });
      });
    }
  }

  @Test
  void anErrorOfOneThreadEndsTheServerAndIsLogged() throws Exception {
    try (ChildProcess process = ChildProcess.start(Exhausted.class)) {
      assertEquals(1, process.awaitExit());

      assertTrue(process.lines().toString().contains("OutOfMemoryError: a test"));
    }
  }

  @Test
  void aDirectoryThatIsOpenElsewhereIsAFailedStart() throws Exception {
    try (DatabaseProcess first = start();
        DatabaseProcess second =
            new DatabaseProcess(
                Map.of(
                    "SECRET_KEY", NODE.secretText(),
                    "PRIMARY_RPC_SERVER_PORT", "0",
                    "SECONDARY_RPC_SERVER_PORT", "0",
                    "METRICS_SERVER_PORT", "0",
                    "ROCKSDB_DIR", directory.resolve("database").toString()))) {
      assertEquals(1, second.process().awaitExit());

      assertTrue(
          second.process().lines().stream()
              .anyMatch(line -> line.startsWith("Error: Failed to open the database in ")),
          second.process().lines().toString());
      assertEquals(200, get(first, "/health/ready").statusCode());
    }
  }

  /** The test calls as nodes of the reference do: it never says what is missing. */
  @Test
  @Timeout(120)
  void anEmptyDatabaseRefusesReadsUntilItsOperatorReleasesIt() throws Exception {
    Operation read =
        new Operation.Get(new RecordKey.Single(new Namespace(OperatorId.ZERO, 0), Bytes.utf8("k")));
    try (RpcTransport transport = QuicLibrary.chosen().open(QuicSettings.of(NODE));
        DatabaseProcess process = start()) {
      int port = process.port("primary");
      awaitHealth(process, "{\"ready\":true,\"reasons\":[],\"data\":\"incomplete\"}");
      assertEquals(StorageResponse.of(Refusal.refilling()), ask(transport, port, read));
      awaitHealth(process, "{\"ready\":false,\"reasons\":[\"refilling\"],\"data\":\"incomplete\"}");

      assertEquals(0, DatabaseCommand.execute("release", "--dir=" + directory.resolve("database")));

      assertEquals(
          StorageResponse.of(new Answer.Found(Optional.empty())), ask(transport, port, read));
      awaitHealth(process, "{\"ready\":true,\"reasons\":[],\"data\":\"released\"}");
    }
  }

  private static void awaitHealth(DatabaseProcess process, String body) {
    await().until(() -> get(process, "/health/ready").body().equals(body));
  }
}
