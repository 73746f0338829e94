package network.wcn.app.node.service.coordination;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import network.wcn.app.node.service.NodeAdapters;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.app.node.service.membership.OperatorLinks;
import network.wcn.app.node.service.membership.ViewSource;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.wire.storage.StorageCodec;

/**
 * Warms up the JVM before the node accepts clients, by sending the node reads of records and maps
 * that do not exist. Otherwise the first clients would wait for class loading and JIT compilation.
 */
public final class WarmUp {
  /** The JVM compiles a method after 200 calls. */
  private static final int READS = 400;

  private static final int PAGE_FIELDS = 100;
  private static final int MAX_CONCURRENT = 16;
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final NodeAdapters adapters;
  private final RpcTransport transport;
  private final int port;
  private final CoordinatorService coordinator;
  private final OperatorLinks replicas;
  private final ViewSource views;

  /**
   * @param port a port of this node that is already open
   */
  public WarmUp(
      NodeAdapters adapters,
      RpcTransport transport,
      int port,
      CoordinatorService coordinator,
      OperatorLinks replicas,
      ViewSource views) {
    this.adapters = adapters;
    this.transport = transport;
    this.port = port;
    this.coordinator = coordinator;
    this.replicas = replicas;
    this.views = views;
  }

  /** Runs the warm-up. Blocks for a few seconds at most, and ignores failed reads. */
  public void run() {
    if (replicas.ownSlot().isEmpty()) {
      return; // Nobody calls a node that the contract does not list.
    }
    if (views.view().primary().members().size() == 1 || !awaitMajority()) {
      // Skip the warm-up: no other operator can serve clients meanwhile, so it would only make them
      // wait.
      return;
    }
    Deadline deadline = Deadline.after(adapters.ticker(), TIMEOUT);
    AtomicInteger reads = new AtomicInteger();
    LinkTarget self =
        new LinkTarget(
            adapters.settings().common().secretKey().peerId(),
            new InetSocketAddress(
                adapters.settings().common().onlyAddress().orElse(InetAddress.getLoopbackAddress()),
                port),
            Api.REPLICA);
    try (RpcLink link = transport.dial(self, ClusterLinks.OPERATIONS)) {
      boolean _ = link.awaitOpen(deadline);
      ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
      for (int i = 0; i < MAX_CONCURRENT; i++) {
        threads.execute(() -> {
          int next = reads.getAndIncrement();
          while (next < READS && !deadline.hasPassed(adapters.ticker())) {
            Operation.Read read = operation(next);
            read(link, read, deadline);
            coordinator.repair(new Operation.Get(read.namespace(), read.key()));
            next = reads.getAndIncrement();
          }
        });
      }
      threads.shutdown();
      boolean _ = threads.awaitTermination(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the warm-up read with the given sequence number, cycling through the kinds of read. */
  static Operation.Read operation(int number) {
    MapKey map = new MapKey(Namespace.OF_NODES, Bytes.utf8("nothing-" + number));
    RecordKey single = new RecordKey.Single(map.namespace(), map.key());
    RecordKey field = map.field(map.key());
    List<Operation.Read> kinds =
        List.of(
            new Operation.Get(single),
            new Operation.Get(field),
            new Operation.GetExp(single),
            new Operation.GetExp(field),
            new Operation.HCard(map),
            new Operation.HScan(map, PAGE_FIELDS, Optional.empty()));
    return kinds.get(number % kinds.size());
  }

  /**
   * Returns whether a majority of operators is reachable. Waits only briefly, because the whole
   * network may be starting.
   */
  private boolean awaitMajority() {
    Deadline deadline = Deadline.after(adapters.ticker(), CONNECT_TIMEOUT);
    List<Integer> members = views.view().primary().members();
    members.forEach(slot -> replicas.operator(slot).awaitReachable(deadline));
    return 2 * members.stream().filter(slot -> replicas.operator(slot).isReachable()).count()
        > members.size();
  }

  private void read(RpcLink link, Operation.Read read, Deadline deadline) {
    OptionalLong version = OptionalLong.of(views.view().contract().keyspaceVersion());
    Bytes request = StorageCodec.encodeRequest(new StorageRequest(read, version, Optional.empty()));
    try {
      Bytes _ = link.callAndWait(StorageCodec.method(read), request, deadline);
    } catch (LinkException _) {
      // Expected if, for example, our database is not running.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
