package network.wcn.simulator.world;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.auth.NodeRights;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.DataMark;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.domain.replica.ShardChange;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.transfer.FirstWrites;
import network.wcn.domain.transfer.MigrationDriver;
import network.wcn.domain.transfer.MigrationEffect;
import network.wcn.domain.transfer.MigrationStatus;
import network.wcn.domain.transfer.ReferenceCallCounts;
import network.wcn.domain.transfer.ShardCopy;
import network.wcn.domain.transfer.TransferRecord;
import network.wcn.domain.transfer.TransferSchedule;
import network.wcn.domain.transfer.TransferSchedule.Attempt;
import network.wcn.domain.transfer.TransferSchedule.Finding;
import network.wcn.domain.transfer.TransferSchedule.Probe;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;

/**
 * Runs the production {@link MigrationDriver} for one simulated node, and carries out its effects.
 */
final class SimulatedMigrations {
  private static final long NO_WORK_POLL_NANOS = 600 * World.SECOND;

  /**
   * The longest poll interval of a migration in an idle network, where it may wait days for an
   * absent database.
   */
  private static final long MAX_POLL_NANOS = 120 * World.SECOND;

  private final World world;
  private final SimulatedNode node;
  private final PeerId self;
  private final boolean hasSigningKey;
  private final ShardSet scope;
  private final SplittableRandom random;
  private MigrationDriver driver;
  private Optional<FirstWrites> firstWrites = Optional.empty();

  /** Counts restarts, so that callbacks from before a restart do nothing. */
  private int incarnation;

  /** Identifies the current polling loop. Starting a new loop ends the previous one. */
  private int latestPollId;

  SimulatedMigrations(World world, SimulatedNode node, int nodeIndex, boolean hasSigningKey) {
    this.hasSigningKey = hasSigningKey;
    this.world = world;
    this.node = node;
    this.self = SimulatedChain.peer(node.slot, nodeIndex);
    this.scope = SimulatedKeys.scope(world.settings);
    this.random = world.splitRandom();
    this.driver = newDriver();
  }

  private MigrationDriver newDriver() {
    OperatorId operator = SimulatedChain.id(node.slot);
    return new MigrationDriver(self, hasSigningKey, view -> view.slotOf(operator), scope);
  }

  /** Starts over after the node has started. Only the progress saved in the database survives. */
  void restart() {
    firstWrites =
        node.replica().acceptsClientWrites()
            ? Optional.empty()
            : Optional.of(new FirstWrites(scope, node::on));
    driver = newDriver();
    driver.follow(node.view());
    incarnation++;
    poll(++latestPollId);
  }

  /** Passes a new view to the driver, and runs the driver. */
  void follow(ClusterView view) {
    driver.follow(view);
    poll(++latestPollId);
  }

  void wakeNow() {
    poll(++latestPollId);
  }

  MigrationStatus status() {
    return driver.status(node.clock.unixNanos());
  }

  /** Fails if the status hides a migration that waits for this node, or counts a shard twice. */
  private void checkStatus() {
    MigrationStatus status = driver.status(node.clock.unixNanos());
    boolean isAwaited =
        hasSigningKey && node.view().contract().migration().pulling().contains(node.slot);
    boolean seemsDone =
        status.phase() == MigrationStatus.Phase.DONE
            || status.phase() == MigrationStatus.Phase.IDLE;
    if ((isAwaited && seemsDone) || status.copied() > status.shards()) {
      throw new SimulationException(
          Guarantee.STATUS_IS_TRUE, "operator " + node.slot + " reports " + status);
    }
  }

  /** Runs the driver now, and then regularly: more often during a migration. */
  private void poll(int id) {
    if (id == latestPollId && node.isUp()) {
      advance();
      boolean hasWork =
          node.view().migration().isPresent()
              || !node.replica().acceptsClientWrites()
              || (node.database().isUp() && !node.database().replica().hasNoMissingShards());
      if (hasWork) {
        checkStatus();
      }
      long pollNanos = Math.clamp(world.remainingIdleNanos(), World.SECOND, MAX_POLL_NANOS);
      world.after(world.stretchPause(hasWork ? pollNanos : NO_WORK_POLL_NANOS), () -> poll(id));
    }
  }

  private void advance() {
    if (node.isUp()) {
      driver.onClockChecked(node.isClockWrong());
      driver.next(node.clock.unixNanos()).forEach(this::carryOut);
      firstWrites.ifPresent(this::sendProbes);
      if (hasSigningKey
          && DataMark.isDue(node.view().contract(), node.slot)
          && status().missing() == 0
          && node.isChainReachable()) {
        world.chain.setDataMark(node.slot);
      }
    }
  }

  /** Runs {@code action} after a random delay, unless this node has crashed meanwhile. */
  private void runLater(long maxMillis, Runnable action) {
    int incarnationAtStart = incarnation;
    world.after(
        random.nextLong(1, maxMillis) * World.MILLI,
        () -> {
          if (incarnationAtStart == incarnation && node.isUp()) {
            action.run();
            advance();
          }
        });
  }

  private void carryOut(MigrationEffect effect) {
    switch (effect) {
      case MigrationEffect.Check(MissingShards known) ->
          runInDatabase(() -> onDatabaseChecked(node.database().merge(known)));
      case MigrationEffect.Load _ ->
          runInDatabase(
              () -> driver.recordLoaded(node.database().transferRecord(), node.clock.unixNanos()));
      case MigrationEffect.Save(TransferRecord record) ->
          runInDatabase(() -> {
            node.database().save(record);
            driver.recordSaved(node.clock.unixNanos());
          });
      case MigrationEffect.ConfirmView _ ->
          runLater(
              /* maxMillis= */ 50,
              () -> driver.viewChecked(node.viewEvidence(), node.clock.unixNanos()));
      case MigrationEffect.Announce(List<ShardChange> changes) ->
          runInDatabase(() -> {
            changes.forEach(node.database()::reassign);
            driver.announced();
          });
      case MigrationEffect.DropShards(ShardChange removal) ->
          runInDatabase(() -> {
            node.database().reassign(removal);
            driver.shardsDropped(node.clock.unixNanos());
          });
      case MigrationEffect.Complete(long migration, ShardChange arrival) ->
          runLater(/* maxMillis= */ 300, () -> complete(migration, arrival));

      case MigrationEffect.Copy copy -> new Copy(copy).begin();
      case MigrationEffect.Poll poll ->
          runLater(
              /* maxMillis= */ 100,
              () ->
                  driver.pollEnded(
                      poll, ask(poll.poll().source().orElse(node.slot), poll.poll().request())));
      case MigrationEffect.Probe probe ->
          probe(
              probe.probe(),
              probe.keyspaceVersion(),
              probe.mayBeNewNetwork(),
              finding -> driver.probeSucceeded(probe, finding),
              (reason, kind) -> driver.probeFailed(probe, reason, kind, node.clock.unixNanos()));
    }
  }

  private void complete(long migration, ShardChange arrival) {
    if (!arrival.shards().isEmpty() && !node.mayUseDatabase()) {
      driver.stepFailed("the database does not answer", node.clock.unixNanos());
      return;
    }
    node.database().reassign(arrival);
    if (!node.isChainReachable()
        || world.liar.filter(liar -> liar.withholdsReport(node.slot)).isPresent()) {
      driver.stepFailed("the chain does not answer", node.clock.unixNanos());
      return;
    }
    if (driver.status(node.clock.unixNanos()).shards() > 0) {
      node.database().recordCopy();
    }
    ContractCall call = new ContractCall.CompleteMigration(migration);
    world.chain.call(SimulatedChain.id(node.slot), call);
    driver.completionAccepted(node.clock.unixNanos());
  }

  private void onDatabaseChecked(MissingShards missing) {
    driver.missingShardsChecked(missing, node.clock.unixNanos());
    node.on(new ReplicaEvent.DatabaseChecked(missing));
    firstWrites.ifPresent(check -> check.onMissingShards(missing, node.view(), node.slot));
  }

  private void sendProbes(FirstWrites check) {
    for (Probe probe : check.nextProbes(node.clock.unixNanos())) {
      probe(
          probe,
          node.view().contract().keyspaceVersion(),
          ReferenceCallCounts.mayBeNewNetwork(node.view().contract()),
          finding -> check.probeSucceeded(probe, finding),
          (reason, kind) -> check.probeFailed(probe, reason, kind, node.clock.unixNanos()));
    }
  }

  private void probe(
      Probe probe,
      long keyspaceVersion,
      boolean mayBeNew,
      Consumer<Finding> onResult,
      BiConsumer<String, TransferSchedule.FailureKind> onFailure) {
    runLater(
        /* maxMillis= */ 100,
        () -> {
          Optional<Refusal> refusal =
              refusalOfExport(
                  probe.source(), probe.shards(), keyspaceVersion, /* allowsIncomplete= */ false);
          if (refusal.isPresent()) {
            TransferSchedule.FailureKind failureKind =
                TransferSchedule.FailureKind.of(refusal.get());
            if (failureKind == TransferSchedule.FailureKind.LACKS_SHARDS
                && export(probe.source(), probe.shards()).isEmpty()) {
              failureKind = TransferSchedule.FailureKind.HAS_NOTHING;
            }
            Optional<Finding> counted = findingOfCallCounts(probe.source(), mayBeNew, failureKind);
            if (counted.isPresent()) {
              onResult.accept(counted.get());
            } else {
              onFailure.accept(refusal.toString(), failureKind);
            }
          } else {
            boolean isEmpty = export(probe.source(), probe.shards()).isEmpty();
            onResult.accept(isEmpty ? Finding.EMPTY : Finding.HOLDS_DATA);
          }
        });
  }

  /** Reads the metrics of a database of the reference, if they may replace a failed probe. */
  private Optional<Finding> findingOfCallCounts(
      int source, boolean mayBeNew, TransferSchedule.FailureKind failureKind) {
    if (!ReferenceCallCounts.mayReplace(mayBeNew, failureKind)) {
      return Optional.empty();
    }
    long writes = databaseOf(source).store.writesSinceStart();
    long total = databaseOf(source).runsReference ? writes + 1 : 0;
    return new ReferenceCallCounts(total, Map.of(StorageMethod.SET, writes)).finding();
  }

  private List<SimulatedDatabase.ExportedRecord> export(int source, ShardSet shards) {
    world.liar.filter(liar -> liar.slot == source).ifPresent(LyingOperator::tamperWithDatabase);
    return databaseOf(source).export(key -> shards.contains(ShardId.of(key.key())));
  }

  private SimulatedDatabase databaseOf(int slot) {
    return (slot == node.slot ? node : nodeOf(slot).orElseThrow()).database();
  }

  /** Returns the node that is asked for the shards of another operator. */
  private Optional<SimulatedNode> nodeOf(int slot) {
    return node.nodeOwnerOf(slot).stream()
        .boxed()
        .flatMap(ownerSlot -> world.operator(ownerSlot).nodes.stream())
        .filter(SimulatedNode::isUp)
        .findFirst();
  }

  /** Runs {@code action} in the operator's database, which may be down or fail the call. */
  private void runInDatabase(Runnable action) {
    runLater(
        /* maxMillis= */ 50,
        () -> {
          if (node.mayUseDatabase() && random.nextInt(20) > 0) {
            action.run();
          } else {
            driver.stepFailed("the database does not answer", node.clock.unixNanos());
          }
        });
  }

  /** Carries out one copy, pass by pass. */
  private final class Copy {
    private final MigrationEffect.Copy effect;
    private final Attempt attempt;
    private final ShardCopy copy;
    private boolean hasStoredAll = true;

    Copy(MigrationEffect.Copy effect) {
      this.effect = effect;
      this.attempt = effect.attempt();
      RepairRequest getStatus = new RepairRequest.GetStatus();
      this.copy =
          new ShardCopy(
              attempt,
              ask(node.slot, getStatus),
              slot -> ask(slot, getStatus),
              NetworkReleases.of(node.view()).isNative(),
              node.clock.unixSeconds());
    }

    void begin() {
      Optional<RepairRequest> toOwn = copy.lossToInherit();
      if (toOwn.isPresent() && ask(node.slot, toOwn.get()) instanceof RepairReply.Failed) {
        runLater(/* maxMillis= */ 100, () -> driver.copyPostponed(effect));
      } else {
        next();
      }
    }

    void next() {
      Optional<ShardCopy.Pass> pass = copy.nextPass();
      if (pass.isPresent()) {
        runLater(/* maxMillis= */ 100, () -> read(pass.get()));
      } else if (copy.failedSource().orElse(null)
          instanceof ShardCopy.FailedSource(int slot, String reason)) {
        driver.copyFailed(
            effect, slot, reason, TransferSchedule.FailureKind.FAILED, node.clock.unixNanos());
      } else if (hasStoredAll && copy.problem().isEmpty()) {
        world.trace(() ->
            "operator %d has copied %s from %s%s"
                .formatted(
                    node.slot,
                    attempt.anyShard(),
                    attempt.sources(),
                    attempt.isPartial() ? " (partial)" : ""));
        driver.copySucceeded(effect);
      } else {
        driver.copyPostponed(effect);
      }
    }

    private void read(ShardCopy.Pass pass) {
      if (pass instanceof ShardCopy.Pass.Ask ask) {
        readRecords(ask);
        next();
        return;
      }
      int slot = pass.source().orElse(node.slot);
      if (pass instanceof ShardCopy.Pass.Copy) {
        Optional<Refusal> refusal =
            refusalOfExport(
                slot, attempt.shards(), effect.keyspaceVersion(), copy.allowsIncomplete(pass));
        if (refusal.isPresent()) {
          TransferSchedule.FailureKind failureKind = TransferSchedule.FailureKind.of(refusal.get());
          driver.copyFailed(effect, slot, refusal.toString(), failureKind, node.clock.unixNanos());
          return;
        }
        if (sendsMalformedData(slot)) {
          driver.copyFailed(
              effect,
              slot,
              "malformed data",
              TransferSchedule.FailureKind.UNUSABLE,
              node.clock.unixNanos());
          return;
        }
      } else if (!node.mayUseDatabase()
          || (pass instanceof ShardCopy.Pass.Vote
              && node.database().lacksAnyOf(attempt.shards()))) {
        driver.copyPostponed(effect);
        return;
      }
      List<SimulatedDatabase.ExportedRecord> records = new ArrayList<>();
      for (SimulatedDatabase.ExportedRecord copied : export(slot, attempt.shards())) {
        copy.toStore(pass, copied.key(), copied.record())
            .ifPresent(
                record -> records.add(new SimulatedDatabase.ExportedRecord(copied.key(), record)));
      }
      databaseOf(slot)
          .ambiguousDeletes(key -> attempt.shards().contains(ShardId.of(key.key())))
          .forEach(sent -> copy.onAmbiguousDelete(sent.key(), sent.record().header()));
      // The exported records take a while to arrive, and writes continue meanwhile.
      runLater(3_000 / Math.max(1, attempt.sources().size()), () -> store(records));
    }

    /** A database answers a read at once. */
    private void readRecords(ShardCopy.Pass.Ask ask) {
      if (nodeOf(ask.slot()).filter(SimulatedNode::mayUseDatabase).isPresent()) {
        for (RecordKey key : ask.keys()) {
          databaseOf(ask.slot())
              .serve(
                  StorageRequest.ofClient(new Operation.Get(key)),
                  response -> {
                    boolean _ = copy.onAnswer(key, response);
                  });
        }
      }
    }

    /** A rebuild never asks such a source again, so only joiners get bad data from honest ones. */
    private boolean sendsMalformedData(int slot) {
      boolean isLiar = world.liar.filter(liar -> liar.slot == slot).isPresent();
      boolean isJoining = node.database().replica().hasNoMissingShards();
      return (isLiar || (isJoining && world.kind == World.Kind.KEYS)) && random.nextInt(8) == 0;
    }

    private void store(List<SimulatedDatabase.ExportedRecord> records) {
      if (!driver.awaits(effect)) {
        return; // The migration is over, and the links are closed.
      }
      if (node.mayUseDatabase()) {
        if (!records.isEmpty()) {
          node.database().recordCopy();
        }
        hasStoredAll &= node.database().load(records);
        next();
      } else {
        driver.copyPostponed(effect);
      }
    }
  }

  private RepairReply ask(int slot, RepairRequest request) {
    return (slot == node.slot ? Optional.of(node) : nodeOf(slot))
        .filter(SimulatedNode::mayUseDatabase)
        .map(source -> source.database().statusReply(request))
        .orElseGet(() -> new RepairReply.Failed("away"));
  }

  /** Returns the refusal of an operator to export some shards, or empty if it agrees. */
  private Optional<Refusal> refusalOfExport(
      int slot, ShardSet shards, long keyspaceVersion, boolean allowsIncomplete) {
    Optional<SimulatedNode> sourceNode = nodeOf(slot);
    if (sourceNode.isEmpty() || !sourceNode.get().mayUseDatabase()) {
      return Optional.of(Refusal.network("away"));
    }
    ClusterView view = sourceNode.get().view();
    if (sourceNode.get().database().runsReference && view.migration().isEmpty()) {
      // The reference sends shards only during a migration.
      return Optional.of(Refusal.keyspaceVersionMismatch());
    }
    Optional<Refusal> refusal =
        NodeRights.refusalOfCopy(
                view, self, shards, keyspaceVersion, sourceNode.get().clock.unixNanos())
            .or(() -> NodeRights.refusalAsSource(view, OptionalInt.of(slot), shards));
    if (refusal.isEmpty()
        && !allowsIncomplete
        && sourceNode.get().database().replica().unreadableShards().includesAnyOf(shards)) {
      return Optional.of(Refusal.refilling());
    }
    return refusal.or(() ->
        random.nextInt(8) == 0 ? Optional.of(Refusal.network("broke off")) : Optional.empty());
  }
}
