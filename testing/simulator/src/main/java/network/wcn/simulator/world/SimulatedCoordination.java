package network.wcn.simulator.world;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.repair.WriteWatch;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.Coordination;
import network.wcn.domain.replication.coordination.CoordinatorEffect;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;

/** Runs one operation's {@link Coordination} for a node or a direct client, and checks its work. */
final class SimulatedCoordination {
  /** Twice the number of calls that it takes to read and then repair a map. */
  private static final int MAX_CALLS = 4_000;

  private final World world;
  private final Coordination coordination;
  private final WriteWatch writes;
  private final Caller caller;
  private final BooleanSupplier isAlive;
  private final Consumer<StorageResponse> answer;
  private boolean answered;

  /** Calls replicas. */
  @FunctionalInterface
  interface Caller {
    /** Sends a request. {@code whenEnded} is called once, and never from within this call. */
    void call(int slot, StorageRequest request, Consumer<ReplicaReply> whenEnded);
  }

  /**
   * Prepares the run.
   *
   * @param isAlive false once the process has crashed; nothing happens from then on
   */
  SimulatedCoordination(
      World world,
      Coordination coordination,
      WriteWatch.Listener missedWrites,
      Caller caller,
      BooleanSupplier isAlive,
      Consumer<StorageResponse> answer) {
    this.world = world;
    this.coordination = coordination;
    this.writes = new WriteWatch(missedWrites);
    this.caller = caller;
    this.isAlive = isAlive;
    this.answer = answer;
  }

  void begin() {
    handleEvent(coordination::begin);
  }

  void onDeadline() {
    handleEvent(coordination::onDeadline);
  }

  /**
   * Fails if the operation is unanswered. Clients have their own deadlines, so only this check
   * detects a coordinator that waits forever.
   */
  void checkAnswered(Operation operation) {
    if (isAlive.getAsBoolean() && !answered) {
      throw new SimulationException(
          Guarantee.ANSWERS_COME_IN_TIME, operation + " waits past its coordinator's deadline");
    }
  }

  private void handleEvent(Supplier<List<CoordinatorEffect>> event) {
    if (isAlive.getAsBoolean()) {
      event.get().forEach(this::carryOut);
    }
  }

  private void carryOut(CoordinatorEffect effect) {
    switch (effect) {
      case CoordinatorEffect.Answer(var response) -> {
        if (answered) {
          throw new SimulationException(
              Guarantee.ANSWERS_COME_IN_TIME, "an operation was answered twice");
        }
        answered = true;
        writes.onAnswered();
        answer.accept(response);
      }
      case CoordinatorEffect.WakeAfter(int wake, var delay) ->
          world.after(delay.toNanos(), () -> handleEvent(() -> coordination.onWake(wake)));
      case CoordinatorEffect.Ask ask -> {
        int call = ask.call();
        if (call > MAX_CALLS) {
          throw new SimulationException(
              Guarantee.WORK_IS_BOUNDED, ask.request() + " is call " + call);
        }
        StorageRequest message = ask.message();
        caller.call(
            ask.replica(),
            message,
            reply ->
                handleEvent(() -> {
                  if (WriteWatch.appliesTo(ask.request())) {
                    writes.onReply(ask.replica(), message.operation().key(), reply);
                  }
                  return coordination.onReply(call, reply);
                }));
      }
    }
  }
}
