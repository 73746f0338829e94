package network.wcn.simulator.world;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.routing.ForwarderChoice;
import network.wcn.domain.routing.ForwardingRoutes;
import network.wcn.domain.routing.OperatorRoute;
import network.wcn.domain.routing.ReplicaCall;
import network.wcn.domain.routing.ReplicaCall.Step;
import org.jspecify.annotations.Nullable;

/**
 * Carries the calls of a node or a direct client to replicas. {@link ReplicaCall} chooses the
 * routes and timeouts.
 */
final class SimulatedRoutes implements ForwardingRoutes<SimulatedConnection> {
  private static final StorageResponse NO_ROUTE = StorageResponse.of(Refusal.noRoute());

  private final World world;
  private final int ownEndpoint;
  private final Optional<SimulatedNode> self;
  private final Map<Integer, SimulatedOperatorRoute> bySlot = new HashMap<>();
  private final ForwarderChoice<Integer> forwarders = new ForwarderChoice<>();
  private boolean isClosed;

  /**
   * Hands a request to a node, which either belongs to the replica or has to forward the request.
   */
  @FunctionalInterface
  interface Delivery {
    void deliver(SimulatedNode node, boolean isForwarded, Consumer<StorageResponse> answer);
  }

  /**
   * Creates the routes of one caller.
   *
   * @param self the node that calls; empty for a client
   */
  SimulatedRoutes(World world, Optional<SimulatedNode> self) {
    this.world = world;
    this.self = self;
    this.ownEndpoint = self.map(node -> node.slot).orElse(Links.CLIENTS);
  }

  /** Simulates a crash of the caller: its calls send nothing more, and never complete. */
  void close() {
    isClosed = true;
  }

  @Override
  public OperatorRoute<SimulatedConnection> operator(int slot) {
    List<SimulatedNode> nodes = nodesOf(slot);
    SimulatedOperatorRoute route = bySlot.get(slot);
    if (route == null || !route.nodes.equals(nodes)) {
      route = new SimulatedOperatorRoute(world, ownEndpoint, slot, nodes);
      bySlot.put(slot, route);
    }
    return route;
  }

  /** Returns the nodes to call for a slot. A client trusts whatever nodes the contract lists. */
  private List<SimulatedNode> nodesOf(int slot) {
    if (self.isEmpty()) {
      return world.operator(world.chain.listedIn(slot)).nodes;
    }
    if (slot == ownEndpoint) {
      return List.of(self.get());
    }
    OptionalInt nodeOwner = self.get().nodeOwnerOf(slot);
    return nodeOwner.isPresent() ? world.operator(nodeOwner.getAsInt()).nodes : List.of();
  }

  @Override
  public OptionalInt ownSlot() {
    return self.isPresent() ? OptionalInt.of(ownEndpoint) : OptionalInt.empty();
  }

  @Override
  public IntStream slots() {
    return IntStream.range(0, world.operators.size());
  }

  @Override
  public boolean mayForwardTo(int replica) {
    return world.hasDirectCalls && !nodesOf(replica).isEmpty();
  }

  @Override
  public Optional<Integer> chooseForwarder(int replica, List<Integer> candidates, long nowNanos) {
    return forwarders.choose(replica, candidates, nowNanos);
  }

  @Override
  public void forwarderWorked(int replica, int forwarder) {
    forwarders.onSuccess(replica, forwarder);
  }

  @Override
  public void forwarderFailed(int replica, int forwarder, long nowNanos) {
    forwarders.onFailure(replica, forwarder, nowNanos);
  }

  /** Makes an operation's call to the replica of {@code slot}. */
  void call(
      int slot,
      Operation operation,
      long deadlineNanos,
      Delivery delivery,
      Consumer<ReplicaReply> whenEnded) {
    OperatorRoute<SimulatedConnection> replica = operator(slot);
    long begunNanos = world.nowNanos();
    run(
        self.isPresent()
            ? ReplicaCall.ofCoordinator(this, slot, deadlineNanos)
            : ReplicaCall.ofClient(this, slot, deadlineNanos, /* requestBytes= */ 0),
        delivery,
        reply -> {
          replica.replied(operation, reply, world.nowNanos() - begunNanos);
          whenEnded.accept(reply);
        });
  }

  /**
   * Forwards another caller's request. It is not forwarded again, so it makes only one extra hop.
   */
  void forward(int slot, Delivery delivery, Consumer<StorageResponse> answer) {
    long deadlineNanos = world.nowNanos() + ReplicaCall.TIMEOUT.toNanos();
    run(
        ReplicaCall.withoutForwarding(operator(slot), deadlineNanos),
        delivery,
        reply ->
            answer.accept(
                reply instanceof ReplicaReply.Answered(StorageResponse response)
                    ? response
                    : NO_ROUTE));
  }

  private void run(
      ReplicaCall<SimulatedConnection> replicaCall,
      Delivery delivery,
      Consumer<ReplicaReply> whenEnded) {
    new Call(replicaCall, delivery, whenEnded).carryOut(replicaCall.begin(world.nowNanos()), null);
  }

  /** Runs one {@link ReplicaCall}. */
  private final class Call {
    private final ReplicaCall<SimulatedConnection> replicaCall;
    private final Delivery delivery;
    private final Consumer<ReplicaReply> whenEnded;

    Call(
        ReplicaCall<SimulatedConnection> replicaCall,
        Delivery delivery,
        Consumer<ReplicaReply> whenEnded) {
      this.replicaCall = replicaCall;
      this.delivery = delivery;
      this.whenEnded = whenEnded;
    }

    void carryOut(Step<SimulatedConnection> step, @Nullable ReplicaReply answer) {
      switch (step) {
        case Step.Send<SimulatedConnection>(var connection, boolean isForwarded, long deadline) ->
            connection.request(
                (node, reply) -> delivery.deliver(node, isForwarded, reply),
                deadline,
                this::requestEnded);
        case Step.Deliver<SimulatedConnection> _ ->
            whenEnded.accept(Objects.requireNonNull(answer));
        // Reported later, never from within the call, to keep the production order of events.
        case Step.Fail<SimulatedConnection>(ReplicaReply.Reason reason) ->
            world.after(0, () -> whenEnded.accept(new ReplicaReply.Failed(reason)));
      }
    }

    private void requestEnded(ReplicaReply reply) {
      if (isClosed) {
        return;
      }
      Step<SimulatedConnection> next =
          switch (reply) {
            case ReplicaReply.Answered(StorageResponse response) ->
                replicaCall.answered(
                    new ReplicaReply.Answered(response).isRefused(Refusal.Kind.NO_ROUTE),
                    world.nowNanos());
            case ReplicaReply.Failed(ReplicaReply.Reason reason) ->
                replicaCall.failed(reason, world.nowNanos());
          };
      carryOut(next, reply);
    }
  }
}
