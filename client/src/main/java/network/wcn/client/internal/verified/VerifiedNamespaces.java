package network.wcn.client.internal.verified;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import network.wcn.client.ClientNode;
import network.wcn.client.OperationException;
import network.wcn.client.internal.ClientSettings;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.cluster.ViewPoll;
import network.wcn.client.internal.operation.NamespaceOperations;
import network.wcn.client.internal.routing.Dispatcher;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.verified.NamespaceOwner;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.WallClock;
import network.wcn.wire.encryption.RecordCipher;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.identity.VerifiedKeys;
import network.wcn.wire.onchain.OnChainData;

/**
 * Opens a client's verified namespaces. Threads and links are created only when the first one is
 * opened. Thread-safe.
 */
public final class VerifiedNamespaces implements AutoCloseable {
  private final ClientSettings settings;
  private final Optional<ClusterKey> clusterKey;
  private final ViewPoll poll;
  private final Dispatcher dispatcher;
  private final WallClock wall;

  /**
   * Not a monitor, because its holder waits for the network, which would pin a virtual thread on
   * Java 21.
   */
  private final Lock connectLock = new ReentrantLock();

  private volatile List<ClientNode> bootstrap = List.of();
  private volatile List<InetAddress> addresses = List.of();
  private volatile Optional<VerifiedCalls> calls = Optional.empty();
  private volatile boolean isUsed;
  private volatile boolean isClosed;

  public VerifiedNamespaces(
      ClientSettings settings,
      Optional<ClusterKey> clusterKey,
      ViewPoll poll,
      Dispatcher dispatcher,
      WallClock wall) {
    this.settings = settings;
    this.clusterKey = clusterKey;
    this.poll = poll;
    this.dispatcher = dispatcher;
    this.wall = wall;
  }

  /** Sets the nodes that vote on the first view, and the addresses of their hosts. */
  public void bootstrap(List<ClientNode> nodes, List<InetAddress> found) {
    addresses = List.copyOf(found);
    bootstrap = List.copyOf(nodes);
  }

  /** See {@code WcnClient.verifiedNamespace(SecretKey)}; the first call blocks. */
  public NamespaceOperations open(SecretKey key, RecordCipher cipher) {
    if (clusterKey.isEmpty() || settings.identity().isEmpty()) {
      throw new IllegalStateException(
          "a verified namespace needs the cluster key, to find the replicas, and a secret key");
    }
    if (bootstrap.size() < 2) {
      throw new IllegalStateException(
          "a verified namespace needs bootstrap nodes of several operators: one alone could lie about the network");
    }
    NamespaceOwner owner = VerifiedKeys.ownerOf(key, clusterKey.get());
    isUsed = true;
    VerifiedCalls running = calls.orElseGet(this::connect);
    return new NamespaceOperations(
        running.runnerOf(owner),
        running.clock(),
        owner.namespace(),
        Optional.of(cipher),
        Optional.empty());
  }

  /** Returns whether a verified namespace is open, or being opened. */
  public boolean isUsed() {
    return isUsed;
  }

  private VerifiedCalls connect() {
    connectLock.lock();
    try {
      if (calls.isEmpty() && !isClosed) {
        calls = Optional.of(new VerifiedCalls(settings, openNetwork(), dispatcher, poll.ticker()));
      }
      if (isClosed) {
        close(); // A concurrent close() may have missed the calls that were just created.
        throw Failures.of(OperationException.Kind.CLOSED, "this client is closed");
      }
      return calls.orElseThrow();
    } finally {
      connectLock.unlock();
    }
  }

  private VerifiedNetwork openNetwork() {
    VerifiedNetwork network =
        new VerifiedNetwork(
            settings,
            poll,
            new OnChainData(clusterKey.orElseThrow()),
            bootstrap,
            addresses,
            dispatcher::anyOpenNode,
            wall);
    try {
      network.open(Deadline.after(poll.ticker(), settings.connectTimeout()));
      return network;
    } catch (InterruptedException unused) {
      network.close();
      Thread.currentThread().interrupt();
      throw new CancellationException("interrupted while waiting");
    } catch (RuntimeException e) {
      network.close();
      throw e;
    }
  }

  /** Schedules a refresh of the view, because a node has reported a change. */
  public void refreshViewSoon() {
    calls.ifPresent(VerifiedCalls::refreshViewSoon);
  }

  @Override
  public void close() {
    isClosed = true;
    calls.ifPresent(VerifiedCalls::close);
  }
}
