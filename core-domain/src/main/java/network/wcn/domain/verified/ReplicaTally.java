package network.wcn.domain.verified;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import network.wcn.domain.InvariantException;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.quorum.MajorityQuorum;
import network.wcn.domain.quorum.Quorum;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.CoordinatorEffect;

/**
 * Makes the calls of one {@link VerifiedCoordination}, and tracks which replicas still count. A
 * replica that fails or sends a forged record is not called again.
 */
final class ReplicaTally {
  /** Four of five. Any two such quorums share three replicas, of which at most one is Byzantine. */
  static final int QUORUM = 4;

  private static final int MAX_REASON_LENGTH = 120;

  private final ClusterView view;
  private final Quorum sets;
  private final long keyspaceVersion;
  private final Set<Integer> usable;
  private final Map<Integer, String> faults = new TreeMap<>();
  private final List<Refusal> invalidRefusals = new ArrayList<>(0);
  private final Set<OperatorId> forgers = new LinkedHashSet<>(0);
  private final Map<Integer, Consumer<ReplicaReply>> pending = new HashMap<>();
  private List<CoordinatorEffect> effects = new ArrayList<>();
  private int nextCallId;

  ReplicaTally(ClusterView view, Operation operation, long nowUnixNanos) {
    this.view = view;
    this.sets = Quorum.of(view, operation.key(), nowUnixNanos);
    this.keyspaceVersion = view.schedule().effectiveVersion(nowUnixNanos);
    this.usable = new LinkedHashSet<>(sets.replicas());
  }

  /** Returns whether {@code responders} are enough: four of each replica set. */
  boolean isQuorum(Set<Integer> responders) {
    for (MajorityQuorum set : sets.majorities()) {
      int votes = 0;
      for (int replica : set.replicas()) {
        votes += responders.contains(replica) ? 1 : 0;
      }
      if (votes < QUORUM) {
        return false;
      }
    }
    return true;
  }

  /** Returns the replicas that have neither failed nor sent a forged record. */
  Set<Integer> usable() {
    return usable;
  }

  void ask(int replica, ReplicaRequest request, Consumer<ReplicaReply> onReply) {
    pending.put(nextCallId, onReply);
    emit(new CoordinatorEffect.Ask(nextCallId++, replica, request, keyspaceVersion));
  }

  void deliver(int call, ReplicaReply reply) {
    Consumer<ReplicaReply> onReply = pending.remove(call);
    if (onReply == null) {
      throw new InvariantException("call " + call + " was reported twice or never made");
    }
    onReply.accept(reply);
  }

  void emit(CoordinatorEffect effect) {
    effects.add(effect);
  }

  /** Returns and clears the collected effects. */
  List<CoordinatorEffect> takeEffects() {
    List<CoordinatorEffect> taken = effects;
    effects = new ArrayList<>();
    return taken;
  }

  /** Excludes a replica whose call has failed, or whose reply is not the expected one. */
  void excludeFailed(int replica, ReplicaReply reply) {
    if (usable.contains(replica)
        && reply instanceof ReplicaReply.Answered(StorageResponse.Refused(Refusal refusal))
        && refusal.isInvalid()) {
      invalidRefusals.add(refusal);
    }
    exclude(replica, describe(reply));
  }

  /** Excludes a replica that has returned a record which the owner did not sign. */
  void excludeForger(int replica) {
    forgers.add(operator(replica));
    exclude(replica, "sent a forged record");
  }

  private void exclude(int replica, String fault) {
    usable.remove(replica);
    faults.putIfAbsent(replica, fault);
  }

  Set<OperatorId> forgers() {
    return Collections.unmodifiableSet(forgers);
  }

  private OperatorId operator(int replica) {
    return view.operator(replica).orElseThrow().id();
  }

  private static String describe(ReplicaReply reply) {
    return switch (reply) {
      case ReplicaReply.Failed(var reason) when reason == ReplicaReply.Reason.UNREACHABLE ->
          "is not connected, or runs the reference";
      case ReplicaReply.Failed unused -> "did not answer";
      case ReplicaReply.Answered(StorageResponse.Refused(Refusal refusal)) -> describe(refusal);
      case ReplicaReply.Answered unused when reply.isDone() -> "has a database of the reference";
      case ReplicaReply.Answered unused -> "sent an answer that does not fit the request";
    };
  }

  private static String describe(Refusal refusal) {
    return switch (refusal.code()) {
      case UNAUTHORIZED -> "does not admit this client";
      case KEYSPACE_VERSION_MISMATCH -> "sees another keyspace";
      case INTERNAL -> "refused: " + printable(refusal.message().orElse("no reason given"));
    };
  }

  /** Sanitizes text that may come from a Byzantine replica and is printed on terminals. */
  private static String printable(String text) {
    return text.substring(0, Math.min(text.length(), MAX_REASON_LENGTH)).replaceAll("\\p{C}", " ");
  }

  /**
   * Returns the error once no quorum is left. It is final only if two replicas call the request
   * invalid, since one may be Byzantine.
   */
  Refusal refusal() {
    String reasons =
        faults.entrySet().stream()
            .map(fault -> "operator " + operator(fault.getKey()) + " " + fault.getValue())
            .collect(Collectors.joining("; "));
    String message = "a verified namespace needs 4 of 5 replicas: " + reasons;
    return invalidRefusals.size() > 1 ? Refusal.invalid(message) : Refusal.network(message);
  }
}
