package network.wcn.domain.replication.coordination;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.FutureVersions;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;
import network.wcn.domain.replication.paxos.Overwrite;
import network.wcn.domain.replication.quorum.ReadPlan;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates a plain write at a node. If it fails because of a {@linkplain FutureVersions future
 * version}, it is repeated as an {@link Overwrite}.
 */
final class OverwritingCoordination extends Coordination {
  private static final int OVERWRITE_TIMER_ID = -1;

  /** The time after which a replica counts as slow. The plan of a write has no such estimate. */
  private static final Duration HEDGE_DELAY = Duration.ofMillis(50);

  /** The purpose of a call identifies the step that made it. */
  private static final Purpose PLAIN_STEP = Purpose.QUERY;

  private static final Purpose OVERWRITE_STEP = Purpose.REPAIR;

  private final Operation.Write write;
  private final Coordination plainWrite;
  private @Nullable Coordination overwrite;

  /** Whether a replica has refused the plain write because of a future version. */
  private boolean isBlocked;

  /** The timers of both steps, indexed by the number that the caller reports. */
  private final List<Timer> timers = new ArrayList<>();

  private record Timer(Purpose step, int timerId) {}

  OverwritingCoordination(Operation.Write write, CoordinationContext context) {
    super(context);
    this.write = write;
    this.plainWrite = Coordination.of(write, context);
  }

  private Coordination coordinationOf(Purpose step) {
    return step == PLAIN_STEP ? plainWrite : Objects.requireNonNull(overwrite);
  }

  @Override
  void askFirst() {
    forwardEffects(PLAIN_STEP, plainWrite.begin());
  }

  @Override
  void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (!isBlocked && reply.isRefused(Refusal.Kind.FUTURE_VERSION)) {
      // An unresponsive replica must not keep the plain write undecided until the deadline.
      isBlocked = true;
      calls.wakeAfter(OVERWRITE_TIMER_ID, HEDGE_DELAY);
    }
    forwardEffects(call.purpose(), coordinationOf(call.purpose()).onReply(call.round(), reply));
  }

  @Override
  void wakeUp(int timerId) {
    if (timerId == OVERWRITE_TIMER_ID) {
      beginOverwrite();
      return;
    }
    Timer timer = timers.get(timerId);
    forwardEffects(timer.step, coordinationOf(timer.step).onWake(timer.timerId));
  }

  private void forwardEffects(Purpose step, List<CoordinatorEffect> effects) {
    for (CoordinatorEffect effect : effects) {
      switch (effect) {
        case CoordinatorEffect.Ask(int call, int replica, var request, var unused) ->
            calls.ask(replica, step, call, request);
        case CoordinatorEffect.WakeAfter(int timerId, var delay) -> {
          calls.wakeAfter(timers.size(), delay);
          timers.add(new Timer(step, timerId));
        }
        case CoordinatorEffect.Answer(var response) when step == PLAIN_STEP ->
            onPlainResult(response);
        case CoordinatorEffect.Answer(var response) -> calls.answer(resultOfOverwrite(response));
      }
    }
  }

  private void onPlainResult(StorageResponse response) {
    if (isBlocked && response instanceof StorageResponse.Refused) {
      beginOverwrite();
    } else if (overwrite == null) {
      calls.answer(response);
    }
  }

  private void beginOverwrite() {
    if (overwrite == null && !calls.isAnswered()) {
      List<Integer> replicas = context.plan().order();
      ReadPlan plan = new ReadPlan(replicas, replicas.size(), HEDGE_DELAY);
      overwrite =
          new CompareAndSetCoordination(
              new Overwrite(write),
              new CoordinationContext(
                  context.keyspaceVersion(),
                  context.nowUnixSeconds(),
                  context.quorum(),
                  plan,
                  context.budget()));
      forwardEffects(OVERWRITE_STEP, overwrite.begin());
    }
  }

  private static StorageResponse resultOfOverwrite(StorageResponse response) {
    String cause = FutureVersions.REFUSAL.message().orElseThrow();
    return switch (response) {
      case StorageResponse.Succeeded(Answer.Decided decided, var unused)
          when decided.outcome() == Answer.Decided.Outcome.APPLIED ->
          WriteCoordination.DONE;
      case StorageResponse.Succeeded unused ->
          StorageResponse.of(Refusal.invalid(cause + "; write it again in three minutes"));
      case StorageResponse.Refused(var refusal) ->
          StorageResponse.of(
              Refusal.internal(
                  cause
                      + "; overwriting it failed: "
                      + refusal.message().orElse(refusal.code().name())));
    };
  }

  @Override
  void refuse(Refusal refusal) {
    super.refuse(refusal);
    // Stop both steps, so that neither begins a write after the deadline.
    plainWrite.refuse(refusal);
    if (overwrite != null) {
      overwrite.refuse(refusal);
    }
  }
}
