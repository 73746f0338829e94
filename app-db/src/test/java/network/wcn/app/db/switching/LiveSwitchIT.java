package network.wcn.app.db.switching;

import static network.wcn.app.db.switching.Mailboxes.fill;
import static network.wcn.app.db.switching.Mailboxes.key;
import static network.wcn.app.db.switching.Mailboxes.live;
import static network.wcn.app.db.switching.Mailboxes.value;
import static network.wcn.app.db.switching.Mailboxes.version;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import network.wcn.adapter.rocksdb.RocksSettings;
import network.wcn.adapter.rocksdb.RocksStoreEngine;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.app.db.store.StoreListener;
import network.wcn.app.db.switching.SwitchRequest.Action;
import network.wcn.app.db.wiring.CommandTransport;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.domain.switching.SwitchState.Phase;
import network.wcn.harness.Extended;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The phases of a switch when something goes wrong, with RocksDB and QUIC. */
@Timeout(120)
@Extended
class LiveSwitchIT {
  private final ReferenceStandIn reference = new ReferenceStandIn();
  private final RpcTransport transport = CommandTransport.open(SecretKey.random());
  private final CompletableFuture<Void> isHalfWay = new CompletableFuture<>();
  private final CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
  @TempDir private Path directory;
  private RestorableStore store;
  private LiveSwitch live;
  private volatile Optional<Release> finalized = Optional.empty();

  @BeforeEach
  void openStore() {
    RocksStoreEngine engine =
        new RocksStoreEngine(
            RocksSettings.of(1, 16 << 20, 4 << 20), WallClock.system(), Metrics.none());
    store = new RestorableStore(engine, directory, WallClock.system(), StoreListener.NONE);
    live = started();
  }

  private LiveSwitch started() {
    LiveSwitch started =
        new LiveSwitch(
            directory,
            new LocalDatabase(store, directory),
            address -> new RemoteDatabase(transport, address, WallClock.system(), Ticker.system()),
            () -> finalized.isPresent(),
            new LiveSwitch.Settings(8_192, Duration.ofMillis(1), Duration.ZERO),
            WallClock.system());
    started.resume();
    return started;
  }

  @AfterEach
  void close() {
    mayGoOn.complete(null);
    live.close();
    store.close();
    transport.close();
    reference.close();
  }

  private SwitchStatus ask(Action action) {
    return live.handle(new SwitchRequest(action, reference.address().toString(), 0));
  }

  private SwitchStatus awaitEnd() {
    return await().until(() -> ask(Action.STATUS), status -> !status.has(Phase.COPYING));
  }

  private SwitchStatus copy() {
    ask(Action.COPY).orThrow();
    return awaitEnd();
  }

  private void copyHalf(Action direction) {
    reference.halfWay(() -> {
      isHalfWay.complete(null);
      mayGoOn.join();
    });
    ask(direction).orThrow();
    ask(Action.COPY).orThrow();
    isHalfWay.join();
  }

  private static RecordKey keyOfFirstHalf() {
    return IntStream.range(0, 100)
        .mapToObj(Mailboxes::key)
        .filter(key -> ShardId.of(key.key()).index() < ShardId.COUNT / 2)
        .findFirst()
        .orElseThrow();
  }

  private Map<RecordKey, StoredRecord> liveOfOurs() {
    return live(store.export(PositionRange.ALL));
  }

  private static void assertFailed(CopyException.Kind kind, SwitchStatus status) {
    assertEquals(kind, assertThrows(CopyException.class, status::orThrow).kind());
  }

  @Test
  void aNodeThatStillCallsTheOldDatabaseFailsTheCopyAndTheNextOneBeginsAnew() {
    fill(reference, 100);
    copyHalf(Action.FROM);
    reference.write(keyOfFirstHalf(), StoredRecord.tombstone(version(2)));
    mayGoOn.complete(null);

    assertFailed(CopyException.Kind.SOURCE_CHANGED, awaitEnd());
    assertEquals(ShardId.COUNT, store.missing().count());

    reference.compact();
    assertTrue(copy().orThrow().has(Phase.COMPLETE));
    assertEquals(reference.records(), liveOfOurs());
    assertEquals(0, store.missing().count());
    assertFalse(live.isUnderWay(), "it takes part in full repair without a restart");
  }

  @Test
  void aCancelledCopyNeverTakesOverAndTheNextOneBeginsAnew() {
    fill(reference, 100);
    copyHalf(Action.FROM);

    assertTrue(ask(Action.CANCEL).has(Phase.PREPARED));
    reference.write(keyOfFirstHalf(), StoredRecord.tombstone(version(2)));
    reference.compact();
    mayGoOn.complete(null);

    assertTrue(copy().orThrow().has(Phase.COMPLETE));
    assertEquals(reference.records(), liveOfOurs());
    assertFailed(CopyException.Kind.WRONG_STEP, ask(Action.CANCEL));
  }

  @Test
  void aCopyThatLosesRecordsWhileItIsComparedNeverTakesOver() {
    fill(reference, 100);
    AtomicInteger passes = new AtomicInteger();
    reference.halfWay(() -> {
      if (passes.incrementAndGet() == 2) {
        isHalfWay.complete(null);
        mayGoOn.join();
      }
    });
    ask(Action.FROM).orThrow();
    ask(Action.COPY).orThrow();
    isHalfWay.join();

    // A new opening finds a loss, of records in the half that was compared already.
    store.forget(List.of(new PositionRange(0, Long.MAX_VALUE)));
    store.missing().markIncomplete();
    mayGoOn.complete(null);

    assertFailed(CopyException.Kind.INCOMPLETE_TARGET, awaitEnd());
    assertEquals(ShardId.COUNT, store.missing().count());
    assertTrue(copy().orThrow().has(Phase.COMPLETE));
    assertEquals(reference.records(), liveOfOurs());
  }

  @Test
  void aCopyDoesNotGoOnWithoutADeletionThatItsLostLogHeld() throws IOException {
    fill(reference, 100);
    copyHalf(Action.FROM);
    store.purge();
    StoredRecord deletion = StoredRecord.tombstone(version(2));
    store.apply(List.of(new Merge(keyOfFirstHalf(), deletion)));
    reference.write(keyOfFirstHalf(), deletion);
    reference.compact();
    live.close();
    store.close();
    mayGoOn.complete(null);
    for (Path file : FileTree.filesOf(directory)) {
      if (file.toString().endsWith(".log")) {
        Files.delete(file);
      }
    }

    openStore();

    assertFailed(CopyException.Kind.INCOMPLETE_TARGET, awaitEnd());
    assertTrue(copy().orThrow().has(Phase.COMPLETE));
    assertEquals(reference.records(), liveOfOurs());
  }

  @Test
  void aSourceThatKeepsFailingLeavesTheOldDatabaseInCharge() {
    fill(reference, 10);
    ask(Action.FROM).orThrow();
    reference.breakOffAt(_ -> true);

    SwitchStatus end = copy();

    assertFailed(CopyException.Kind.UNREACHABLE, end);
    assertTrue(end.has(Phase.PREPARED));
  }

  @Test
  void whatACancelledWayBackHasLeftIsNoTarget() {
    store.missing().release();
    copyHalf(Action.TO);

    ask(Action.CANCEL).orThrow();

    assertEquals(Optional.empty(), live.route());
    assertFailed(CopyException.Kind.WRONG_TARGET, ask(Action.TO));
  }

  @Test
  void aDatabaseThatWasReplacedAnswersNothingItselfAfterARestart() {
    store.missing().release();
    ask(Action.TO).orThrow();
    copy().orThrow();

    live.close();
    live = started();

    assertTrue(ask(Action.STATUS).has(Phase.COMPLETE));
    assertFailed(CopyException.Kind.WRONG_STEP, ask(Action.FROM));
    assertEquals(ShardId.COUNT, store.missing().count(), "nor if its file of the switch is lost");
  }

  @Test
  void aDatabaseThatWasReplacedIsNoSourceEvenIfItsServerWasKilled() {
    store.missing().release();
    ask(Action.TO).orThrow();
    copy().orThrow();

    assertThrows(CopyException.class, new LocalDatabase(store, directory)::requireComplete);
  }

  @Test
  void aFinishedSwitchIsStillCompleteAfterARestart() {
    fill(reference, 100);
    ask(Action.FROM).orThrow();
    copy().orThrow();

    live.close();
    live = started();

    assertTrue(copy().orThrow().has(Phase.COMPLETE));
    assertFailed(CopyException.Kind.WRONG_STEP, ask(Action.FROM));
  }

  @Test
  void aSwitchBackThatWasRefusedIsNotReportedAsComplete() {
    fill(reference, 100);
    ask(Action.FROM).orThrow();
    copy().orThrow();

    assertFailed(CopyException.Kind.WRONG_TARGET, ask(Action.TO));

    assertFailed(CopyException.Kind.WRONG_STEP, ask(Action.COPY));
  }

  @Test
  void aDatabaseWithRecordsIsNotReplaced() {
    store.apply(List.of(new Merge(key(0), value("precious", 1))));

    assertFailed(CopyException.Kind.WRONG_TARGET, ask(Action.FROM));
    assertFailed(CopyException.Kind.WRONG_STEP, ask(Action.COPY));
    assertEquals(Map.of(key(0), value("precious", 1)), liveOfOurs());
  }

  @Test
  void aDatabaseThatMayLackRecordsIsNotCopied() {
    assertFailed(CopyException.Kind.INCOMPLETE_SOURCE, ask(Action.TO));
  }

  @Test
  void aSwitchOfFormat1GoesOn() throws IOException {
    fill(reference, 10);
    Files.writeString(
        directory.resolve("SWITCH"),
        """
        {"format":1,"direction":"FROM_REFERENCE","phase":"PREPARED","reference":"%s","bytes_per_second":0}
        """
            .formatted(reference.address()));

    live = started();

    assertTrue(copy().orThrow().has(Phase.COMPLETE));
    assertEquals(reference.records(), liveOfOurs());
  }

  @Test
  void aDamagedFileOfASwitchKeepsTheServerFromStarting() throws IOException {
    Files.writeString(directory.resolve("SWITCH"), "");

    CopyException refusal =
        assertThrows(CopyException.class, () -> LiveSwitch.requireServable(directory));

    assertTrue(String.valueOf(refusal.getMessage()).contains("SWITCH cannot be used"));
  }

  @Test
  void aRequestThatNoServerTakesIsWithdrawn() throws IOException {
    List<String> before = FileTree.namesIn(directory);
    SwitchRequests requests = new SwitchRequests(directory);

    assertThrows(
        CopyException.class,
        () -> requests.ask(new SwitchRequest(Action.COPY), Duration.ZERO, Ticker.system()));

    assertEquals(before, FileTree.namesIn(directory));
  }

  @Test
  void theReferenceCannotReturnToAFinalizedNetwork() {
    finalized = Optional.of(ReleaseFence.OWN);

    assertThatThrownBy(ask(Action.TO)::orThrow).hasMessageContaining("is in native mode");
    assertThat(live.isUnderWay()).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"FROM", "TO"})
  void finalizingEndsARunningCopy(Action direction) {
    store.missing().release();
    copyHalf(direction);

    finalized = Optional.of(ReleaseFence.OWN);
    mayGoOn.complete(null);

    SwitchStatus end = awaitEnd();
    assertThatThrownBy(end::orThrow).hasMessageContaining("is in native mode");
    assertTrue(end.has(Phase.PREPARED));
  }
}
