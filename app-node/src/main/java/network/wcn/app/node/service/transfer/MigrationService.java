package network.wcn.app.node.service.transfer;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.node.service.NodeAdapters;
import network.wcn.app.node.service.instance.DatabaseGate;
import network.wcn.app.node.service.membership.ClockCheck;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.app.node.service.membership.ClusterTracker;
import network.wcn.app.node.service.membership.DisputedNodes;
import network.wcn.app.node.service.membership.NodeInspector;
import network.wcn.app.node.service.membership.OperatorLink;
import network.wcn.app.node.service.membership.OwnOperator;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.domain.api.Api;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.KeyspaceSchedule;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.peers.PeerConnectionPolicy;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.domain.replica.ReplicaPhase;
import network.wcn.domain.replica.ShardChange;
import network.wcn.domain.transfer.FirstWrites;
import network.wcn.domain.transfer.MigrationDriver;
import network.wcn.domain.transfer.MigrationEffect;
import network.wcn.domain.transfer.MigrationStatus;
import network.wcn.domain.transfer.ReferenceCallCounts;
import network.wcn.domain.transfer.TransferRecord;
import network.wcn.domain.transfer.TransferSchedule;
import network.wcn.domain.transfer.ViewEvidence;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;

/**
 * Copies shards from other operators into our own database: for a rebuild, and in migrations if
 * this node holds the operator's signing key.
 *
 * <p>The {@link MigrationDriver} state machine makes the decisions, and is used only on this
 * service's thread. Its blocking effects run on {@link WorkerThreads}, which hand their results
 * back to that thread.
 */
public final class MigrationService implements ClusterTracker.Listener, AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration STARTUP_POLL_INTERVAL = Duration.ofMillis(50);

  private final MigrationDriver driver;
  private final Parts parts;
  private final MigrationSteps steps;
  private final MigrationReporter reporter;
  private final DatabaseGate gate;
  private final FirstWrites firstWrites;
  private final Prober prober;
  private final ViewCheck viewCheck;
  private final TransferPace pace;
  private final Ticker ticker;
  private final WorkerThreads workers = new WorkerThreads();
  private final Thread thread;
  private Optional<ShardCopier> copier = Optional.empty();
  private OptionalLong migration = OptionalLong.empty();
  private Optional<ClusterView> latestView = Optional.empty();

  /**
   * The service's dependencies.
   *
   * @param database a connection for bulk data
   */
  public record Parts(
      NodeAdapters adapters,
      RpcTransport transport,
      ClusterTracker tracker,
      RpcLink database,
      ClusterContract contract,
      OwnOperator operator,
      DisputedNodes disputes,
      ClockCheck clockCheck,
      TransferTimeouts streams) {}

  public MigrationService(MigrationDriver driver, DatabaseGate gate, Parts parts) {
    NodeAdapters adapters = parts.adapters;
    this.driver = driver;
    this.parts = parts;
    this.ticker = adapters.ticker();
    this.steps = new MigrationSteps(driver, parts, workers);
    this.reporter = new MigrationReporter(ticker);
    NodeInspector inspector = new NodeInspector(parts.transport, adapters.addresses(), ticker);
    this.gate = gate;
    this.firstWrites = new FirstWrites(ShardSet.ALL, gate::on);
    this.prober =
        new Prober(
            workers,
            this::copier,
            slot -> parts.disputes.nodesOf(latestView.orElseThrow(), slot),
            new WriteCounts(inspector));
    this.viewCheck =
        new ViewCheck(
            parts.contract, () -> inspector.fetchViews(parts.tracker.view(), this::nodesUnlessOwn));
    this.pace =
        new TransferPace(
            "rx",
            () -> parts.tracker.view().settings().migrationRxBytesPerSecond(),
            ticker,
            LockSupport::parkNanos,
            adapters.metrics());
    this.thread = Thread.ofVirtual().name("migration").unstarted(this::run);
  }

  private List<NodeEndpoint> nodesUnlessOwn(ClusterView view, int slot) {
    return parts.operator.slotIn(view).equals(OptionalInt.of(slot))
        ? List.of()
        : parts.disputes.nodesOf(view, slot);
  }

  public void start() {
    parts.tracker.follow(this);
    thread.start();
  }

  public MigrationProgress progress() {
    return reporter.progress();
  }

  public ReplicaPhase replicaPhase() {
    return gate.phase();
  }

  @Override
  public void onView(ClusterView view, Optional<ContractEvent> change) {
    workers.queueCallback(() -> follow(view));
  }

  private void follow(ClusterView view) {
    driver.follow(view);
    latestView = Optional.of(view);
    OptionalLong migrationId =
        view.migration().map(active -> OptionalLong.of(active.id())).orElseGet(OptionalLong::empty);
    if (!migrationId.equals(migration)) {
      closeCopier(); // This also cancels the copies of an aborted migration.
      migration = migrationId;
      reporter.onOtherMigration();
    }
    copier.ifPresent(activeCopier -> activeCopier.follow(view));
  }

  /** Returns the copier. The first call creates it, which connects to the other operators. */
  private ShardCopier copier() {
    if (copier.isEmpty()) {
      copier =
          Optional.of(
              new ShardCopier(
                  linksToSources(),
                  parts.database,
                  pace,
                  parts.streams,
                  parts.adapters.clock(),
                  ticker));
      copier.get().follow(latestView.orElseThrow());
      reporter.onCopyingStarted();
    }
    return copier.get();
  }

  private ClusterLinks linksToSources() {
    NodeSettings settings = parts.adapters.settings();
    NodeAddresses addresses = parts.adapters().addresses();
    return new ClusterLinks(
        new PeerConnectionPolicy(settings.outgoingConnections()),
        parts.operator::slotIn,
        parts.disputes::nodesOf,
        OperatorLink.NOBODY,
        node -> addresses.secondary(node, Api.REPLICA),
        parts.transport,
        ClusterLinks.BULK,
        ticker);
  }

  private void closeCopier() {
    copier.ifPresent(ShardCopier::close);
    copier = Optional.empty();
  }

  private void run() {
    try {
      while (true) {
        long now = nowUnixNanos();
        driver.onClockChecked(parts.clockCheck.isWrong());
        driver.next(now).forEach(this::executeEffect);
        firstWrites.nextProbes(now).forEach(this::probeForFirstWrites);
        MigrationStatus status = driver.status(now);

        reporter.publish(status, copier);
        if (status.phase() == MigrationStatus.Phase.IDLE && gate.replica().acceptsClientWrites()) {
          closeCopier();
        }
        workers.runCallbacks(
            gate.replica().acceptsClientWrites() ? POLL_INTERVAL : STARTUP_POLL_INTERVAL);
      }
    } catch (InterruptedException _) {
      closeCopier(); // Closed: nothing is left to do.
    }
  }

  private long nowUnixNanos() {
    return KeyspaceSchedule.unixNanos(parts.adapters.clock().unixMicros());
  }

  private void executeEffect(MigrationEffect effect) {
    switch (effect) {
      case MigrationEffect.Check(MissingShards known) -> steps.check(known, this::onMissingShards);
      case MigrationEffect.Load _ -> steps.load();
      case MigrationEffect.Save(TransferRecord record) -> steps.save(record);
      case MigrationEffect.ConfirmView _ ->
          workers.start(
              "confirm-view",
              () -> {
                ViewEvidence evidence = viewCheck.gather();
                return () -> driver.viewChecked(evidence, nowUnixNanos());
              });
      case MigrationEffect.Announce(List<ShardChange> changes) -> steps.announce(changes);
      case MigrationEffect.DropShards(ShardChange change) -> steps.dropShards(change);
      case MigrationEffect.Complete(long migration, ShardChange arrival) ->
          steps.complete(migration, arrival);
      case MigrationEffect.Copy copy -> copy(copy);
      case MigrationEffect.Probe probe -> probe(probe);
      case MigrationEffect.Poll poll -> poll(poll);
    }
  }

  private void onMissingShards(MissingShards answer) {
    driver.missingShardsChecked(answer, nowUnixNanos());
    gate.on(new ReplicaEvent.DatabaseChecked(answer));
    ClusterView view = latestView.orElseThrow();
    parts.operator.slotIn(view).ifPresent(slot -> firstWrites.onMissingShards(answer, view, slot));
  }

  private void probe(MigrationEffect.Probe effect) {
    prober.start(
        effect.probe(),
        effect.keyspaceVersion(),
        effect.mayBeNewNetwork(),
        finding -> driver.probeSucceeded(effect, finding),
        miss -> driver.probeFailed(effect, miss.why(), miss.kind(), nowUnixNanos()));
  }

  private void poll(MigrationEffect.Poll effect) {
    ShardCopier activeCopier = copier();
    workers.start(
        "poll-" + effect.poll().id(),
        () -> {
          RepairReply reply = activeCopier.ask(effect.poll().source(), effect.poll().request());
          return () -> driver.pollEnded(effect, reply);
        });
  }

  private void probeForFirstWrites(TransferSchedule.Probe probe) {
    ContractView view = latestView.orElseThrow().contract();
    prober.start(
        probe,
        view.keyspaceVersion(),
        ReferenceCallCounts.mayBeNewNetwork(view),
        finding -> firstWrites.probeSucceeded(probe, finding),
        miss -> firstWrites.probeFailed(probe, miss.why(), miss.kind(), nowUnixNanos()));
  }

  private void copy(MigrationEffect.Copy effect) {
    TransferSchedule.Attempt attempt = effect.attempt();
    ShardCopier activeCopier = copier();
    ClusterView view = latestView.orElseThrow();
    workers.start(
        "pull-" + attempt.id(),
        () -> {
          try {
            Optional<ShardCopier.Failure> failure = activeCopier.copy(effect, view);
            return () -> onCopyEnded(effect, failure);
          } catch (TransferException e) {
            return () -> {
              reporter.setDatabaseProblem(Optional.ofNullable(e.getMessage()));
              driver.copyPostponed(effect);
            };
          }
        });
  }

  private void onCopyEnded(MigrationEffect.Copy copy, Optional<ShardCopier.Failure> failure) {
    reporter.setDatabaseProblem(Optional.empty());
    failure.ifPresentOrElse(
        failed ->
            driver.copyFailed(
                copy, failed.source(), failed.miss().why(), failed.miss().kind(), nowUnixNanos()),
        () -> driver.copySucceeded(copy));
  }

  /** Asks the chain or the other operators for the current view. Blocks. */
  public ViewEvidence viewEvidence() {
    return viewCheck.gather();
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
