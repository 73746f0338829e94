package network.wcn.simulator;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.Detours;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;

/**
 * Carries the calls of a node or a direct client to replicas: to a node of the replica, or, if none
 * is connected, to the forwarder that {@link Detours} chooses.
 */
final class SimulatedRoutes {
  private static final long CALL_TIMEOUT_NANOS = 2 * World.SECOND;

  private static final ReplicaReply NO_ROUTE =
      new ReplicaReply.Answered(StorageResponse.of(Refusal.noRoute()));

  private static final ReplicaReply UNREACHABLE =
      new ReplicaReply.Failed(ReplicaReply.Reason.UNREACHABLE);

  private final World world;
  private final int place;
  private final Optional<SimulatedNode> self;
  private final Detours<Integer> detours = new Detours<>();

  /** Hands a request to a node, which is of the replica or has to forward it. */
  @FunctionalInterface
  interface Delivery {
    void deliver(SimulatedNode node, Consumer<StorageResponse> answer);
  }

  /**
   * @param self the node that calls; empty for a client
   */
  SimulatedRoutes(World world, Optional<SimulatedNode> self) {
    this.world = world;
    this.self = self;
    this.place = self.map(node -> node.slot).orElse(Links.CLIENTS);
  }

  /** Returns whether a node of that operator seems connected. */
  boolean isConnected(int slot) {
    return !world.network.isKnownCut(place, slot)
        && operatorBehind(slot)
            .filter(behind -> behind.nodes.stream().anyMatch(SimulatedNode::seemsOpen))
            .isPresent();
  }

  /** A client calls whatever nodes are listed, and relies on them. */
  private Optional<SimulatedOperator> operatorBehind(int slot) {
    OptionalInt behind =
        self.map(node -> node.operatorBehind(slot))
            .orElseGet(() -> OptionalInt.of(world.chain.listedIn(slot)));
    return behind.isPresent() ? Optional.of(world.operator(behind.getAsInt())) : Optional.empty();
  }

  /** Calls the replica of {@code slot}, by a detour if that is needed and the network has them. */
  void call(int slot, Delivery delivery, Consumer<ReplicaReply> whenEnded) {
    if (slot != place && world.hasDirectCalls && !isConnected(slot)) {
      detour(slot, List.of(), delivery, whenEnded);
    } else {
      send(slot, delivery, whenEnded);
    }
  }

  private void detour(
      int slot, List<Integer> tried, Delivery delivery, Consumer<ReplicaReply> whenEnded) {
    List<Integer> forwarders =
        IntStream.range(0, world.operators.size())
            .filter(other -> other != place && other != slot && !tried.contains(other))
            .filter(this::isConnected)
            .boxed()
            .toList();
    Optional<Integer> chosen =
        tried.size() < Detours.MAX_FORWARDERS_PER_CALL
            ? detours.choose(slot, forwarders, world.nowNanos())
            : Optional.empty();
    if (chosen.isEmpty()) {
      world.after(0, () -> whenEnded.accept(UNREACHABLE));
      return;
    }
    int forwarder = chosen.get();
    send(
        forwarder,
        delivery,
        reply -> {
          if (reply instanceof ReplicaReply.Answered && !reply.equals(NO_ROUTE)) {
            detours.worked(slot, forwarder);
            whenEnded.accept(reply);
            return;
          }
          detours.failed(slot, forwarder, world.nowNanos());
          if (reply.equals(NO_ROUTE)) {
            List<Integer> more = Stream.concat(tried.stream(), Stream.of(forwarder)).toList();
            detour(slot, more, delivery, whenEnded);
          } else {
            whenEnded.accept(reply);
          }
        });
  }

  /** Passes a call on for somebody else: without a detour, so that it makes one hop. */
  void forward(int slot, Delivery delivery, Consumer<StorageResponse> answer) {
    send(
        slot,
        delivery,
        reply ->
            answer.accept(
                reply instanceof ReplicaReply.Answered(StorageResponse response)
                    ? response
                    : StorageResponse.of(Refusal.noRoute())));
  }

  /** Calls a node of that operator; {@code whenEnded} hears the first of answer and timeout. */
  private void send(int slot, Delivery delivery, Consumer<ReplicaReply> whenEnded) {
    Optional<SimulatedNode> node =
        slot == place ? self : operatorBehind(slot).flatMap(SimulatedOperator::anyOpen);
    Consumer<ReplicaReply> once = new Once(whenEnded);
    if (node.isEmpty() || world.network.isKnownCut(place, slot)) {
      // Reported later, never from within the call, so that the order of events is the shell's.
      world.after(0, () -> once.accept(UNREACHABLE));
      return;
    }
    Consumer<StorageResponse> answer =
        response -> world.send(slot, place, () -> once.accept(new ReplicaReply.Answered(response)));
    world.send(place, slot, () -> delivery.deliver(node.get(), answer));
    world.after(
        CALL_TIMEOUT_NANOS,
        () -> once.accept(new ReplicaReply.Failed(ReplicaReply.Reason.TIMED_OUT)));
  }

  /** Passes on the first reply only. */
  private static final class Once implements Consumer<ReplicaReply> {
    private final Consumer<ReplicaReply> target;
    private boolean isDone;

    Once(Consumer<ReplicaReply> target) {
      this.target = target;
    }

    @Override
    public void accept(ReplicaReply reply) {
      if (!isDone) {
        isDone = true;
        target.accept(reply);
      }
    }
  }
}
