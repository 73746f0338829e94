package network.wcn.domain.atomic.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.atomic.log.KeyLog;
import network.wcn.domain.draft.MapDraft;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.coordination.ReplicatedMap;
import network.wcn.domain.replication.coordination.VotingReplicas;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An update of two fields applies whole or not at all, however long a replica stays away. */
class InterruptedUpdateTest {
  private static final long HOUR = 3_600;
  private static final long DAY = 24 * HOUR;

  private final ReplicatedMap hash = new ReplicatedMap();
  private final VotingReplicas replicas = hash.replicas;

  InterruptedUpdateTest() {
    replicas.replicaCount = 3;
    replicas.gcHorizonSeconds = replicas.now;
    hash.update(map -> setBoth(map, "old"));
  }

  @ParameterizedTest
  @ValueSource(longs = {60, 3 * HOUR, 30 * DAY})
  void anUpdateThatOnlyAnAbsentReplicaHasCommittedIsCompletedByTheNextOne(long awaySeconds) {
    interruptAfterOneCommit();
    pass(awaySeconds);

    hash.update(map -> set(map, "a", valueOf(map, "a") + "+"));
    repair();

    assertThat(both()).containsExactly("new+", "new");
  }

  @Test
  void aHorizonFromAClockThatWasAheadEndsNoLogEarly() {
    interruptAfterOneCommit();
    pass(3 * HOUR);
    replicas.gcHorizonSeconds = replicas.now + 2 * DAY;

    hash.update(map -> set(map, "a", valueOf(map, "a") + "+"));
    repair();

    assertThat(both()).containsExactly("new+", "new");
  }

  @ParameterizedTest
  @ValueSource(longs = {60, 3 * HOUR, 30 * DAY})
  void anUpdateThatOnlyAnAbsentReplicaHasAcceptedIsVoidAfterTheNextOne(long awaySeconds) {
    replicas.isLost = ask -> ask.replica() != 0 && ask.request() instanceof ReplicaRequest.Accept;
    assertThat(hash.store(hash.draft(Wanted.NOTHING, map -> setBoth(map, "new")))).isFalse();
    replicas.stop(0);
    pass(1);
    hash.update(map -> set(map, "a", valueOf(map, "a") + "+"));
    pass(awaySeconds);

    repair();
    hash.update(map -> set(map, "c", ""));

    assertThat(both()).containsExactly("old+", "old");
  }

  @Test
  void aLogThatOutlivesTheTombstoneOfALaterDeleteRevivesNothing() {
    StoredRecord log =
        Objects.requireNonNull(replicas.stores.getFirst().get(KeyLog.stateKey(ReplicatedMap.KEY)));
    replicas.store(ReplicatedMap.field("b"), StoredRecord.tombstone(hash.clientTime()), 0, 1, 2);
    replicas.gcHorizonSeconds += 2 * DAY;
    pass(2 * DAY);
    assertThat(replicas.stores).noneMatch(store -> store.containsValue(log));
    replicas.store(KeyLog.stateKey(ReplicatedMap.KEY), log, 0);

    hash.update(map -> set(map, "c", ""));

    assertThat(both()).containsExactly("old", "none");
  }

  @Test
  void aLateCompletionDoesNotWaitForAValueThatHasExpired() {
    hash.update(map -> map.field("lease").set(Bytes.empty(), hash.in(60)));
    replicas.isLost = ask -> ask.replica() != 0 && ask.request() instanceof ReplicaRequest.Accept;
    assertThat(
            hash.store(
                hash.draft(
                    Wanted.NOTHING,
                    map -> {
                      map.field("lease").expire(hash.in(DAY));
                      setBoth(map, "new");
                    })))
        .isFalse();
    replicas.stop(2);
    pass(3 * HOUR);

    hash.update(map -> set(map, "c", ""));

    assertThat(both()).containsExactly("new", "new");
  }

  /** Only replica 2 commits an update, and then stops. */
  private void interruptAfterOneCommit() {
    replicas.isLost =
        ask ->
            (ask.replica() == 1 && ask.request() instanceof ReplicaRequest.Accept)
                || ask.request() instanceof ReplicaRequest.Commit;
    assertThat(hash.store(hash.draft(Wanted.NOTHING, map -> setBoth(map, "new")))).isFalse();
    replicas.stop(2);
  }

  /** Lets time pass, and then runs GC. */
  private void pass(long seconds) {
    replicas.now += seconds;
    GcCutoff cutoff = new GcCutoff(replicas.now, replicas.gcHorizonSeconds);
    for (var store : replicas.stores) {
      store
          .values()
          .removeIf(record -> cutoff.verdictOn(record.header()) == Retention.Verdict.REMOVE);
      store.replaceAll((_, record) ->
          cutoff.verdictOn(record.header()) == Retention.Verdict.DROP_PAYLOAD
              ? StoredRecord.of(record.header().withoutPayload())
              : record);
    }
  }

  /** Starts all replicas, and spreads their records as a full repair does. */
  private void repair() {
    replicas.stop();
    replicas.stores.stream()
        .flatMap(store -> store.entrySet().stream())
        .filter(entry -> !entry.getKey().namespace().equals(Namespace.OF_BALLOTS))
        .toList()
        .forEach(entry -> replicas.store(entry.getKey(), entry.getValue(), 0, 1, 2));
  }

  private List<String> both() {
    return hash.read(map -> Stream.of("a", "b").map(name -> valueOf(map, name)).toList());
  }

  private static void setBoth(MapDraft map, String value) {
    set(map, "a", value);
    set(map, "b", value);
  }

  private static void set(MapDraft map, String name, String value) {
    map.field(name).set(Bytes.utf8(value), Expiration.NEVER);
  }

  private static String valueOf(MapDraft map, String name) {
    return map.field(name).value().map(Bytes::toUtf8).orElse("none");
  }
}
