package network.wcn.domain.replication.coordination;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.PendingCalls.Purpose;

/**
 * Wraps a plain read of a field or a map, so that all replicas that it counts have applied the same
 * range writes. Otherwise a replica that has missed the deletion of the whole map could resurrect a
 * field that the others never had, and so have no tombstone for.
 *
 * <p>Replicas append the {@link MapHeader} that they have applied. A replica that lacks the newest
 * header is sent that header and queried again. If its reply has already been counted, the read
 * starts over. Nearly all maps have no range writes, and then this class only forwards calls.
 */
final class MapHeaderAgreement extends Coordination {
  /** Limits restarts, so that a map whose TTL changes all the time can still be read. */
  private static final int MAX_RESTARTS = 3;

  /**
   * A call that {@code read} has made. {@code isRepeated} is true if it is sent again after the
   * replica was given the newest header.
   */
  private record Call(Coordination read, CoordinatorEffect.Ask ask, boolean isRepeated) {}

  private record Timer(Coordination read, int timerId) {}

  private final MapKey map;
  private final Supplier<Coordination> readFactory;

  /** The calls so far, indexed by their round number. */
  private final List<Call> sentCalls = new ArrayList<>();

  private final List<Timer> timers = new ArrayList<>(1);
  private Coordination currentRead;
  private Optional<StoredRecord> newestHeader = Optional.empty();
  private boolean hasCountedReply;
  private int restarts;

  MapHeaderAgreement(MapKey map, CoordinationContext context, Supplier<Coordination> readFactory) {
    super(context);
    this.map = map;
    this.readFactory = readFactory;
    this.currentRead = readFactory.get();
  }

  @Override
  boolean comparesMapHeaders() {
    return true;
  }

  @Override
  void askFirst() {
    forwardEffects(currentRead, currentRead.begin());
  }

  @Override
  void onReply(PendingCalls.Pending pending, ReplicaReply reply) {
    Call call = sentCalls.get(pending.round());
    if (pending.purpose() == Purpose.REPAIR) {
      if (reply.isDone()) {
        send(new Call(call.read, call.ask, /* isRepeated= */ true));
      } else {
        deliver(call, new ReplicaReply.Failed(ReplicaReply.Reason.BROKEN));
      }
    } else if (needsHeaderComparison(call, reply)) {
      compare(call, pending, reply);
    } else {
      deliver(call, reply);
    }
  }

  private boolean needsHeaderComparison(Call call, ReplicaReply reply) {
    return call.read.equals(currentRead)
        && !calls.isAnswered()
        && call.ask.request() instanceof ReplicaRequest.Read
        && reply
            instanceof ReplicaReply.Answered(StorageResponse.Succeeded(var unused, var metadata))
        && metadata.isPresent();
  }

  private void compare(Call call, PendingCalls.Pending pending, ReplicaReply reply) {
    Optional<StoredRecord> replicaHeader = reply.mapHeader();
    int order =
        MapHeader.of(replicaHeader)
            .rangeVersion()
            .compareTo(MapHeader.of(newestHeader).rangeVersion());
    boolean isReplicaBehind = order < 0;
    boolean isReplicaAhead = order > 0;
    if (isReplicaBehind && !call.isRepeated) {
      calls.repair(
          pending.replica(), pending.round(), MapHeader.keyOf(map), newestHeader.orElseThrow());
      return;
    }
    newestHeader = isReplicaAhead ? replicaHeader : newestHeader;
    if (isReplicaAhead && hasCountedReply && restarts++ < MAX_RESTARTS) {
      currentRead.refuse(Refusal.internal("the read has started over"));
      currentRead = readFactory.get();
      hasCountedReply = false;
      forwardEffects(currentRead, currentRead.begin());
    } else {
      hasCountedReply = true;
    }
    deliver(call, reply);
  }

  private void deliver(Call call, ReplicaReply reply) {
    forwardEffects(call.read, call.read.onReply(call.ask.call(), reply));
  }

  @Override
  void wakeUp(int timerId) {
    Timer timer = timers.get(timerId);
    forwardEffects(timer.read, timer.read.onWake(timer.timerId));
  }

  private void forwardEffects(Coordination read, List<CoordinatorEffect> effects) {
    for (CoordinatorEffect effect : effects) {
      switch (effect) {
        case CoordinatorEffect.Ask ask -> send(new Call(read, ask, /* isRepeated= */ false));
        case CoordinatorEffect.WakeAfter(int timerId, var delay) -> {
          calls.wakeAfter(timers.size(), delay);
          timers.add(new Timer(read, timerId));
        }
        case CoordinatorEffect.Answer(var response) -> {
          if (read.equals(currentRead)) {
            calls.answer(response);
          }
        }
      }
    }
  }

  private void send(Call call) {
    calls.ask(call.ask.replica(), Purpose.QUERY, sentCalls.size(), call.ask.request());
    sentCalls.add(call);
  }

  @Override
  void refuse(Refusal refusal) {
    super.refuse(refusal);
    currentRead.refuse(refusal);
  }
}
