package network.wcn.app.db.switching;

import static network.wcn.app.db.switching.Mailboxes.fill;
import static network.wcn.app.db.switching.Mailboxes.key;
import static network.wcn.app.db.switching.Mailboxes.live;
import static network.wcn.app.db.switching.Mailboxes.value;
import static network.wcn.app.db.switching.Mailboxes.version;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.db.DatabaseProcess;
import network.wcn.app.db.shell.DatabaseCommand;
import network.wcn.app.db.wiring.CommandTransport;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.switching.SwitchState;
import network.wcn.harness.Extended;
import network.wcn.harness.Waiting;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.DataItem;
import network.wcn.wire.storage.DataTransferCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/deploy/switching.md with the real commands and a real server, while a node writes.
 */
@Timeout(600)
@Extended
class SwitchWhileServingIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int RECORDS = 60;
  private static final int MAX_ATTEMPTS = 1_000;
  private static final int IMPORT_BATCH_BYTES = 2 << 20;

  private final SecretKey identity = SecretKey.random();
  private final ReferenceStandIn old = new ReferenceStandIn();
  private final ReferenceStandIn back = new ReferenceStandIn();
  private final RpcTransport transport = CommandTransport.open(SecretKey.random());
  private final Map<RecordKey, StoredRecord> expected = new HashMap<>();
  @TempDir private Path directory;
  private DatabaseProcess server;
  private RemoteDatabase ours;
  private int writes = 1;

  @AfterEach
  void close() {
    server.close();
    transport.close();
    old.close();
    back.close();
  }

  @BeforeEach
  void startServer() throws Exception {
    server = SwitchingCommandsIT.startServer(identity, directory);
    server.awaitPorts();
    ours = new RemoteDatabase(transport, address(), WallClock.system(), Ticker.system());
    ours.requireReachable();
  }

  private DatabaseAddress address() {
    return new DatabaseAddress(
        identity.peerId(),
        new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port("primary")));
  }

  private String run(String... words) {
    StringWriter told = new StringWriter();
    String line =
        "switch " + String.join(" ", words) + " --json --dir=" + directory.resolve("data");
    int status =
        CommandShell.of(new DatabaseCommand())
            .setOut(new PrintWriter(told, true))
            .setErr(new PrintWriter(told, true))
            .execute(line.split(" ", -1));
    assertEquals(ExitStatus.DONE, status, told::toString);
    return told.toString();
  }

  /** Tries again while a server that has just started is too slow, or not yet connected. */
  private Answer call(Operation operation) {
    StorageResponse response = StorageResponse.of(Answer.Done.INSTANCE);
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      response =
          ours.call(StorageRequest.ofClient(operation), Deadline.after(Ticker.system(), PATIENCE))
              .exceptionally(e -> StorageResponse.of(Refusal.network(e.toString())))
              .join();
      if (response instanceof StorageResponse.Succeeded(Answer answer, _)) {
        return answer;
      }
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
    throw new AssertionError(operation + ": " + response);
  }

  /** Names a value from before an earlier renewal, and then any value, as our nodes do. */
  private void renew(Operation.SetExp change) {
    var ofValue = new ReplicaRequest.Write(change, false, new RecordVersion(1));
    boolean isDone =
        ours.call(ReplicaMessages.toWire(ofValue, 0), Deadline.after(Ticker.system(), PATIENCE))
            .handle((response, _) -> response instanceof StorageResponse.Succeeded)
            .join();
    if (!isDone) {
      call(change);
    }
  }

  private Optional<Bytes> askForMissingShards() {
    return stream(StorageMethod.MISSING_SHARDS, MissingShards.NONE.toBytes());
  }

  /** Delivers a record as a node of the reference does in a migration: it ignores the reply. */
  private void migrate(int number) {
    StoredRecord record = value("migrated", 1);
    expected.put(key(number), record);
    var _ =
        stream(
            StorageMethod.WRITE_DATA,
            DataTransferCodec.encodeItem(DataItem.Frame.of(key(number), record)),
            DataTransferCodec.encodeItem(new DataItem.Done(1)));
  }

  private Optional<Bytes> stream(RpcMethod method, Bytes... frames) {
    Deadline end = Deadline.after(Ticker.system(), PATIENCE);
    LinkSettings settings =
        new LinkSettings(PATIENCE, Duration.ofMillis(200), 1, PATIENCE, Priority.LOW);
    try (RpcLink link = transport.dial(address().target(), settings)) {
      assertTrue(link.awaitOpen(end));
      try (FrameStream call = link.open(method, end)) {
        List.of(frames).forEach(call::send);
        call.finish();
        return call.receive();
      }
    }
  }

  /** Overwrites, deletes or prolongs some records of every part of the key space; checks all. */
  private void writeAndRead() {
    writes++;
    for (int number = 0; number < RECORDS; number++) {
      RecordKey key = key(number);
      StoredRecord before = expected.get(key);
      int choice = (number + writes) % 7;
      if (choice == 0) {
        expected.put(key, value("write " + writes, writes));
        call(SwitchState.copyOf(key, value("write " + writes, writes)).orElseThrow());
      } else if (choice == 2) {
        expected.remove(key);
        call(new Operation.Del(key, version(writes)));
      } else if (choice == 4 && before != null) {
        Expiration later = new Expiration(before.header().expiration().unixSeconds() + 1);
        expected.put(key, StoredRecord.value(before.payload(), later, version(writes)));
        renew(new Operation.SetExp(key, later, version(writes)));
      }
      Optional<LiveRecord> record =
          Optional.ofNullable(expected.get(key))
              .flatMap(stored -> LiveRecord.of(stored, WallClock.system().unixSeconds()));
      assertEquals(new Answer.Found(record), call(new Operation.Get(key)), "record " + number);
    }
  }

  /** Starts the command that copies, and returns when half of the shards are done. */
  private CompletableFuture<String> copyHalf(ReferenceStandIn other, CompletableFuture<?> mayGoOn) {
    CompletableFuture<Void> isHalfWay = new CompletableFuture<>();
    other.halfWay(() -> {
      isHalfWay.complete(null);
      var _ = mayGoOn.join();
    });
    CompletableFuture<String> copy =
        CompletableFuture.supplyAsync(() -> run("copy"), Thread::startVirtualThread);
    CompletableFuture.anyOf(isHalfWay, copy).join();
    return copy;
  }

  @Test
  void anOperatorMissesNoWriteWhileItSwitchesDespiteACrashAndGoesBack() throws Exception {
    fill(old, RECORDS);
    expected.putAll(old.records());
    run("from", old.address().toString());
    assertEquals(Optional.empty(), askForMissingShards(), "a node must not begin to refill it");
    writeAndRead();

    CompletableFuture<Void> isRestarted = new CompletableFuture<>();
    CompletableFuture<String> copy = copyHalf(old, isRestarted);
    writeAndRead();
    var _ = server.process().kill();
    startServer();
    writeAndRead();
    assertEquals(expected, live(old.records()), "the old database can serve on");
    isRestarted.complete(null);
    assertTrue(copy.get().contains("\"complete\":true"), copy.get());
    old.close();
    writeAndRead();

    run("to", back.address().toString());
    CompletableFuture<Void> isWritten = new CompletableFuture<>();
    copy = copyHalf(back, isWritten);
    writeAndRead();
    isWritten.complete(null);
    assertTrue(copy.get().contains("\"superseded\":0"), copy.get());
    writeAndRead();
    assertEquals(expected, live(back.records()));
  }

  @Test
  void whatANodeOfTheReferenceMigratesDuringASwitchIsKept() throws Exception {
    run("from", old.address().toString());
    migrate(0);
    assertEquals(expected, live(old.records()));

    CompletableFuture<Void> isMigrated = new CompletableFuture<>();
    CompletableFuture<String> copy = copyHalf(old, isMigrated);
    IntStream.range(1, 6).forEach(this::migrate);
    isMigrated.complete(null);
    assertTrue(copy.get().contains("\"complete\":true"), copy.get());
    assertEquals(expected, live(old.records()));
    assertEquals(expected, live(ours.read(PositionRange.ALL)));

    run("to", back.address().toString());
    migrate(6);
    CompletableFuture<Void> isMigratedAgain = new CompletableFuture<>();
    copy = copyHalf(back, isMigratedAgain);
    IntStream.range(7, 12).forEach(this::migrate);
    assertEquals(expected, live(ours.read(PositionRange.ALL)));
    isMigratedAgain.complete(null);
    assertTrue(copy.get().contains("\"complete\":true"), copy.get());
    migrate(12);
    assertEquals(expected, live(back.records()));
  }

  @Test
  void theCopyOfASwitchBackWaitsForATransferThatBeganBeforeIt() throws Exception {
    run("from", old.address().toString());
    run("copy");
    run("to", back.address().toString());
    expected.put(key(0), value("x".repeat(IMPORT_BATCH_BYTES), 1));
    expected.put(key(2), value("late", 1));
    Deadline end = Deadline.after(Ticker.system(), PATIENCE);
    LinkSettings settings =
        new LinkSettings(PATIENCE, Duration.ofMillis(200), 1, PATIENCE, Priority.LOW);

    try (RpcLink link = transport.dial(address().target(), settings)) {
      assertTrue(link.awaitOpen(end));
      try (FrameStream transfer = link.open(StorageMethod.WRITE_DATA, end)) {
        transfer.send(markedFrameOf(key(0)));
        Waiting.await().until(() -> ours.find(key(0)).isPresent());
        CompletableFuture<String> copy =
            CompletableFuture.supplyAsync(() -> run("copy"), Thread::startVirtualThread);
        Waiting.await().until(() -> copy.isDone() || run("status").contains("waiting"));

        transfer.send(markedFrameOf(key(2)));
        transfer.send(DataTransferCodec.encodeMarkedItem(new DataItem.Done(2)));
        transfer.finish();
        assertEquals(
            Optional.empty(), DataTransferCodec.decodeOutcome(transfer.receive().orElseThrow()));
        assertTrue(copy.get().contains("\"complete\":true"), copy.get());
      }
    }

    assertEquals(expected.keySet(), live(back.records()).keySet());
  }

  private Bytes markedFrameOf(RecordKey key) {
    return DataTransferCodec.encodeMarkedItem(
        DataItem.Frame.of(key, Objects.requireNonNull(expected.get(key))));
  }

  @Test
  void aNodeOfOursHasToRepeatItsTransferAfterTheSwitch() {
    run("from", old.address().toString());
    Bytes frame = DataTransferCodec.encodeMarkedItem(DataItem.Frame.of(key(0), value("v", 1)));

    assertEquals(Optional.empty(), stream(StorageMethod.WRITE_DATA, frame));
    assertEquals(Map.of(), old.records());
  }
}
