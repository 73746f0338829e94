package network.wcn.app.node.service.instance;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.instance.DatabaseInstance;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.domain.replica.ReplicaPhase;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.PayloadLink;
import network.wcn.port.rpc.PayloadOutcome;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.storage.StorageCodec;
import network.wcn.wire.storage.StoragePayloads;

/**
 * Runs a node's {@link Replica} state machine, and lets calls through to the operator's database
 * only when its state allows them.
 *
 * <p>Links reconnect automatically, possibly to a database that was restarted on another directory.
 * Every request therefore carries the ID of the database run (one lifetime of its process) that
 * passed the ownership check, and a database refuses requests for any other run. Thread-safe.
 */
public final class DatabaseGate {
  private static final Bytes OTHER_RUN =
      StorageCodec.encodeResponse(StorageResponse.of(DatabaseInstance.OTHER_RUN));

  /** A read of a record that nobody writes, which every kind of database answers. */
  private static final Operation PROBE = new Operation.GetExp(Namespace.OF_NODES, Bytes.empty());

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final AtomicReference<Replica> replica = new AtomicReference<>(Replica.ofStartingNode());
  private final Semaphore changes = new Semaphore(0);
  private final Ticker ticker;

  /** Creates a closed gate. */
  public DatabaseGate(Ticker ticker) {
    this.ticker = ticker;
  }

  /** Passes an event to the state machine. */
  public void on(ReplicaEvent event) {
    replica.updateAndGet(before -> before.on(event));
  }

  public Replica replica() {
    return replica.get();
  }

  /** Returns the replica's phase, for status pages and metrics. */
  public ReplicaPhase phase() {
    return replica().phase(TimeUnit.NANOSECONDS.toMillis(ticker.nanos()));
  }

  boolean isOpen() {
    return replica().isClaimed();
  }

  /** Wakes the thread in {@link #awaitChange}. */
  void signalChange() {
    changes.release();
  }

  /** Waits until a new ownership check is needed, for at most {@code limit}. */
  void awaitChange(Duration limit) throws InterruptedException {
    boolean _ = changes.tryAcquire(limit.toNanos(), TimeUnit.NANOSECONDS);
    int _ = changes.drainPermits();
  }

  /** Returns a link that counts as connected only while the gate is open. */
  public RpcLink guard(RpcLink database) {
    return new GuardedLink(database, false);
  }

  /**
   * Returns a link like {@link #guard} for client operations, which also refuses writes while the
   * replica does not accept them.
   */
  public RpcLink guardOperations(RpcLink database) {
    return new GuardedLink(database, true);
  }

  private static LinkException closedException() {
    return new LinkException(
        LinkException.Kind.NOT_CONNECTED, "the database has not accepted this node");
  }

  private final class GuardedLink implements PayloadLink {
    private final RpcLink link;
    private final boolean isForClients;

    GuardedLink(RpcLink link, boolean isForClients) {
      this.link = link;
      this.isForClients = isForClients;
    }

    private static boolean isClientWrite(RpcMethod method, Payload request) {
      try {
        // Atomic updates are sent as GET_EXP requests.
        return (StorageMethod.WRITES.contains(method) || method.equals(StorageMethod.GET_EXP))
            && Replica.isClientWrite(StoragePayloads.readRequest(method, request));
      } catch (MalformedMessageException _) {
        return true;
      }
    }

    @Override
    public void call(RpcMethod method, Payload request, Deadline deadline, CallOutcome outcome) {
      Replica state = replica();
      // Decode the request only while client writes are blocked.
      Optional<Refusal> refusal =
          state.refusalAtNode(
              isForClients && !state.acceptsClientWrites() && isClientWrite(method, request));
      if (refusal.isPresent()) {
        if (refusal.get().kind() == Refusal.Kind.NOT_READY) {
          // Fail the call, so that the caller tries the operator's other node.
          outcome.failed(closedException());
        } else {
          outcome.answered(StorageCodec.encodeResponse(StorageResponse.of(refusal.get())));
        }
        return;
      }
      link.call(
          method,
          StoragePayloads.withRun(request, state.run()),
          deadline,
          new PayloadOutcome() {
            @Override
            public void answered(Payload response) {
              if (!response.equals(OTHER_RUN)) {
                outcome.answered(response);
                return;
              }
              on(new ReplicaEvent.OwnershipInvalidated(state.run()));
              signalChange();
              outcome.failed(closedException());
            }

            @Override
            public void failed(LinkException fault) {
              outcome.failed(fault);
            }
          });
    }

    /**
     * Opens a stream. A stream carries no run ID, so a probe read verifies afterwards which
     * database it reached.
     */
    @Override
    public FrameStream open(RpcMethod method, Deadline deadline) {
      if (!replica().isClaimed()) {
        throw closedException();
      }
      ProbedStream stream =
          new ProbedStream(link.open(method, deadline), new CompletableFuture<>());
      call(
          StorageCodec.method(PROBE),
          StorageCodec.encodeRequest(StorageRequest.ofClient(PROBE)),
          deadline,
          CallOutcome.completing(stream.probe()));
      // READ_DATA changes nothing, so it need not wait for the probe. A joiner that runs the
      // reference opens one stream per shard, and would pay 65,536 extra round trips.
      if (!method.equals(StorageMethod.READ_DATA)) {
        stream.awaitProbe();
      }
      return stream;
    }

    @Override
    public boolean isOpen() {
      return DatabaseGate.this.isOpen() && link.isOpen();
    }

    @Override
    public boolean awaitOpen(Deadline deadline) {
      boolean _ =
          deadline.await(ticker, POLL_INTERVAL, () -> !link.awaitOpen(deadline) || isOpen());
      return isOpen();
    }

    @Override
    public LinkTarget target() {
      return link.target();
    }

    @Override
    public Optional<LinkException> lastFailure() {
      return link.lastFailure();
    }

    @Override
    public Duration roundTrip() {
      return link.roundTrip();
    }

    @Override
    public void close() {
      link.close();
    }
  }
}
