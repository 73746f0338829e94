package network.wcn.simulator;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.simulator.fault.FaultPool;
import network.wcn.simulator.fault.Recovery;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.workload.RecordModel;
import network.wcn.simulator.workload.RecordModel.State;
import network.wcn.simulator.world.SimulatedNode;
import network.wcn.simulator.world.World;

/**
 * Checks the bound that docs/use/nearest-reads.md states, with nearest reads at every node in the
 * seconds after a fault or a write.
 */
final class NearestReadProbe {
  private static final int ROUNDS = 12;

  private static final long MAX_STALE_NANOS = 10 * World.SECOND;

  /**
   * The bound for a write that no coordinator has reported: full repair is due after 12 hours, and
   * an idle simulation starts it up to two hours late.
   */
  private static final long MAX_UNTOLD_NANOS = 15 * 3_600 * World.SECOND;

  private final World world;
  private final FaultPool faults;
  private final SplittableRandom random;
  private final List<RecordModel> records;

  NearestReadProbe(World world, FaultPool faults, List<RecordModel> records) {
    this.world = world;
    this.faults = faults;
    this.records = records;
    this.random = world.splitConditionRandom();
  }

  /**
   * Runs {@code writes}, often during an outage so brief that only their coordinators notice it,
   * and reads afterwards.
   */
  void runAfter(Runnable writes) {
    int slot = random.nextInt(world.operators.size());
    if (faults.availableSinceNanos(slot) != Long.MAX_VALUE && random.nextBoolean()) {
      world.partition(slot);
      world.after(
          random.nextLong(World.SECOND, 8 * World.SECOND), () -> world.network.reconnect(slot));
    }
    writes.run();
    world.wakeRepairs();
    world.pass(MAX_STALE_NANOS / 2);
    run();
  }

  void run() {
    for (int round = 0; round < ROUNDS; round++) {
      world.wakeRepairs();
      world.nodes().forEach(node -> records.forEach(record -> read(node, record)));
      world.pass(World.SECOND / 2);
    }
    world.pass(Recovery.SETTLING_NANOS);
  }

  private void read(SimulatedNode node, RecordModel record) {

    Optional<State> expected = record.certainState();
    if (expected.isEmpty() || mayBeMissed(record, node.slot)) {
      return;
    }
    node.readLocally(
        drawRead(record.key),
        response -> {
          if (response instanceof StorageResponse.Succeeded(Answer answer, _)
              && record.certainState().equals(expected)
              && !matches(recordIn(answer), expected.get())) {
            throw new SimulationException(
                Guarantee.NEAREST_READS_ARE_RECENT,
                "operator %d returns %s for %s, not %s"
                    .formatted(node.slot, recordIn(answer), record.key, expected.get()));
          }
        });
  }

  private Operation drawRead(RecordKey key) {
    if (!world.chain.isFinalized() || random.nextBoolean()) {
      return new Operation.Get(key);
    }
    return new Operation.ReadKey(
        new KeySelection(
            new MapKey(key.namespace(), key.key()),
            key instanceof RecordKey.Field field ? List.of(field.field()) : List.of(),
            /* hasValues= */ true,
            /* leadingCount= */ 0,
            /* probes= */ false));
  }

  private static Optional<LiveRecord> recordIn(Answer answer) {
    return answer instanceof Answer.Snapshot(var snapshot)
        ? snapshot.named().getLast()
        : ((Answer.Found) answer).record();
  }

  private boolean mayBeMissed(RecordModel record, int slot) {
    long writtenNanos = record.establishedNanos();
    long ageNanos = world.nowNanos() - writtenNanos;
    if (ageNanos <= MAX_STALE_NANOS) {
      return true;
    }
    long availableSinceNanos = faults.availableSinceNanos(slot);
    boolean hasReturnedSince =
        availableSinceNanos != Long.MAX_VALUE && writtenNanos < availableSinceNanos;
    return !hasReturnedSince
        && ageNanos <= MAX_UNTOLD_NANOS
        && world.untoldWrites.includes(slot, ShardId.of(record.key.key()), writtenNanos);
  }

  private boolean matches(Optional<LiveRecord> found, State expected) {
    return found
        .map(live -> new State(live.value(), live.expiration()).equals(expected))
        .orElse(!expected.isSurelyLive(world.clocks.unixSeconds()));
  }
}
