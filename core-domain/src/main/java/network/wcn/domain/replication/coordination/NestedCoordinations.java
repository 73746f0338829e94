package network.wcn.domain.replication.coordination;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;

/**
 * Runs child coordinations as steps of a parent. Their calls and timers go through the parent's
 * {@link PendingCalls}.
 */
final class NestedCoordinations {
  private record Child(Coordination coordination, Consumer<StorageResponse> whenAnswered) {}

  /** A call or a timer of a child, by the number that the child gave it. */
  private record Origin(Child child, int number) {}

  private final PendingCalls calls;
  private final List<Child> children = new ArrayList<>(0);
  private final Map<Integer, Origin> byRound = new HashMap<>(0);

  NestedCoordinations(PendingCalls calls) {
    this.calls = calls;
  }

  void begin(Coordination coordination, Consumer<StorageResponse> whenAnswered) {
    Child child = new Child(coordination, whenAnswered);
    children.add(child);
    forwardEffects(child, coordination.begin());
  }

  /** Forwards a reply to the child that made the call; returns false if no child made it. */
  boolean onReply(PendingCalls.Pending call, ReplicaReply reply) {
    Origin origin = byRound.remove(call.round());
    if (origin != null) {
      forwardEffects(origin.child, origin.child.coordination.onReply(origin.number, reply));
    }
    return origin != null;
  }

  /**
   * Forwards a timer to the child that set it; returns false if no child set it. Call it also after
   * the parent has answered, because a child's background repair holds a permit until it has run.
   */
  boolean wakeUp(int timerId) {
    Origin origin = byRound.remove(timerId);
    if (origin != null) {
      forwardEffects(origin.child, origin.child.coordination.onWake(origin.number));
    }
    return origin != null;
  }

  /** Ends all children, so that none begins a write after the deadline. */
  void stop(Refusal refusal) {
    children.forEach(child -> child.coordination.refuse(refusal));
  }

  private void forwardEffects(Child child, List<CoordinatorEffect> effects) {
    for (CoordinatorEffect effect : effects) {
      switch (effect) {
        case CoordinatorEffect.Ask(int call, int replica, var request, var unused) ->
            calls.ask(replica, Purpose.QUERY, roundFor(child, call), request);
        case CoordinatorEffect.WakeAfter(int timerId, var delay) ->
            calls.wakeAfter(roundFor(child, timerId), delay);
        case CoordinatorEffect.Answer(var response) -> {
          if (!calls.isAnswered()) {
            child.whenAnswered.accept(response);
          }
        }
      }
    }
  }

  private int roundFor(Child child, int number) {
    int round = calls.newRound();
    byRound.put(round, new Origin(child, number));
    return round;
  }
}
