package network.wcn.app.node.service.transfer;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.node.service.Timer;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.app.node.service.repair.RepairCalls;
import network.wcn.domain.api.Api;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ClusterViewReader;
import network.wcn.domain.membership.ContractDataReader;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.ViewUpdate;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.transfer.BackupCopy;
import network.wcn.domain.transfer.TransferSchedule;
import network.wcn.domain.upgrade.GivenUpReplicas;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.storage.DataItem;

/**
 * Reads all records of a network for a backup, from the sources that {@link BackupCopy} chooses.
 * Single-use and not thread-safe.
 */
public final class NetworkReader implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /**
   * How long to retry shards that have no quorum. No node sends data in the first seconds of a
   * migration.
   */
  private static final Duration QUORUM_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);

  private final RpcTransport transport;
  private final NodeAddresses addresses;
  private final Supplier<ContractView> views;
  private final ClusterViewReader reader;
  private final Ticker ticker = Ticker.system();
  private final TransferTimeouts timeouts =
      new TransferTimeouts(TransferTimeouts.SHARD_COPY_TIMEOUT, ticker);
  private final Timer timer = new Timer();
  private final Map<LinkTarget, RpcLink> links = new ConcurrentHashMap<>();
  private final Map<Integer, String> failures = new ConcurrentSkipListMap<>();

  /**
   * Creates a reader.
   *
   * @param transport must have the identity of a node
   * @param views returns the network's current view
   */
  public NetworkReader(
      RpcTransport transport,
      NodeAddresses addresses,
      Supplier<ContractView> views,
      ContractDataReader data) {
    this.transport = transport;
    this.addresses = addresses;
    this.views = views;
    this.reader = new ClusterViewReader(data);
    timer.every(Duration.ofSeconds(1), timeouts::closeStalled);
  }

  /**
   * Passes every record to {@code receiver} at least once. Calls come from several threads, but one
   * at a time.
   *
   * @param progress receives the percentage that is done
   * @throws TransferException if a shard has no quorum, or a key cannot be read whole
   */
  public void read(Consumer<DataItem.Frame> receiver, IntConsumer progress) {
    List<ShardSet> parts = BackupCopy.parts();
    ClusterView view = currentView();
    for (int partIndex = 0; partIndex < parts.size(); partIndex++) {
      BackupCopy copy = new BackupCopy(parts.get(partIndex), WallClock.system().unixSeconds());
      while (!copy.isDone()) {
        if (copy.isStuck()) {
          throw new TransferException(
              "a key changes so fast that its replicas never show the same state, so it could be torn."
                  + " Repeat the backup when wcn network status --wait has returned, or under less load");
        }
        view = runPass(view, copy, receiver);
      }
      copy.completions().forEach((key, record) -> receiver.accept(DataItem.Frame.of(key, record)));
      progress.accept(100 * (partIndex + 1) / parts.size());
    }
  }

  /** Runs the copy's next pass until it succeeds, and returns the view that it has used. */
  private ClusterView runPass(
      ClusterView known, BackupCopy copy, Consumer<DataItem.Frame> receiver) {
    ClusterView view = known;
    Deadline deadline = Deadline.after(ticker, QUORUM_TIMEOUT);
    while (!tryPass(view, copy, receiver)) {
      if (deadline.hasPassed(ticker) || Thread.currentThread().isInterrupted()) {
        throw new TransferException(
            "too few replicas answer, so records would be missing: "
                + String.join("; ", failures.values())
                + ". wcn network status shows why, and what to do");
      }
      LockSupport.parkNanos(RETRY_PAUSE.toNanos());
      failures.clear();
      view = currentView();
    }
    copy.endPass();
    return view;
  }

  private ClusterView currentView() {
    ContractView contract = views.get();
    if (!(reader.read(contract) instanceof ViewUpdate.Accepted accepted)) {
      throw new TransferException("the network's view cannot be read");
    }
    addresses.follow(contract);
    if (GivenUpReplicas.mayExistIn(accepted.view())) {
      accepted.view().primary().members().forEach(slot -> leaveOutGivenUpBy(accepted.view(), slot));
    }
    return accepted.view();
  }

  /** A source whose status is unknown is left out too, so a majority vouches for the others. */
  private void leaveOutGivenUpBy(ClusterView view, int slot) {
    try {
      if (RepairCalls.ask(anyNodeOf(view, slot), new RepairRequest.GetStatus(), ticker)
          instanceof RepairReply.Status status) {
        GivenUpReplicas.slotsIn(status.history())
            .forEach(stale -> recordFailure(view, stale, "it has been away for over a week"));
      } else {
        recordFailure(view, slot, "it sends no status");
      }
    } catch (ShardReader.MissedException e) {
      recordFailure(view, slot, e.miss().why());
    }
  }

  private boolean tryPass(ClusterView view, BackupCopy copy, Consumer<DataItem.Frame> receiver) {
    Optional<BackupCopy.Pass> pass;
    do {
      pass = copy.beginPass(view.primary(), failures.keySet());
    } while (pass.isPresent() && !trySources(view, pass.get(), copy, receiver));
    return pass.isPresent();
  }

  private boolean trySources(
      ClusterView view, BackupCopy.Pass pass, BackupCopy copy, Consumer<DataItem.Frame> receiver) {
    Predicate<Map.Entry<Integer, ShardSet>> trySource =
        source -> trySource(view, source.getKey(), source.getValue(), copy, receiver);
    if (!pass.isSimultaneous()) {
      return pass.sources().entrySet().stream().allMatch(trySource);
    }
    try (ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("backup-source").factory())) {
      List<CompletableFuture<Boolean>> reads =
          pass.sources().entrySet().stream()
              .map(source -> CompletableFuture.supplyAsync(() -> trySource.test(source), threads))
              .toList();
      return reads.stream().map(CompletableFuture::join).reduce(true, Boolean::logicalAnd);
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private boolean trySource(
      ClusterView view,
      int slot,
      ShardSet shards,
      BackupCopy copy,
      Consumer<DataItem.Frame> receiver) {
    try {
      new ShardReader(
              anyNodeOf(view, slot),
              view.contract().keyspaceVersion(),
              ShardReader.Scope.ALL,
              timeouts,
              ticker)
          .read(
              shards,
              (_, key, record) -> {
                synchronized (copy) {
                  copy.toStore(slot, key, record)
                      .ifPresent(kept -> receiver.accept(DataItem.Frame.of(key, kept)));
                }
              });
      return true;
    } catch (ShardReader.MissedException e) {
      recordFailure(view, slot, e.miss().why());
      return false;
    }
  }

  private void recordFailure(ClusterView view, int slot, String why) {
    String name =
        view.operator(slot).orElse(null) instanceof NodeOperator named
            ? named.name()
            : "slot " + slot;
    failures.put(slot, name + ": " + why);
  }

  private RpcLink anyNodeOf(ClusterView view, int slot) throws ShardReader.MissedException {
    return view.nodes(slot).stream()
        .map(node ->
            links.computeIfAbsent(
                addresses.secondary(node, Api.REPLICA),
                target -> transport.dial(target, ClusterLinks.BULK)))
        .filter(link -> link.awaitOpen(Deadline.after(ticker, CONNECT_TIMEOUT)))
        .findFirst()
        .orElseThrow(() ->
            new ShardReader.MissedException(
                "no answer at its secondary UDP port", TransferSchedule.FailureKind.FAILED));
  }

  @Override
  public void close() {
    timer.close();
    links.values().forEach(RpcLink::close);
  }
}
