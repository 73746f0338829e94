package network.wcn.simulator.fault;

import java.util.List;
import java.util.SplittableRandom;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.world.SimulatedDatabase;
import network.wcn.simulator.world.SimulatedDirectory;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.SimulatedOwner;
import network.wcn.simulator.world.World;

/**
 * Loses an old record with all disks, and restores its backup only after the network has recovered.
 * The record must return. It is then deleted, and a backup from after the recovery must not bring
 * it back.
 *
 * <p>Run this last, on a healthy network. It ignores what clients have written.
 */
public final class LateRestore {
  private static final long DAY_NANOS = 86_400 * World.SECOND;

  /** No client reads this record. */
  private static final RecordKey KEY =
      new RecordKey.Single(new Namespace(OperatorId.ZERO, 1), SimulatedKeys.key(0));

  private final World world;
  private final Outages outages;
  private final SplittableRandom random;

  public LateRestore(World world, Outages outages, SplittableRandom random) {
    this.world = world;
    this.outages = outages;
    this.random = random;
  }

  /** Throws a {@link SimulationException} if the record is lost, or comes back after its delete. */
  public void run() {
    settle();
    List<SimulatedDirectory> earlier =
        world.operators.stream().map(operator -> operator.database.snapshot()).toList();
    storeEverywhere(StoredRecord.value(Bytes.utf8("old"), Expiration.NEVER, now()));
    idle(2);
    SimulatedDirectory backup = database(replicas().getFirst()).snapshot();
    loseAllDisks(earlier);
    hideTheRecovery();

    restoreOne(backup);
    idle(2);
    require(/* isLive= */ true, Guarantee.WRITES_ARE_DURABLE);

    backup = database(replicas().getFirst()).snapshot();
    storeEverywhere(StoredRecord.tombstone(now()));
    idle(4);
    restoreOne(backup);
    require(/* isLive= */ false, Guarantee.DELETED_STAYS_DELETED);
  }

  /** The owners either force empty databases online, or restore backups that lack the record. */
  private void loseAllDisks(List<SimulatedDirectory> earlier) {
    boolean restores = random.nextBoolean();
    outages.shuffledSlots().forEach(outages::switchOff);
    for (int slot : outages.shuffledSlots()) {
      database(slot).loseData(/* wipesDisk= */ true);
      if (restores) {
        database(slot).restore(earlier.get(slot));
      } else {
        database(slot).forceOnline();
      }
    }
    outages.shuffledSlots().forEach(outages::switchOn);
    settle();
  }

  /** Rebuilds or moves the replicas, so that none may be left that has had the loss itself. */
  private void hideTheRecovery() {
    if (random.nextBoolean()) {
      for (int slot : replicas()) {
        outages.switchOff(slot);
        database(slot).loseData(/* wipesDisk= */ true);
        outages.switchOn(slot);
        settle();
      }
    }
    if (random.nextBoolean()) {
      new SimulatedOwner(world).startMigration();
      settle();
    }
  }

  private void restoreOne(SimulatedDirectory backup) {
    int slot = replicas().getFirst();
    world.trace(() -> "operator " + slot + " restores a backup after the recovery");
    outages.switchOff(slot);
    database(slot).restore(backup);
    outages.switchOn(slot);
    settle();
  }

  private void require(boolean isLive, Guarantee guarantee) {
    for (int slot : replicas()) {
      var stored = database(slot).store.read(KEY);
      if (stored.filter(record -> record.isLive(world.clocks.unixSeconds())).isPresent()
          != isLive) {
        throw new SimulationException(
            guarantee, "after a late restore, operator " + slot + " has " + stored);
      }
    }
  }

  private void storeEverywhere(StoredRecord record) {
    for (int slot : replicas()) {
      database(slot).loadIgnoringSpace(List.of(new SimulatedDatabase.ExportedRecord(KEY, record)));
    }
  }

  /** Waits until all rebuilds and migrations have ended. */
  private void settle() {
    for (int waits = 0; waits == 0 || isCopying(); waits++) {
      if (waits == Recovery.MAX_REBUILD_WAITS) {
        throw new SimulationException(Guarantee.REDUNDANCY_RETURNS, "copying does not end");
      }
      world.wake();
      world.pass(Recovery.SETTLING_NANOS);
    }
  }

  private boolean isCopying() {
    return world.isRebuilding() || world.chain.view().migration().isRunning();
  }

  private void idle(int days) {
    world.markIdleFor(days * DAY_NANOS);
    world.pass(days * DAY_NANOS);
    world.operators.forEach(operator -> operator.database.compact());
  }

  private RecordVersion now() {
    return new RecordVersion(world.clocks.unixNanos() / 1_000);
  }

  private List<Integer> replicas() {
    return world.chain.keyspacesInUse().getFirst().replicas(ShardId.of(KEY.key())).slots();
  }

  private SimulatedDatabase database(int slot) {
    return world.operator(slot).database;
  }
}
