package network.wcn.domain.replication.coordination;

import java.util.ArrayList;
import java.util.List;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;
import org.jspecify.annotations.Nullable;

/**
 * Runs child coordinations as steps of a parent. Their calls and timers go through the parent's
 * {@link PendingCalls}.
 */
final class NestedCoordinations {

  /** What a parent does with the messages of one child. */
  interface Listener {

    /** Receives the child's answer, unless the parent has answered already. */
    void onAnswer(StorageResponse response);

    /** Returns the reply that the child gets. */
    default ReplicaReply onReply(CoordinatorEffect.Ask ask, ReplicaReply reply) {
      return reply;
    }

    /** Returns whether to tell the child that a write is done, without sending it. */
    default boolean withholds(ReplicaRequest request) {
      return false;
    }
  }

  private record Child(Coordination coordination, Listener listener) {}

  /** A call or a timer, as a child has emitted it. */
  private record Origin(Child child, CoordinatorEffect effect) {}

  private final PendingCalls calls;
  private final List<Child> children = new ArrayList<>(0);

  /** Indexed by round; null for the parent's own rounds, and for those that are over. */
  private final List<@Nullable Origin> origins = new ArrayList<>();

  NestedCoordinations(PendingCalls calls) {
    this.calls = calls;
  }

  void begin(Coordination coordination, Listener listener) {
    Child child = new Child(coordination, listener);
    children.add(child);
    forwardEffects(child, coordination.begin());
  }

  /** Forwards a reply to the child that made the call; returns false if no child made it. */
  boolean onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (!(take(call.round()) instanceof Origin(Child child, CoordinatorEffect.Ask ask))) {
      return false;
    }
    deliver(child, ask, child.listener.onReply(ask, reply));
    return true;
  }

  /**
   * Forwards a timer to the child that set it; returns false if no child set it. Call it also after
   * the parent has answered, because a child's background repair holds a permit until it has run.
   */
  boolean wakeUp(int timerId) {
    if (!(take(timerId) instanceof Origin(Child child, CoordinatorEffect.WakeAfter timer))) {
      return false;
    }
    forwardEffects(child, child.coordination.onWake(timer.wake()));
    return true;
  }

  /** Ends all children, so that none begins a write after the deadline. */
  void stop(Refusal refusal) {
    children.forEach(child -> child.coordination.refuse(refusal));
  }

  private void deliver(Child child, CoordinatorEffect.Ask ask, ReplicaReply reply) {
    forwardEffects(child, child.coordination.onReply(ask.call(), reply));
  }

  private void forwardEffects(Child child, List<CoordinatorEffect> effects) {
    List<CoordinatorEffect.Ask> withheld = new ArrayList<>(0);
    for (CoordinatorEffect effect : effects) {
      switch (effect) {
        case CoordinatorEffect.Ask ask when child.listener.withholds(ask.request()) ->
            withheld.add(ask);
        case CoordinatorEffect.Ask ask ->
            calls.ask(ask.replica(), Purpose.QUERY, roundFor(child, ask), ask.request());
        case CoordinatorEffect.WakeAfter timer ->
            calls.wakeAfter(roundFor(child, timer), timer.delay());
        case CoordinatorEffect.Answer(var response) -> {
          if (!calls.isAnswered()) {
            child.listener.onAnswer(response);
          }
        }
      }
    }
    for (CoordinatorEffect.Ask ask : withheld) {
      deliver(child, ask, new ReplicaReply.Answered(WriteCoordination.DONE));
    }
  }

  private int roundFor(Child child, CoordinatorEffect effect) {
    int round = calls.newRound();
    while (origins.size() < round) {
      origins.add(null);
    }
    origins.add(new Origin(child, effect));
    return round;
  }

  private @Nullable Origin take(int round) {
    return round >= 0 && round < origins.size() ? origins.set(round, null) : null;
  }
}
