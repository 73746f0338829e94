package network.wcn.simulator.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import network.wcn.client.internal.Failures;
import network.wcn.domain.Bytes;
import network.wcn.domain.atomic.log.KeyReads;
import network.wcn.domain.client.AttemptFailure;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.map.MapState;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.domain.replication.reads.StorageReads;
import network.wcn.domain.transfer.BackupCopy;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.world.SimulatedChain;
import network.wcn.simulator.world.SimulatedDatabase;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.SimulatedStore;
import network.wcn.simulator.world.World;

/** Uses one copy of the data, without the other replicas and without repairing it. */
final class Copies {
  /** By the database's GC clock. */
  private static final long MAX_PURGE_DELAY_SECONDS = 86_400;

  private Copies() {}

  /** Returns each replica of the tested keys, and a restored network backup, by their names. */
  static Map<String, Function<Operation, CompletableFuture<Answer>>> of(World world) {
    Map<String, Function<Operation, CompletableFuture<Answer>>> copies = new LinkedHashMap<>();
    ClusterView view = world.chain.reader().read(world.chain.view()).orElseThrow();
    ShardId shard = ShardId.of(Gateway.KEY);
    ShardId ofNote = ShardId.of(Gateway.NOTE_KEY);
    for (int slot : view.primary().replicas(shard).slots()) {
      // In compatible mode, a rebuild waits while any record's majority depends on the lost disk.
      // Such a replica refuses reads, so it does not claim to hold anything.
      if (!world.chain.isFinalized() && world.operator(slot).database.lacksAnyOf(ShardSet.ALL)) {
        continue;
      }
      // An older hash keeps its TTL in a note, whose shard may have other replicas.
      int noteSlot = view.primary().replicas(ofNote).slots().getFirst();
      copies.put(
          "operator " + slot + " alone",
          operation ->
              answer(
                  world,
                  world.operator(operation.key().equals(Gateway.KEY) ? slot : noteSlot)
                      .database
                      .store,
                  operation));
    }
    SimulatedStore restored = backUpAndRestore(world, view);
    copies.put("a restored backup", operation -> answer(world, restored, operation));
    return copies;
  }

  /** Checks that no replica still stores a field that its header has hidden for long. */
  static void checkPurged(World world) {
    ClusterView view = world.chain.reader().read(world.chain.view()).orElseThrow();
    for (int slot : view.primary().replicas(ShardId.of(Gateway.KEY)).slots()) {
      SimulatedStore store = world.operator(slot).database.store;
      for (Namespace namespace : SimulatedChain.NAMESPACES) {
        MapKey key = new MapKey(namespace, Gateway.KEY);
        MapState map = MapState.read(store, key);
        boolean hasMissedPurge =
            map.purge() == MapState.Purge.DONE
                && Generator.FIELDS.stream()
                    .flatMap(name -> store.read(key.field(Bytes.utf8(name))).stream())
                    .anyMatch(field ->
                        field.isLive(world.clocks.unixSeconds())
                            && !field.header().version().isAfter(map.header().clearedAt()));
        if (hasMissedPurge
            || map.hidesFieldsFrom().orElse(Long.MAX_VALUE)
                < world.operator(slot).database.gcUnixSeconds() - MAX_PURGE_DELAY_SECONDS) {
          throw new SimulationException(
              Guarantee.EACH_REPLICA_IS_COMPLETE, "operator " + slot + " has not purged " + map);
        }
      }
    }
  }

  /** Delivers a write to one replica, and fails as if its coordinator had crashed then. */
  static CompletableFuture<Answer> abandon(
      World world, Operation.Write write, SplittableRandom random) {
    List<Integer> slots =
        world.chain.keyspacesInUse().getFirst().replicas(ShardId.of(Gateway.KEY)).slots();
    int slot = slots.get(random.nextInt(slots.size()));
    world.trace(() -> "only operator " + slot + " gets the next write");
    SimulatedDatabase database = world.operator(slot).database;
    if (database.isUp()) {
      database.serve(StorageRequest.ofClient(write), _ -> {});
    }
    return CompletableFuture.failedFuture(
        Failures.unknownOutcome(
            new AttemptFailure.Refused(Refusal.network("the coordinator has crashed")), 1));
  }

  private static SimulatedStore backUpAndRestore(World world, ClusterView view) {
    BackupCopy backup =
        new BackupCopy(SimulatedKeys.scope(world.settings), world.clocks.unixSeconds());
    List<SimulatedDatabase.ExportedRecord> file = new ArrayList<>();
    BiConsumer<RecordKey, StoredRecord> append =
        (key, record) -> file.add(new SimulatedDatabase.ExportedRecord(key, record));
    while (!backup.isDone()) {
      backup
          .beginPass(view.primary(), Set.of())
          .orElseThrow()
          .sources()
          .forEach((slot, shards) -> {
            for (SimulatedDatabase.ExportedRecord each :
                world
                    .operator(slot)
                    .database
                    .export(key -> shards.contains(ShardId.of(key.key())))) {
              backup
                  .toStore(slot, each.key(), each.record())
                  .ifPresent(kept -> append.accept(each.key(), kept));
            }
          });
      backup.endPass();
    }
    backup.completions().forEach(append);
    SimulatedDatabase restored = new SimulatedDatabase(world, /* runsReference= */ false);
    restored.loadIgnoringSpace(file);
    return restored.store;
  }

  private static CompletableFuture<Answer> answer(
      World world, SimulatedStore store, Operation operation) {
    long nowMillis = world.clocks.unixNanos() / World.MILLI;
    StorageReads reads =
        new StorageReads(
            store, PageLimits.DEFAULT, () -> MissingShards.NONE, /* isOverdue= */ () -> false);
    StorageResponse response =
        switch (operation) {
          case Operation.Read read -> reads.answer(read, Optional.empty(), nowMillis);
          case Operation.ReadKey(var selection) ->
              KeyReads.answer(
                  new ReplicaRequest.ReadKey(selection, RequestTrailer.Detail.FULL, nowMillis),
                  reads,
                  nowMillis);
          default ->
              throw new IllegalArgumentException("a copy can only be read, got " + operation);
        };
    StorageResponse.Succeeded succeeded = (StorageResponse.Succeeded) response;
    return CompletableFuture.completedFuture(
        succeeded.metadata().orElse(null) instanceof ReplicaMetadata.OfKey ofKey
            ? new Answer.Snapshot(ofKey.view().snapshotAt(nowMillis))
            : succeeded.answer());
  }
}
