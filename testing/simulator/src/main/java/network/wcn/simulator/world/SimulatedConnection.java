package network.wcn.simulator.world;

import java.util.function.BiConsumer;
import java.util.function.Consumer;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;

/** Simulates the transport between a caller and one node of a replica or forwarder. */
final class SimulatedConnection {
  private final World world;
  private final int from;
  private final int to;
  private final SimulatedNode node;

  /**
   * @param from the caller's endpoint in {@link Links}
   * @param to the node's endpoint
   */
  SimulatedConnection(World world, int from, int to, SimulatedNode node) {
    this.world = world;
    this.from = from;
    this.to = to;
    this.node = node;
  }

  /** Returns false once the caller has noticed that the node is down or the route cut. */
  boolean isOpen() {
    return node.appearsUpToPeers() && !world.network.isKnownCut(from, to);
  }

  /**
   * Sends a request. {@code whenEnded} is called once: for the reply, the loss of the connection or
   * the deadline, whichever comes first.
   *
   * @param serve hands the request to the node when it has arrived
   */
  void request(
      BiConsumer<SimulatedNode, Consumer<StorageResponse>> serve,
      long deadlineNanos,
      Consumer<ReplicaReply> whenEnded) {
    Request request = new Request(deadlineNanos, whenEnded);
    Consumer<StorageResponse> answer =
        response -> world.send(to, from, () -> request.end(new ReplicaReply.Answered(response)));
    world.network.call(from, to, () -> serve.accept(node, answer));
    request.checkLater();
  }

  /** One request in flight. */
  private final class Request {
    private final long sentNanos = world.nowNanos();
    private final long deadlineNanos;
    private final Consumer<ReplicaReply> whenEnded;
    private boolean hasEnded;

    Request(long deadlineNanos, Consumer<ReplicaReply> whenEnded) {
      this.deadlineNanos = deadlineNanos;
      this.whenEnded = whenEnded;
    }

    void checkLater() {
      world.after(Math.min(World.DETECTION_NANOS, deadlineNanos - world.nowNanos()), this::check);
    }

    private void check() {
      if (hasEnded) {
        return;
      }
      if (world.nowNanos() >= deadlineNanos) {
        end(new ReplicaReply.Failed(ReplicaReply.Reason.TIMED_OUT));
      } else if (!isOpen() || !node.isUpSince(sentNanos)) {
        end(new ReplicaReply.Failed(ReplicaReply.Reason.BROKEN));
      } else {
        checkLater();
      }
    }

    void end(ReplicaReply reply) {
      if (!hasEnded) {
        hasEnded = true;
        whenEnded.accept(reply);
      }
    }
  }
}
