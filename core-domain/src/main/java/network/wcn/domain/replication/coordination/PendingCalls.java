package network.wcn.domain.replication.coordination;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.InvariantException;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.RequestTrailer.Scope;
import network.wcn.domain.replication.StorageResponse;
import org.jspecify.annotations.Nullable;

/** Tracks a coordination's calls to replicas, and collects the effects for its caller. */
final class PendingCalls {
  enum Purpose {
    /** The operation itself, or a part of it. */
    QUERY,
    /** A read beside the operation: whether a record is live, or whether a replica lags. */
    CHECK,
    /** Bringing a replica up to date. */
    REPAIR
  }

  record Pending(int replica, Purpose purpose, int round) {}

  /** The initial capacity: enough for one round over a replica set. */
  private static final int USUAL_EFFECTS = 6;

  private final CoordinationContext context;

  /** Indexed by call number; null once the call's reply was reported. */
  private final List<@Nullable Pending> calls = new ArrayList<>(USUAL_EFFECTS);

  private @Nullable List<CoordinatorEffect> effects;
  private boolean answered;
  private int nextRound;
  private int nextTimerId;

  PendingCalls(CoordinationContext context) {
    this.context = context;
  }

  CoordinationContext context() {
    return context;
  }

  void askAll(Collection<Integer> replicas, Purpose purpose, int round, ReplicaRequest request) {
    replicas.forEach(replica -> ask(replica, purpose, round, request));
  }

  void ask(int replica, Purpose purpose, int round, ReplicaRequest request) {
    int call = calls.size();
    calls.add(new Pending(replica, purpose, round));
    emit(new CoordinatorEffect.Ask(call, replica, request, context.keyspaceVersion()));
  }

  /** Returns a request that every replica understands, also those of the reference. */
  ReplicaRequest plainRequest(Operation.Read read) {
    return new ReplicaRequest.Read(read, Optional.empty());
  }

  /** Returns a request that also asks for metadata. */
  ReplicaRequest requestWithMetadata(Operation.Read read, Detail detail, Scope scope) {
    return new ReplicaRequest.Read(
        read, Optional.of(new RequestTrailer.Read(detail, context.nowUnixSeconds(), scope)));
  }

  /** Sends {@code record} to a stale replica as a repair. */
  void repair(int replica, int round, RecordKey key, StoredRecord record) {
    ask(replica, Purpose.REPAIR, round, new ReplicaRequest.Repair(key, record));
  }

  /** Returns the call that a reply belongs to, and marks it as complete. */
  Pending complete(int call) {
    Pending pending = call >= 0 && call < calls.size() ? calls.set(call, null) : null;
    if (pending == null) {
      throw new InvariantException("call " + call + " was reported twice or never made");
    }
    return pending;
  }

  /** Returns how many calls were made so far, which is also the number of the next one. */
  int callCount() {
    return calls.size();
  }

  /** Returns how many calls of that purpose and round are in flight. */
  int outstanding(Purpose purpose, int round) {
    int count = 0;
    for (int i = 0; i < calls.size(); i++) {
      Pending call = calls.get(i);
      if (call != null && call.purpose == purpose && call.round == round) {
        count++;
      }
    }
    return count;
  }

  /** Returns the replicas that have not replied to every call of that round. */
  Set<Integer> awaitedReplicas(int round) {
    Set<Integer> awaited = new HashSet<>();
    for (Pending call : calls) {
      if (call != null && call.round == round) {
        awaited.add(call.replica);
      }
    }
    return awaited;
  }

  /** Returns a new round number, which groups calls that belong together. */
  int newRound() {
    return nextRound++;
  }

  /** Sets a timer, and returns a new number that identifies it. */
  int wakeAfter(Duration delay) {
    wakeAfter(nextTimerId, delay);
    return nextTimerId++;
  }

  void wakeAfter(int timerId, Duration delay) {
    emit(new CoordinatorEffect.WakeAfter(timerId, delay));
  }

  /** Answers the client. Later answers are ignored. */
  void answer(StorageResponse response) {
    if (!answered) {
      answered = true;
      emit(new CoordinatorEffect.Answer(response));
    }
  }

  boolean isAnswered() {
    return answered;
  }

  /** Returns and clears the collected effects. */
  List<CoordinatorEffect> takeEffects() {
    List<CoordinatorEffect> taken = effects;
    effects = null;
    return taken == null ? List.of() : taken;
  }

  private void emit(CoordinatorEffect effect) {
    if (effects == null) {
      effects = new ArrayList<>(USUAL_EFFECTS);
    }
    effects.add(effect);
  }
}
