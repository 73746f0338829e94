package network.wcn.domain.replication.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.MapDraft;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.Placements;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.transfer.BackupCopy;
import network.wcn.harness.Seeds;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backs up a map while it changes, and restores it. */
class BackedUpMapTest {
  /** Too large for one purge. */
  private static final int SIZE = 1_100;

  private static final long DAY = 86_400;
  private static final ShardSet SHARD =
      ShardSet.ALL.filter(ShardId.of(ReplicatedMap.KEY.key())::equals);

  private final ReplicatedMap hash = new ReplicatedMap();
  private final ReplicatedMap restored = new ReplicatedMap();

  private int stepCount;
  private boolean isRefused;

  @BeforeEach
  void useThreeReplicas() {
    hash.replicas.replicaCount = 3;
  }

  @Test
  void aStepIsNotRestoredWithoutTheOneThatItsSourceHasMissed() {
    backUp(
        Set.of(),
        (pass, source) -> {
          if (pass == 0 && source == 2) {
            // A step completes the one before it, so the source lacks only the first.
            stepWithout(2);
            stepWithout(2);
            stepWithout(0);
          }
        });

    assertThat(restoredSteps()).isEqualTo(3);
  }

  @Test
  void aStepThatOnlyAReadHasSpreadIsRestoredWhole() {
    hash.replicas.replicaCount = 5;
    stepWithout(4);
    // All but the replica that is down have accepted the step, and not committed it.
    List.of(1, 2, 3)
        .forEach(replica -> hash.replicas.stores.get(replica).remove(ReplicatedMap.field("b1")));

    backUp(Set.of(0), (_, _) -> {});

    assertThat(restoredSteps()).isOne();
  }

  @Test
  void aMapWhoseReplicasAgreeIsReadOnce() {
    stepWithout(2);

    assertThat(backUp(Set.of(), (_, _) -> {})).isOne();
  }

  @Test
  void plainWritesThatNeverPauseDoNotHoldUpABackup() {
    stepWithout(2);

    int passes =
        backUp(Set.of(), (pass, source) -> hash.hset("plain " + pass + source, Expiration.NEVER));

    assertThat(passes).isEqualTo(3);
  }

  @Test
  void aKeyThatHasAStepBeforeEveryReadIsRefused() {
    backUp(Set.of(), (_, source) -> stepWithout(source));
    assertThat(isRefused).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void whicheverStepsTheSourcesMissTheRestoredMapIsOneThatHasExisted(int replicaCount) {
    long seed = Seeds.first(1);
    SplittableRandom random = new SplittableRandom(seed);
    hash.replicas.replicaCount = replicaCount;
    for (int round = 0; round < 50; round++) {
      Stream.of(hash, restored).forEach(map -> map.replicas.stores.forEach(Map::clear));
      stepCount = 0;
      stepWithout(random.nextInt(replicaCount));

      backUp(
          random.nextBoolean() ? Set.of() : Set.of(random.nextInt(replicaCount)),
          (_, _) -> {
            for (int steps = random.nextInt(3) == 0 ? 4 : 0; steps > 0; steps--) {
              stepWithout(random.nextInt(replicaCount));
            }
          });

      assertThat(isRefused).as("seed %d", seed).isFalse();
      assertThat(restoredSteps()).as("seed %d", seed).isPositive();
    }
  }

  /** Runs a step that adds two fields, and that one replica misses. */
  private void stepWithout(int replica) {
    stepCount++;
    hash.replicas.stop(replica);
    hash.update(map ->
        Stream.of("a", "b")
            .forEach(name -> map.field(name + stepCount).set(Bytes.utf8("v"), Expiration.NEVER)));
    hash.replicas.stop();
  }

  /** Returns how many steps the restored map has, and fails unless it has just the first ones. */
  private long restoredSteps() {
    long steps = (restored.hcard() + 1) / 2;
    for (int step = 1; step <= steps; step++) {
      assertThat(restored.hget("a" + step)).as("step %d of %d", step, steps).isPresent();
      assertThat(restored.hget("b" + step)).as("step %d of %d", step, steps).isPresent();
    }
    return steps;
  }

  @Test
  void aDeletedMapStaysDeletedIfTheLastSourceHasMissedAPartOfItsPurge() {
    hash.fill(SIZE, Expiration.NEVER);
    hash.update(MapDraft::delete);
    hash.replicas.now += 300;
    loseNextCommitTo(2);

    backUpDuringPurge();

    assertThat(restoredSizeAfterGc()).isZero();
  }

  @Test
  void anExpiredMapStaysExpiredIfTheLastSourceHasMissedAPartOfItsPurge() {
    hash.fill(SIZE, Expiration.NEVER);
    hash.update(map -> map.expire(hash.in(10)));
    hash.replicas.now += 4_000;
    loseNextCommitTo(2);

    backUpDuringPurge();

    assertThat(restoredSizeAfterGc()).isZero();
  }

  @Test
  void aMapThatWasWrittenAgainKeepsOnlyItsNewField() {
    hash.fill(SIZE, Expiration.NEVER);
    hash.update(MapDraft::delete);
    hash.replicas.now += 300;
    hash.hset("f0", Expiration.NEVER);

    backUpDuringPurge();

    assertThat(restoredSizeAfterGc()).isOne();
  }

  @Test
  void aPurgedMapLeavesNothingInTheRestoredNetwork() {
    hash.fill(SIZE, Expiration.NEVER);
    hash.update(MapDraft::delete);
    hash.replicas.now += 300;

    backUpDuringPurge();

    assertThat(restoredSizeAfterGc()).isZero();
    assertThat(restored.replicas.stores.getFirst()).isEmpty();
  }

  private void loseNextCommitTo(int replica) {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    hash.replicas.isLost =
        ask ->
            ask.replica() == replica
                && ask.request() instanceof ReplicaRequest.Commit
                && isFirst.getAndSet(false);
  }

  private void backUpDuringPurge() {
    backUp(
        Set.of(),
        (pass, source) -> {
          if (pass == 0 && source == 2) {
            hash.purge();
          }
        });
  }

  /**
   * Calls {@code beforeRead} with the index of the pass and the source, and returns how many passes
   * it took.
   */
  @CanIgnoreReturnValue
  private int backUp(Set<Integer> down, BiConsumer<Integer, Integer> beforeRead) {
    List<Integer> slots = IntStream.range(0, hash.replicas.replicaCount).boxed().toList();
    Keyspace keyspace = Keyspace.of(Placements.unlabelled(slots.size(), slots), SHARD);
    BackupCopy backup = new BackupCopy(SHARD, hash.replicas.now);
    int pass = 0;
    for (; !backup.isDone() && !backup.isStuck(); pass++) {
      for (int source : backup.beginPass(keyspace, down).orElseThrow().sources().keySet()) {
        beforeRead.accept(pass, source);
        hash.replicas
            .stores
            .get(source)
            .forEach((key, record) ->
                backup.toStore(source, key, record).ifPresent(kept -> restore(key, kept)));
      }
      backup.endPass();
    }
    isRefused = backup.isStuck();
    backup.completions().forEach(this::restore);
    return pass;
  }

  private void restore(RecordKey key, StoredRecord record) {
    restored.replicas.store(key, record, 0, 1, 2, 3, 4);
  }

  private long restoredSizeAfterGc() {
    restored.replicas.now = hash.replicas.now + 2 * DAY;
    restored.purge();
    restored.replicas.now += 2 * DAY;
    restored.compact();
    return restored.hcard();
  }
}
