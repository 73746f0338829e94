package network.wcn.domain.atomic.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.disk.DiskBudget;
import network.wcn.domain.dispatch.Coordinations;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.MapDraft;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaClocks;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.ReplicatedMap;
import network.wcn.domain.replication.coordination.SteppedRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Once an atomic read has seen a lease as expired, no update that saw it live takes effect. */
class FinalExpiryTest {
  private static final Bytes LEASE = Bytes.utf8("lease");
  private static final Bytes DATA = Bytes.utf8("data");
  private static final Bytes OTHER = Bytes.utf8("other");
  private static final int TTL_SECONDS = 2;

  private final ReplicatedMap hash = new ReplicatedMap();

  FinalExpiryTest() {
    hash.replicas.replicaCount = 3;
    hash.update(map -> {
      map.field(LEASE).set(Bytes.utf8("holder"), hash.in(TTL_SECONDS));
      map.field(DATA).set(Bytes.utf8("old"), Expiration.NEVER);
      map.field(OTHER).set(Bytes.empty(), Expiration.NEVER);
    });
  }

  /** A read that names no live field scans the map, so every write affects it. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWriteUnderALeaseDoesNotAppearAfterReadsHaveSeenTheLeaseEnd(boolean namesLiveField) {
    interruptBeforeCommit(writeUnderLease());
    hash.replicas.now += TTL_SECONDS + 1;

    assertThat(namesLiveField ? hasLeaseBeside(OTHER) : hasLease()).isFalse();
    String afterLease = data();
    hash.update(map -> map.field(OTHER).delete());

    assertThat(data()).isEqualTo(afterLease);
  }

  /** Replicas that differ make the read take a ballot. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oneFastClockDoesNotEndALeaseThatTheOthersCanRenew(boolean replicasDiffer) {
    hash.replicas.now += TTL_SECONDS;
    hash.replicas.clocksAheadMillis.put(0, 400);
    KeyDraft renewal = renewal();
    if (replicasDiffer) {
      hash.replicas.store(
          ReplicatedMap.KEY.field(DATA),
          StoredRecord.value(Bytes.utf8("old"), Expiration.NEVER, hash.clientTime()),
          0);
    }

    boolean wasLive = hasLeaseBeside(DATA);
    hash.replicas.stop(0);

    assertThat(hash.store(renewal)).isTrue();
    assertThat(wasLive).isTrue();
  }

  @Test
  void aReadOnFullDisksFailsIfTheLeaseMayStillBeRenewed() {
    SteppedRequest renewal = SteppedRequest.update(hash, 2, renewal(), List.of(0, 1, 2));
    renewal.deliverTo(0, 1, 0); // Two promises, and the first accept.
    hash.replicas.now += TTL_SECONDS + 1;
    fillDisks(DiskBudget.Level.NO_WRITES);

    var read = new Operation.ReadKey(Wanted.fields(List.of(LEASE)).selectionOf(ReplicatedMap.KEY));
    var response = hash.replicas.run(read, context -> Coordinations.of(read, context));
    hash.replicas.diskLevels.clear();

    assertThat(hasLease()).isTrue();
    assertThat(response).isEqualTo(StorageResponse.of(Refusal.diskFull()));
  }

  @Test
  void anExpiredLeaseIsReadableOnFullDisksThatDiffer() {
    hash.replicas.now += TTL_SECONDS + 1;
    IntStream.range(0, 2)
        .forEach(replica ->
            hash.replicas.store(
                ReplicatedMap.KEY.field(LEASE),
                StoredRecord.value(Bytes.utf8("plain"), hash.in(-1), hash.clientTime()),
                replica));
    fillDisks(DiskBudget.Level.DELETES_OF_STORED_VALUES);

    assertThat(hasLease()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anExpiryThatWasReadStaysAfterAllClocksAreSetBack(boolean isOfWholeMap) {
    if (isOfWholeMap) {
      hash.update(map -> map.expire(hash.in(1)));
    }
    KeyDraft renewal = renewal();
    hash.replicas.now += TTL_SECONDS + 1;
    assertThat(hasLease()).isFalse();

    hash.replicas.now -= TTL_SECONDS + 1;

    assertThat(hash.store(renewal)).isFalse();
    assertThat(hasLease()).isFalse();
    assertThat(hash.hget("lease")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"delete after listing", "find no map", "replace", "create a set"})
  void aKeyThatWasEndedHasNoExpiredFieldsAfterAllClocksAreSetBack(String ending) {
    if (!ending.equals("delete after listing")) {
      hash.update(map -> List.of(DATA, OTHER).forEach(name -> map.field(name).delete()));
    }
    hash.replicas.now += TTL_SECONDS + 40;
    switch (ending) {
      case "delete after listing" ->
          hash.update(map -> {
            assertThat(map.names()).hasSize(2);
            map.delete();
          });
      case "find no map" -> assertThat(hash.read(MapDraft::exists)).isFalse();
      case "replace" ->
          assertThat(hash.store(onEmptyKey(draft -> draft.replace(DATA, Expiration.NEVER))))
              .isTrue();
      default ->
          assertThat(hash.store(onEmptyKey(draft -> draft.map().addMember(DATA, Expiration.NEVER))))
              .isTrue();
    }

    hash.replicas.now -= TTL_SECONDS + 40;

    assertThat(hash.hget("lease")).isEmpty();
  }

  /** Runs a function on the guess that the key does not exist, so that no read comes first. */
  private KeyDraft onEmptyKey(Consumer<KeyDraft> function) {
    ReplicatedMap empty = new ReplicatedMap();
    empty.replicas.now = hash.replicas.now;
    KeyDraft draft = empty.draft(Wanted.WHOLE_MAP, _ -> {});
    function.accept(draft);
    return draft;
  }

  @Test
  void anExpiryThatAScanHasSeenStaysForSlightlySlowerClocks() {
    KeyDraft renewal = renewal();
    hash.replicas.now += TTL_SECONDS;
    IntStream.range(0, 2).forEach(replica -> hash.replicas.clocksAheadMillis.put(replica, 300));
    assertThat(hash.read(MapDraft::names)).doesNotContain(LEASE);

    hash.replicas.clocksAheadMillis.clear();

    assertThat(hash.store(renewal)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"0, 40000", "1, 40000", "0, 86400000", "0, -40000", "1, -86400000"})
  void oneWrongClockNeitherEndsNorProlongsALease(int replica, int aheadMillis) {
    hash.replicas.clocksAheadMillis.put(replica, aheadMillis);
    hash.replicas.coordinatorAheadMillis = replica == 0 ? aheadMillis : 0;
    assertThat(hasLease()).isTrue();

    hash.replicas.now += TTL_SECONDS + 1;

    assertThat(hasLease()).isFalse();
  }

  @Test
  void aReadFailsIfTheOnlyTwoClocksAreMinutesApart() {
    hash.replicas.clocksAheadMillis.put(0, 600_000);
    hash.replicas.stop(2);
    var read = new Operation.ReadKey(Wanted.fields(List.of(LEASE)).selectionOf(ReplicatedMap.KEY));

    assertThat(hash.replicas.run(read, context -> Coordinations.of(read, context)))
        .isEqualTo(StorageResponse.of(ReplicaClocks.DISAGREEMENT));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSlightlySlowClockAmongTheOnlyTwoProlongsNoLease(boolean renews) {
    KeyDraft renewal = renewal();
    hash.replicas.stop(2);
    hash.replicas.now += TTL_SECONDS;
    hash.replicas.clocksAheadMillis.putAll(Map.of(0, 100, 1, -100));

    assertThat(renews ? hash.store(renewal) : hasLease()).isFalse();
  }

  private void fillDisks(DiskBudget.Level level) {
    IntStream.range(0, 3).forEach(replica -> hash.replicas.diskLevels.put(replica, level));
  }

  private KeyDraft renewal() {
    return hash.draft(Wanted.NOTHING, map -> map.field(LEASE).expire(hash.in(600)));
  }

  private KeyDraft writeUnderLease() {
    return hash.draft(
        Wanted.NOTHING,
        map -> {
          assertThat(map.field(LEASE).exists()).isTrue();
          map.field(DATA).set(Bytes.utf8("new"), Expiration.NEVER);
        });
  }

  private void interruptBeforeCommit(KeyDraft draft) {
    hash.replicas.isLost =
        ask ->
            ask.request() instanceof ReplicaRequest.Commit
                || (ask.request() instanceof ReplicaRequest.Accept accept
                    && accept.completesQuorum());
    assertThat(hash.store(draft)).isFalse();
    hash.replicas.isLost = _ -> false;
  }

  private boolean hasLease() {
    return hash.draft(Wanted.fields(List.of(LEASE)), _ -> {}).map().field(LEASE).exists();
  }

  private boolean hasLeaseBeside(Bytes name) {
    return hash.draft(Wanted.fields(List.of(LEASE, name)), _ -> {}).map().field(LEASE).exists();
  }

  private String data() {
    return hash.draft(Wanted.fields(List.of(DATA)).and(Wanted.VALUES), _ -> {})
        .map()
        .field(DATA)
        .value()
        .orElseThrow()
        .toUtf8();
  }
}
