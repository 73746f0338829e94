package network.wcn.simulator.fault;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ContractMigration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.simulator.workload.History;
import network.wcn.simulator.world.SimulatedDatabase;
import network.wcn.simulator.world.SimulatedDirectory;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.SimulatedNode;
import network.wcn.simulator.world.World;

/**
 * Injects outages of the whole network: all machines are switched off, and come back in any order
 * with intact, empty, copied or restored disks.
 */
public final class Outages {
  /**
   * An upper bound on the time from the first machine's start until all possible copying is done.
   */
  private static final long COPY_SECONDS = 2 * 3_600;

  private final World world;
  private final History history;
  private final SplittableRandom random;
  private final Map<Integer, SimulatedDirectory> backups = new HashMap<>();

  /** Whether operators run {@code wcn db compact --trust-clock} after a downtime. */
  private final boolean compactsFirst;

  /** The operators whose latest loss of data was a restore. */
  private final Set<Integer> restoredSlots = new HashSet<>();

  /** What a machine finds on its disk when it starts again. */
  private enum Disk {
    INTACT,
    EMPTY,
    COPIED,
    RESTORED
  }

  public Outages(World world, History history) {
    this.world = world;
    this.history = history;
    this.random = world.splitRandom();
    this.compactsFirst =
        world.conditions.runsCommands() && world.splitConditionRandom().nextBoolean();
    world.operators.forEach(operator -> backUp(operator.nodes.getFirst().slot));
  }

  public boolean compactsFirst() {
    return compactsFirst;
  }

  /** Returns the slots of all operators in a random order. */
  public List<Integer> shuffledSlots() {
    List<Integer> slots =
        new ArrayList<>(IntStream.range(0, world.operators.size()).boxed().toList());
    Collections.shuffle(slots, random);
    return slots;
  }

  /** Lets some databases make a backup in the next {@code lengthNanos}. */
  public void backUpWithin(long lengthNanos) {
    for (int slot : shuffledSlots()) {
      if (random.nextBoolean()) {
        world.after(random.nextLong(lengthNanos), () -> backUp(slot));
      }
    }
  }

  private void backUp(int slot) {
    backups.put(slot, database(slot).snapshot());
  }

  public void switchOff(int slot) {
    world.trace(() -> "operator " + slot + " is switched off");
    if (database(slot).isUp()) {
      database(slot).crash();
    }
    world.operator(slot).nodes.forEach(SimulatedNode::crash);
  }

  public void switchOn(int slot) {
    boolean wasOff = !isOn(slot);
    database(slot).restart();
    if (wasOff) {
      world.trace(
          () -> "operator " + slot + " is switched on" + (compactsFirst ? " and compacted" : ""));
      if (compactsFirst) {
        database(slot).gc.trustClock();
        database(slot).compact();
      }
    }
    world.operator(slot).nodes.forEach(SimulatedNode::restart);
  }

  /** Changes none, a few, most or all disks of a network that is off. */
  public void changeDisks() {
    int changedPercent = List.of(0, 15, 50, 100).get(random.nextInt(4));
    for (int slot : shuffledSlots()) {
      Disk disk =
          random.nextInt(100) < changedPercent ? Disk.values()[random.nextInt(1, 4)] : Disk.INTACT;
      switch (disk) {
        case INTACT -> {}
        case EMPTY, COPIED -> {
          database(slot).loseData(/* wipesDisk= */ disk == Disk.EMPTY);
          restoredSlots.remove(slot);
        }
        case RESTORED -> restore(slot);
      }
    }
    forbidReadsOfLostShards();
  }

  /** Restores the latest backup of a machine that is off. */
  public void restore(int slot) {
    world.trace(() -> "operator " + slot + " is restored");
    database(slot).restore(Objects.requireNonNull(backups.get(slot)));
    restoredSlots.add(slot);
    forbidReadsOfLostShards();
  }

  public void forceOnline(int slot) {
    world.trace(() -> "operator " + slot + " is forced online");
    database(slot).forceOnline();
    forbidReadsOfLostShards();
  }

  /**
   * Forbids reads of the shards that have no complete majority, and a replica whose owner has not
   * accepted its loss. During a migration, the new replicas may have the shard.
   */
  private void forbidReadsOfLostShards() {
    ContractMigration migration = world.chain.view().migration();
    Keyspace current = world.chain.keyspacesInUse().getFirst();
    ShardSet lost =
        SimulatedKeys.scope(world.settings)
            .filter(shard ->
                !isCurrentMajority(shard, slot -> !lacks(slot, shard))
                    && current.replicas(shard).slots().stream()
                        .anyMatch(slot -> lacks(slot, shard) && !isRestored(slot)));
    history.forbidReads(shard ->
        lost.contains(shard)
            && !migration.isRunning()
            && world.chain.view().migration().equals(migration));
  }

  public boolean isRestored(int slot) {
    return restoredSlots.contains(slot);
  }

  /**
   * Lowers the history's expectations to what the disks selected by {@code countsDisk} hold, for
   * each key where a replica has lost data.
   */
  public void lowerExpectationsToDisks(IntPredicate countsDisk) {
    long afterCopySeconds = world.clocks.unixSeconds() + COPY_SECONDS;
    for (RecordKey key : history.keys()) {
      List<ReplicaSet> replicaSets = replicaSets(ShardId.of(key.key()));
      if (replicaSets.stream().flatMap(set -> set.slots().stream()).anyMatch(this::hasLostData)) {
        history.keepOnly(
            key,
            unpurged(
                storedRecords(key, rebuildSources(replicaSets).stream().filter(countsDisk::test)),
                afterCopySeconds));
      }
    }
  }

  private static List<StoredRecord> unpurged(Stream<StoredRecord> records, long unixSeconds) {
    return records
        .filter(record ->
            record.isLive(unixSeconds) || !Retention.isDayOld(record.header(), unixSeconds))
        .toList();
  }

  private Stream<StoredRecord> storedRecords(RecordKey key, Stream<Integer> slots) {
    return slots.flatMap(slot -> database(slot).store.read(key).stream());
  }

  /**
   * Returns the replicas whose disks a rebuild has to read. A migration may end before any rebuild,
   * and then its leavers are not replicas any more. A joiner deletes what it has before it copies.
   */
  private Set<Integer> rebuildSources(List<ReplicaSet> sets) {
    ReplicaSet before = sets.getFirst();
    ReplicaSet after = sets.getLast();
    ContractMigration migration = world.chain.view().migration();
    boolean waitsForRebuild =
        before.slots().stream()
            .anyMatch(slot -> hasLostData(slot) && migration.pulling().contains(slot));
    Set<Integer> slots = new TreeSet<>();
    before.slots().stream()
        .filter(slot -> waitsForRebuild || after.contains(slot))
        .forEach(slots::add);
    after.slots().stream()
        .filter(slot ->
            database(slot)
                .transferRecord()
                .filter(record -> record.stage().migration() == migration.id() && record.isClean())
                .isPresent())
        .forEach(slots::add);
    return slots;
  }

  /**
   * Returns whether a majority of the replicas of {@code shard} matches, both before and after a
   * running migration.
   */
  public boolean isMajority(ShardId shard, IntPredicate matches) {
    return replicaSets(shard).stream().allMatch(set -> isMajority(set, matches));
  }

  public boolean isEachShardMajority(IntPredicate matches) {
    return SimulatedKeys.shards(world.settings).stream()
        .allMatch(shard -> isMajority(shard, matches));
  }

  /** Returns whether a majority of the current replicas matches, ignoring a migration. */
  public boolean isCurrentMajority(ShardId shard, IntPredicate matches) {
    return isMajority(replicaSets(shard).getFirst(), matches);
  }

  private static boolean isMajority(ReplicaSet set, IntPredicate matches) {
    return set.slots().stream().filter(matches::test).count() >= set.majority();
  }

  private List<ReplicaSet> replicaSets(ShardId shard) {
    return world.chain.keyspacesInUse().stream().map(keyspace -> keyspace.replicas(shard)).toList();
  }

  public boolean hasLostData(int slot) {
    return database(slot).lacksAnyOf(ShardSet.ALL);
  }

  /**
   * Returns whether the operator lacks a shard of which it is a current replica. Shards that it is
   * still receiving in a migration do not count.
   */
  public boolean lacksOwnShard(int slot) {
    Keyspace current = world.chain.keyspacesInUse().getFirst();
    return database(slot)
        .lacksAnyOf(
            SimulatedKeys.scope(world.settings)
                .filter(shard -> current.replicas(shard).contains(slot)));
  }

  /** Returns whether the operator lacks a shard that no majority of its replicas has. */
  public boolean lacksShardWithoutMajority(int slot) {
    return SimulatedKeys.shards(world.settings).stream()
        .anyMatch(shard ->
            replicaSets(shard).getFirst().contains(slot)
                && lacks(slot, shard)
                && !isCurrentMajority(shard, other -> !lacks(other, shard)));
  }

  private boolean lacks(int slot, ShardId shard) {
    return database(slot).replica().missing().shards().contains(shard);
  }

  public boolean isOn(int slot) {
    return database(slot).isUp();
  }

  private SimulatedDatabase database(int slot) {
    return world.operator(slot).database;
  }
}
