package network.wcn.app.node.service.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.node.service.FakeLink;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.app.node.service.membership.FakeTransport;
import network.wcn.app.node.service.membership.OperatorLink;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.peers.PeerConnectionPolicy;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.repair.DatabaseGc;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.domain.repair.RepairProgress;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.replica.Provenance;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.transfer.MigrationEffect;
import network.wcn.domain.transfer.ShardCopy;
import network.wcn.domain.transfer.ShardTransfer;
import network.wcn.domain.transfer.TransferSchedule;
import network.wcn.domain.transfer.TransferSchedule.Attempt;
import network.wcn.domain.transfer.TransferSchedule.FailureKind;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.tck.rpc.QueuedFrames;
import network.wcn.wire.storage.DataItem;
import network.wcn.wire.storage.DataTransferCodec;
import network.wcn.wire.storage.ReadDataMessage;
import network.wcn.wire.storage.ReadDataRequest;
import network.wcn.wire.storage.RepairCodec;
import network.wcn.wire.storage.StorageCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks when shards from another operator count as copied, and when not. */
class ShardCopierTest {
  private static final ShardSet.Range RANGE =
      new ShardSet.Range(new ShardId(8), new ShardId(32_767));
  private static final ShardSet SHARDS = ShardSet.EMPTY.with(List.of(RANGE));
  private static final ShardSet ODD =
      ShardSet.ALL.filter(shard -> shard.index() == 3 || shard.index() == 5);
  private static final long VERSION = 3;
  private static final Bytes STORED = DataTransferCodec.encodeOutcome(Optional.empty());
  private static final List<DataItem.Frame> RECORDS =
      keys(SHARDS::contains).limit(3).map(ShardCopierTest::record).toList();
  private static final DataItem.Frame OF_ANOTHER_SHARD =
      record(keys(shard -> shard.compareTo(RANGE.last()) > 0).findFirst().orElseThrow());
  private static final RepairReply.Status STATUS =
      new RepairReply.Status(
          1,
          0,
          new RepairHistory(0, /* isMigrating= */ false, new TreeMap<>(), 0, 0, 0),
          RepairProgress.NONE,
          DatabaseGc.Health.OK,
          /* isCallerLeader= */ false);

  private Optional<ShardCopier> fetcher = Optional.empty();

  private static Stream<Bytes> keys(Predicate<ShardId> where) {
    return IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> Bytes.utf8("key " + i))
        .filter(key -> where.test(ShardId.of(key)));
  }

  private static DataItem.Frame record(Bytes key) {
    return record(key, Bytes.utf8("value"));
  }

  private static DataItem.Frame record(Bytes key, Bytes value) {
    Expiration inTenDays = new Expiration(TestNetwork.NOW_SECONDS + 10 * 86_400);
    StoredRecord stored = StoredRecord.value(value, inTenDays, TestNetwork.VERSION);
    return DataItem.Frame.of(new RecordKey.Single(TestNetwork.NAMESPACE, key), stored);
  }

  private static Bytes item(DataItem item) {
    return DataTransferCodec.encodeMessage(new ReadDataMessage.Item(item));
  }

  private static Bytes accepted() {
    return DataTransferCodec.encodeMessage(new ReadDataMessage.Accepted(false));
  }

  private static QueuedFrames sending(Bytes... messages) {
    return new QueuedFrames(List.of(messages));
  }

  /** A source that accepts, sends all records and then {@code end}. */
  private static QueuedFrames sendingAllAnd(Bytes... end) {
    return new QueuedFrames(
        Stream.concat(
                Stream.concat(Stream.of(accepted()), RECORDS.stream().map(ShardCopierTest::item)),
                Stream.of(end))
            .toList());
  }

  private ShardCopier copier(RpcLink database) {
    return copier(database, new FakeTransport());
  }

  private ShardCopier copier(RpcLink database, FakeTransport transport) {
    Ticker ticker = () -> 0;
    TransferPace pace = new TransferPace("rx", () -> 0, ticker, _ -> {}, Metrics.none());
    TransferTimeouts watch = new TransferTimeouts(Duration.ofMinutes(1), ticker);
    ClusterLinks sources =
        new ClusterLinks(
            new PeerConnectionPolicy(10),
            _ -> OptionalInt.empty(),
            ClusterView::nodes,
            OperatorLink.NOBODY,
            node -> new NodeAddresses(Optional.empty()).secondary(node, Api.REPLICA),
            transport,
            ClusterLinks.BULK,
            ticker);
    fetcher =
        Optional.of(new ShardCopier(sources, database, pace, watch, WallClock.system(), ticker));
    return fetcher.get();
  }

  private static ShardCopy copy(ShardSet shards, OptionalInt replaced, Integer... sources) {
    ShardTransfer transfer = new ShardTransfer(shards.ranges(), replaced, List.of(1, 2, 3, 4));
    long twoDaysLater = TestNetwork.NOW_SECONDS + 2 * 86_400;
    return new ShardCopy(
        new Attempt(1, transfer, List.of(sources)),
        STATUS,
        _ -> STATUS,
        /* isNative= */ false,
        twoDaysLater);
  }

  private Optional<ShardReader.Miss> copy(FrameStream source, FrameStream database) {
    return copy(FakeLink.streaming(source), database, SHARDS);
  }

  /** Copies from the one operator that is enough. */
  private Optional<ShardReader.Miss> copy(RpcLink source, FrameStream database, ShardSet shards) {
    ShardCopy copy = copy(shards, OptionalInt.of(0), 0);
    try {
      copier(FakeLink.streaming(database))
          .runPass(
              copy, copy.passes().getFirst(), source, shards, VERSION, ShardCopier.Target.OURS);
      return Optional.empty();
    } catch (ShardReader.MissedException e) {
      return Optional.of(e.miss());
    }
  }

  private void assertNotCopied(String why, QueuedFrames source) {
    QueuedFrames database = sending(STORED);
    String problem = copy(source, database).orElseThrow().why();
    assertTrue(problem.contains(why), problem);
    assertFalse(database.isFinished(), "the database was told that this is all");
    assertTrue(source.isClosed());
  }

  @Test
  void oldValuesThatNeedASecondHolderCountAsProgressButAreNotStored() throws Exception {
    ShardCopy copy = copy(SHARDS, OptionalInt.empty(), 1, 2, 3, 4);
    QueuedFrames database = sending(STORED);
    RpcLink source = FakeLink.streaming(sendingAllAnd(item(new DataItem.Done(3))));

    copier(FakeLink.streaming(database))
        .runPass(copy, copy.passes().getFirst(), source, SHARDS, VERSION, ShardCopier.Target.OURS);

    assertEquals(List.of(), database.sent());
    assertEquals(3, fetcher.orElseThrow().records());
  }

  @Test
  void aSweepReadsAnIncompleteDatabaseAndRemovesTheOldValuesThatNoSourceHad() throws Exception {
    ShardCopy copy = copy(SHARDS, OptionalInt.empty(), 1, 2, 3);
    QueuedFrames own = sendingAllAnd(item(new DataItem.Done(3)));
    QueuedFrames writes = sending(STORED);

    copier(FakeLink.streaming(writes))
        .runPass(
            copy,
            copy.passes().getLast(),
            FakeLink.streaming(own),
            SHARDS,
            VERSION,
            ShardCopier.Target.OURS);

    assertTrue(DataTransferCodec.decodeRequest(own.sent().getFirst()).allowsIncomplete());
    for (int i = 0; i < RECORDS.size(); i++) {
      DataItem.Frame written = (DataItem.Frame) DataTransferCodec.decodeItem(writes.sent().get(i));
      assertEquals(RECORDS.get(i).recordKey(), written.recordKey());
      assertEquals(PayloadKind.TOMBSTONE, written.record().orElseThrow().header().kind());
    }
    assertEquals(0, fetcher.orElseThrow().records());
  }

  @Test
  void recordsGoIntoTheDatabaseAsTheyCameAndTheEndIsHeard() {
    QueuedFrames source = sendingAllAnd(item(new DataItem.Done(3)));
    QueuedFrames database = sending(STORED);
    assertEquals(Optional.empty(), copy(source, database));
    assertEquals(
        List.of(
            DataTransferCodec.encodeRequest(
                new ReadDataRequest(8L << 48, (1L << 63) - 1, VERSION, Optional.of(SHARDS)))),
        source.sent());
    assertEquals(
        List.of(
            DataTransferCodec.encodeMarkedItem(RECORDS.get(0)),
            DataTransferCodec.encodeItem(RECORDS.get(1)),
            DataTransferCodec.encodeItem(RECORDS.get(2)),
            DataTransferCodec.encodeMarkedItem(new DataItem.Done(3))),
        database.sent());
    assertTrue(database.isFinished() && database.isClosed() && source.isClosed());
    assertEquals(3, fetcher.orElseThrow().records());
    assertEquals(
        RECORDS.stream().mapToLong(record -> record.key().size() + record.value().size()).sum(),
        fetcher.orElseThrow().bytes());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRecordWithoutAValueIsADeleteOnlyIfOurDatabaseSendsIt(boolean isOurs) {
    DataItem withoutValue =
        DataItem.Frame.of(
            RECORDS.getFirst().recordKey(), StoredRecord.tombstone(TestNetwork.VERSION));
    QueuedFrames source =
        sending(
            DataTransferCodec.encodeMessage(new ReadDataMessage.Accepted(isOurs)),
            item(withoutValue),
            item(new DataItem.Done(1)));
    QueuedFrames database = sending(STORED);

    assertEquals(Optional.empty(), copy(source, database));

    assertEquals(
        isOurs, database.sent().contains(DataTransferCodec.encodeMarkedItem(withoutValue)));
  }

  /** Copies shards 3 and 5 from a source that cannot select them, and holds {@code records}. */
  private List<ReadDataRequest> requestsForOddShards(
      QueuedFrames database, DataItem.Frame... records) {
    List<QueuedFrames> calls = new ArrayList<>();
    FakeLink source =
        FakeLink.streamingAnew(() -> {
          List<Bytes> messages = new ArrayList<>(List.of(accepted()));
          if (calls.isEmpty()) {
            Stream.of(records).map(ShardCopierTest::item).forEach(messages::add);
          }
          messages.add(item(new DataItem.Done(messages.size() - 1)));
          calls.add(new QueuedFrames(messages));
          return calls.getLast();
        });

    assertEquals(Optional.empty(), copy(source, database, ODD));

    return calls.stream()
        .map(call -> DataTransferCodec.decodeRequest(call.sent().getFirst()))
        .toList();
  }

  private static ReadDataRequest requestOfShard(int index) {
    ShardId shard = new ShardId(index);
    return new ReadDataRequest(
        shard.firstPosition(),
        shard.lastPosition(),
        VERSION,
        Optional.of(ODD.filter(shard::equals)));
  }

  private static Bytes keyOf(int shard) {
    return keys(new ShardId(shard)::equals).findFirst().orElseThrow();
  }

  @Test
  void aFewRecordsBetweenTheShardsAreSkippedInOneCall() {
    QueuedFrames database = sending(STORED);

    assertEquals(
        List.of(new ReadDataRequest(3L << 48, (6L << 48) - 1, VERSION, Optional.of(ODD))),
        requestsForOddShards(database, record(keyOf(4)), record(keyOf(5))));
    assertEquals(
        List.of(
            DataTransferCodec.encodeMarkedItem(record(keyOf(5))),
            DataTransferCodec.encodeMarkedItem(new DataItem.Done(1))),
        database.sent());
  }

  @Test
  void withMuchDataBetweenTheShardsEachRunOfNeighboursIsAskedFor() {
    DataItem.Frame large = record(keyOf(4), Bytes.wrap(new byte[ShardReader.MAX_SKIPPED_BYTES]));

    assertEquals(
        List.of(
            new ReadDataRequest(3L << 48, (6L << 48) - 1, VERSION, Optional.of(ODD)),
            requestOfShard(3),
            requestOfShard(5)),
        requestsForOddShards(sending(), large));
  }

  @Test
  void aRefusalSaysWhatToDo() {
    Bytes refusal =
        DataTransferCodec.encodeMessage(
            new ReadDataMessage.Refused(Refusal.keyspaceVersionMismatch()));
    QueuedFrames database = sending(STORED);
    String problem = copy(sending(refusal), database).orElseThrow().why();
    assertTrue(problem.contains("only while a migration is running"), problem);
    assertFalse(database.isClosed(), "the database was asked for nothing");
  }

  @Test
  void whatEndsBeforeItSaysSoIsNotCopied() {
    assertNotCopied("ended too early", sendingAllAnd());
    assertNotCopied("ended too early", sending());
    assertNotCopied("the connection broke", sendingAllAnd().breaking());
  }

  @Test
  void whatMissesRecordsIsNotCopied() {
    assertNotCopied("announced 4 records and sent 3", sendingAllAnd(item(new DataItem.Done(4))));
  }

  @Test
  void aSourceWhoseDatabaseFailsIsNotCopied() {
    assertNotCopied(
        "the disk fails",
        sendingAllAnd(
            DataTransferCodec.encodeMessage(
                new ReadDataMessage.Failed(Refusal.network("the disk fails")))));
  }

  @Test
  void nonsenseIsNotCopied() {
    assertNotCopied("malformed data", sendingAllAnd(Bytes.fromHex("0909")));
    assertNotCopied("before accepting the request", sending(item(new DataItem.Done(0))));
    DataItem.Frame record = RECORDS.getFirst();
    Bytes cut = record.value().slice(0, 3);
    for (DataItem.Frame damaged :
        List.of(
            new DataItem.Frame(record.table(), record.key(), cut),
            new DataItem.Frame(record.table(), cut, record.value()))) {
      QueuedFrames database = sending(STORED);
      String problem = copy(sending(accepted(), item(damaged)), database).orElseThrow().why();
      assertTrue(problem.contains("malformed data"), problem);
      assertEquals(List.of(), database.sent());
    }
  }

  @Test
  void recordsOfOtherShardsAreNotHandedOn() {
    QueuedFrames database = sending(STORED);
    String problem =
        copy(sending(accepted(), item(OF_ANOTHER_SHARD)), database).orElseThrow().why();
    assertTrue(problem.contains("of another shard"), problem);
    assertEquals(List.of(), database.sent());
  }

  @Test
  void whatASourceSaysIsCutAndHasNoControlCharacters() {
    ShardReader.Miss miss =
        new ShardReader.Miss("\u001b[2Jbell\u0007" + "x".repeat(1_000), FailureKind.FAILED);
    assertTrue(miss.why().startsWith(" [2Jbell xxx"), miss.why());
    assertEquals(200, miss.why().length());
  }

  @Test
  void aFullDiskDoesNotEndACopyWhoseSourceWasReadToTheEnd() throws Exception {
    ShardCopy copy = copy(SHARDS, OptionalInt.of(0), 0);
    QueuedFrames full = sending(DataTransferCodec.encodeOutcome(Optional.of(Refusal.diskFull())));
    RpcLink source = FakeLink.streaming(sendingAllAnd(item(new DataItem.Done(3))));

    assertFalse(
        copier(FakeLink.streaming(full))
            .runPass(
                copy, copy.passes().getFirst(), source, SHARDS, VERSION, ShardCopier.Target.OURS));
  }

  @Test
  void ourDatabasesRefusalEndsEverything() {
    Bytes refusal =
        DataTransferCodec.encodeOutcome(Optional.of(Refusal.network("the disk is full")));
    QueuedFrames atOnce = sending(refusal).takingOnly(1);
    TransferException early =
        assertThrows(
            TransferException.class, () -> copy(sendingAllAnd(item(new DataItem.Done(3))), atOnce));
    assertTrue(early.toString().contains("the disk is full"), early::toString);
    TransferException late =
        assertThrows(
            TransferException.class,
            () -> copy(sendingAllAnd(item(new DataItem.Done(3))), sending(refusal)));
    assertTrue(late.toString().contains("the disk is full"), late::toString);
    assertThrows(
        TransferException.class,
        () -> copy(sendingAllAnd(item(new DataItem.Done(3))), sending().breaking()));
  }

  @Test
  void aPartialCopyAsksForWhatAnIncompleteDatabaseHasAndStoresItsOldValues() throws Exception {
    ShardTransfer refill =
        new ShardTransfer(SHARDS.ranges(), OptionalInt.empty(), List.of(1, 2, 3, 4));
    ShardCopy copy =
        new ShardCopy(
            new TransferSchedule.Attempt(1, refill, List.of(1), true, List.of()),
            STATUS,
            _ -> STATUS,
            /* isNative= */ true,
            TestNetwork.NOW_SECONDS + 2 * 86_400);
    QueuedFrames source = sendingAllAnd(item(new DataItem.Done(3)));
    QueuedFrames database = sending(STORED);

    copier(FakeLink.streaming(database))
        .runPass(
            copy,
            copy.passes().getFirst(),
            FakeLink.streaming(source),
            SHARDS,
            VERSION,
            ShardCopier.Target.OURS);

    assertEquals(1, copy.passes().size(), "nothing is swept");
    assertTrue(DataTransferCodec.decodeRequest(source.sent().getFirst()).allowsIncomplete());
    assertEquals(RECORDS.size() + 1, database.sent().size());
  }

  private static FakeLink referenceDatabase(FrameStream writes) {
    return answering(FakeLink.streaming(writes).target(), new RepairReply.Unsupported(), writes);
  }

  private static FakeLink answering(LinkTarget target, RepairReply status, FrameStream transfer) {
    return new FakeLink(target) {
      @Override
      public void call(RpcMethod method, Bytes request, Deadline deadline, CallOutcome outcome) {
        outcome.answered(RepairCodec.encodeReply(status));
      }

      @Override
      public FrameStream open(RpcMethod method, Deadline deadline) {
        return method.equals(StorageMethod.FORGET) ? sending() : transfer;
      }
    };
  }

  @Test
  void aJoinersDatabaseInheritsTheLossOfItsSource() {
    List<RepairRequest> toDatabase = new ArrayList<>();
    FakeLink database =
        new FakeLink(FakeLink.streaming(sending()).target()) {
          @Override
          public void call(
              RpcMethod method, Bytes request, Deadline deadline, CallOutcome outcome) {
            toDatabase.add(RepairCodec.decodeRequest(request));
            outcome.answered(RepairCodec.encodeReply(STATUS));
          }
        };
    RepairReply afterLoss = STATUS.withOrigin(Optional.empty(), new Provenance(7, 0, 0));
    ShardCopier copier =
        copier(database, new FakeTransport(node -> answering(node, afterLoss, sendingNothing())));
    ShardTransfer join = new ShardTransfer(SHARDS.ranges(), OptionalInt.of(0), List.of(1, 2, 3, 4));

    assertEquals(Optional.empty(), run(copier, new Attempt(1, join, List.of(0))));

    assertEquals(new RepairRequest.InheritLoss(7), toDatabase.getLast());
  }

  /** One source has the value. Without the reference's vote, it may have had a majority. */
  @Test
  void aRebuildReadsAnUndecidedRecordFromAReplicaThatSendsNoShards() {
    FakeLink database =
        new FakeLink(FakeLink.streaming(sending()).target()) {
          @Override
          public void call(
              RpcMethod method, Bytes request, Deadline deadline, CallOutcome outcome) {
            outcome.answered(RepairCodec.encodeReply(STATUS));
          }

          @Override
          public FrameStream open(RpcMethod method, Deadline deadline) {
            return sendingNothing();
          }
        };
    List<RpcMethod> reads = new ArrayList<>();
    AtomicInteger exportCount = new AtomicInteger();
    ShardCopier copier =
        copier(
            database,
            new FakeTransport(node ->
                new FakeLink(node) {
                  @Override
                  public void call(
                      RpcMethod method, Bytes request, Deadline deadline, CallOutcome outcome) {
                    if (method.equals(StorageMethod.REPAIR)) {
                      outcome.answered(RepairCodec.encodeReply(STATUS));
                    } else {
                      reads.add(method);
                      outcome.answered(
                          StorageCodec.encodeResponse(
                              StorageResponse.of(new Answer.Found(Optional.empty()))));
                    }
                  }

                  @Override
                  public FrameStream open(RpcMethod method, Deadline deadline) {
                    boolean isFirstSource = exportCount.getAndIncrement() % 3 == 0;
                    return isFirstSource
                        ? sending(accepted(), item(liveRecord()), item(new DataItem.Done(1)))
                        : sendingNothing();
                  }
                }));
    ShardTransfer lost =
        new ShardTransfer(SHARDS.ranges(), OptionalInt.empty(), List.of(1, 2, 3, 4));

    assertEquals(Optional.empty(), run(copier, new Attempt(1, lost, List.of(1, 2, 3))));

    assertEquals(List.of(StorageMethod.GET), reads);
  }

  private static DataItem.Frame liveRecord() {
    return DataItem.Frame.of(
        RECORDS.getFirst().recordKey(),
        StoredRecord.value(Bytes.utf8("value"), Expiration.NEVER, new RecordVersion(1)));
  }

  private static QueuedFrames sendingNothing() {
    return sending(accepted(), item(new DataItem.Done(0)));
  }

  private static Optional<ShardCopier.Failure> run(ShardCopier copier, Attempt attempt) {
    ClusterView view = new TestNetwork().view();
    copier.follow(view);
    return copier.copy(new MigrationEffect.Copy(1, attempt, VERSION), view);
  }

  /** The source has missed a write, and has then got its TTL change. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTtlChangeWithoutAValueIsCopiedOnlyIntoOurDatabase(boolean isOurs) {
    DataItem ttlChange =
        DataItem.Frame.of(
            RECORDS.getFirst().recordKey(),
            StoredRecord.bareExpiration(
                new Expiration(TestNetwork.NOW_SECONDS + 600), TestNetwork.VERSION));
    QueuedFrames source =
        sending(
            DataTransferCodec.encodeMessage(new ReadDataMessage.Accepted(true)),
            item(ttlChange),
            item(RECORDS.getLast()),
            item(new DataItem.Done(2)));
    QueuedFrames writes = sending(STORED);
    FakeLink database =
        isOurs
            ? answering(FakeLink.streaming(writes).target(), STATUS, writes)
            : referenceDatabase(writes);
    ClusterView view = new TestNetwork().view();
    ShardCopier copier =
        copier(database, new FakeTransport(node -> answering(node, STATUS, source)));
    copier.follow(view);
    ShardTransfer join = new ShardTransfer(SHARDS.ranges(), OptionalInt.of(0), List.of(1, 2, 3, 4));

    var effect = new MigrationEffect.Copy(1, new Attempt(1, join, List.of(0)), VERSION);
    assertEquals(Optional.empty(), copier.copy(effect, view));

    assertEquals(
        isOurs
            ? List.of(ttlChange, RECORDS.getLast(), new DataItem.Done(2))
            : List.of(RECORDS.getLast(), new DataItem.Done(1)),
        writes.sent().stream().map(DataTransferCodec::decodeItem).toList());
  }
}
