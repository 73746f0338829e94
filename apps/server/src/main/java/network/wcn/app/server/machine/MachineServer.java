package network.wcn.app.server.machine;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.adapter.raft.RaftClusterContract;
import network.wcn.adapter.raft.VoterAddress;
import network.wcn.app.base.command.WorkProgress;
import network.wcn.app.base.environment.ConfigurationException;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.http.Unready;
import network.wcn.app.base.input.InputException;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.lifecycle.ServedPorts;
import network.wcn.app.base.lifecycle.StartException;
import network.wcn.app.db.service.DatabaseServer;
import network.wcn.app.node.server.NodeServer;
import network.wcn.app.node.service.NodeAdapters;
import network.wcn.app.node.service.status.PathsPage;
import network.wcn.app.voter.VoterServer;
import network.wcn.app.voter.VoterSettings;
import network.wcn.client.WcnClient;
import network.wcn.clientapp.NetworkAccess;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.FileTree;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a machine's voter, database and node in one process. The node needs the other two, so it
 * starts last and stops first.
 */
public final class MachineServer {
  private static final Logger log = LoggerFactory.getLogger(MachineServer.class);
  private static final Duration VIEW_RETRY_PAUSE = Duration.ofMillis(500);
  private static final Duration VOTERS_SAVE_INTERVAL = Duration.ofSeconds(5);
  private static final Duration VOTER_RESTART_PAUSE = Duration.ofSeconds(30);

  private final MachineSettings settings;
  private final DatabaseServer databaseServer;
  private final NodeAdapters nodeAdapters;
  private final Function<NetworkAccess, WcnClient> connector;
  private final BootstrapGuard bootstrapGuard;
  private final HostedServer database = new HostedServer("database");
  private final HostedServer node = new HostedServer("node");

  /**
   * Creates the server without starting it. Relay and gateway get their clients from {@code
   * connector}.
   */
  public MachineServer(
      MachineSettings settings,
      DatabaseServer database,
      NodeAdapters node,
      Function<NetworkAccess, WcnClient> connector) {
    this.settings = settings;
    this.databaseServer = database;
    this.nodeAdapters = node;
    this.connector = connector;
    this.bootstrapGuard = new BootstrapGuard(settings, node);
  }

  /**
   * Starts the servers. Blocks until the network's view can be read, which may need other machines,
   * or until {@code lifecycle} has ended.
   *
   * @throws StartException if a directory or a port cannot be used
   * @throws ConfigurationException if the folder already runs on another machine, or {@link
   *     DataGuard} refuses its data
   */
  public void start(Lifecycle lifecycle, Readiness readiness) {
    Optional<VoterSupervisor> voter;
    try {
      DataGuard.check(settings);
      voter = settings.voter().map(this::supervisor);
    } catch (StoreException fault) {
      throw new StartException(
          "Failed to open the database in " + settings.database().storage().directory(), fault);
    }
    createDataDirectory();
    settings.folder().trustCertificates();
    OptionalServices extras =
        new OptionalServices(settings, nodeAdapters, databaseServer, connector);
    extras.reportThrough(nodeAdapters.metrics());
    WorkProgress loading = new WorkProgress();
    new MachinePages(
            readiness, database, node, () -> voter.map(VoterSupervisor::current), extras, loading)
        .open(
            new ServedPorts(lifecycle),
            settings.node(),
            PathsPage.toTcpPorts(this::voterPorts, nodeAdapters.clock(), nodeAdapters.ticker()),
            this::voters);
    // The node closes these two itself, but they are used before it starts.
    lifecycle.onClose("node's transport", nodeAdapters.transports().get());
    ClusterContract contract = nodeAdapters.contracts().get();
    lifecycle.onClose("contract", contract);
    DuplicateInstanceGuard.check(settings, nodeAdapters);
    // wcn network lists a machine before it starts, so an unlisted one is misconfigured.
    // On a chain, a node may legitimately run before its operator lists it.
    if (contract instanceof RaftClusterContract) {
      readiness.setWhile(Unready.NOT_LISTED, () -> node.readiness.notes().containsKey("contract"));
    }

    voter.ifPresent(supervisor -> lifecycle.onClose("voter", supervisor));
    lifecycle.onClose("database", database.lifecycle::shutDown);
    lifecycle.onClose("node", node.lifecycle::shutDown);
    lifecycle.onClose("extras", extras);
    RestoredRecords.load(settings, databaseServer, loading);
    startDatabaseAndVoter(voter);
    Optional<KnownVoters> known = KnownVoters.load(settings.folder(), contract);
    if (awaitView(contract)) {
      bootstrapGuard.retireGenesis();
      node.start(new NodeServer(nodeAdapters)::start);
      // Save only from here on: a node that has reached no voter knows fewer than the file.
      known.ifPresent(this::startSavingVoters);
      extras.startAfter(node);
      log.atInfo().addKeyValue("folder", settings.folder().path()).log("The server is running");
      new ReadyNotice(settings)
          .showWhen(() -> readiness.reasons().isEmpty() && extras.areListening(), lifecycle);
    }
  }

  private void startDatabaseAndVoter(Optional<VoterSupervisor> voter) {
    CompletableFuture<Void> databaseStart =
        CompletableFuture.runAsync(
            () -> database.start(databaseServer::start),
            Thread.ofPlatform().name("start-database")::start);
    try {
      // Start the database before the voter bootstraps. Otherwise a crash could leave a
      // bootstrapped network without a database, which DataGuard would mistake for data loss.
      if (bootstrapGuard.hasGenesis()) {
        await(databaseStart);
      }
      voter.ifPresent(VoterSupervisor::start);
    } finally {
      await(databaseStart);
    }
  }

  private static void await(CompletableFuture<Void> start) {
    try {
      start.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private List<VoterAddress> voters() {
    return nodeAdapters.contracts().get() instanceof RaftClusterContract group
        ? group.voters()
        : List.of();
  }

  private List<InetSocketAddress> voterPorts() {
    return voters().stream()
        .flatMap(voter ->
            Stream.of(voter.port(), voter.peerPort())
                .map(port -> InetSocketAddress.createUnresolved(voter.host(), port)))
        .toList();
  }

  private void createDataDirectory() {
    Path data = settings.folder().data();
    try {
      FileTree.createDirectories(data);
    } catch (IOException e) {
      throw new StartException("Failed to create " + data + ": " + InputException.describe(e));
    }
  }

  private VoterSupervisor supervisor(VoterSettings voter) {
    return new VoterSupervisor(
        new VoterServer(bootstrapGuard.guard(voter))::start, VOTER_RESTART_PAUSE);
  }

  private void startSavingVoters(KnownVoters known) {
    Thread.ofPlatform()
        .name("known-voters")
        .daemon()
        .start(() -> {
          while (!node.lifecycle.awaitClosed(VOTERS_SAVE_INTERVAL)) {
            known.save();
          }
        });
  }

  /**
   * Retries until the view can be read. Returns false if the machine is stopped first.
   *
   * <p>A standalone node exits if it cannot read a view. Here that would also stop the voter, which
   * the other machines are waiting for.
   */
  private boolean awaitView(ClusterContract contract) {
    String logged = "";
    do {
      try {
        if (settings.isOnlyReplica(contract.view())) {
          log.warn(
              "This machine holds the only replica, so a disk failure loses data. Use wcn"
                  + " network add to grow to three machines");
        }
        return true;
      } catch (ChainException e) {
        String reason = String.valueOf(e.getMessage());
        if (!reason.equals(logged)) {
          log.atInfo()
              .addKeyValue("reason", reason)
              .log("The node is waiting for the cluster view");
          logged = reason;
        }
      }
    } while (!node.lifecycle.awaitClosed(VIEW_RETRY_PAUSE));
    return false;
  }
}
