package network.wcn.domain.instance;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.Migration;

/**
 * A node's memory of the latest {@linkplain Heartbeat heartbeats} of every operator's databases. A
 * heartbeat belongs to a <em>run</em>: one lifetime of a database process, from start to stop.
 *
 * <p>When two nodes talk, they exchange the latest heartbeats of both their operators. So an
 * operator that restores a snapshot of all its machines still learns that its database is outdated.
 *
 * <p>What another operator (a <em>witness</em>) reports about ours counts only if the witness holds
 * shards, and only once enough witnesses agree to form a quorum with our operator: two with five
 * replicas, or one with three. A network with verified namespaces expects Byzantine operators, so
 * with five replicas at least a third of the keyspace's operators must also agree.
 *
 * <p>The memory survives a restart of the node: each {@link OwnershipCheck} sends it to the
 * database, which stores it in its directory, and each reply returns it.
 *
 * <p>After an outage, a database that was restored from a snapshot may start first and reach no
 * witness. That does no harm while there is no quorum. Nodes that start later send the heartbeats
 * that they remember to the restored operator's node, and {@linkplain
 * OwnershipCheck.Purpose#afterWaiting delay serving} while the restored database {@linkplain
 * HeartbeatResponse#mayBeOutdated may be outdated}.
 *
 * <p>Not thread-safe. Times come from a monotonic clock.
 */
public final class HeartbeatWitness {
  /** How many runs of one operator are remembered, and sent in one message. */
  public static final int MAX_RUNS = 4;

  private final HeartbeatMemory memory = new HeartbeatMemory();

  /** What other operators have reported about ours, by witness and run. */
  private final Map<OperatorId, Map<Long, PeerReport>> peerReports = new LinkedHashMap<>();

  /** The heartbeat counts that the database compared in the latest ownership check, by run. */
  private final Map<Long, Long> checkedCounts = new HashMap<>();

  /** The run of the database that has answered last. */
  private OptionalLong databaseRun = OptionalLong.empty();

  private record PeerReport(Heartbeat heartbeat, long atMillis) {}

  /** Returns the accepted heartbeats of {@code operator}. */
  public List<Heartbeat> heartbeatsOf(OperatorId operator, long nowMillis) {
    return memory.announcementOf(operator, nowMillis).heartbeats();
  }

  /**
   * Returns an ownership check with the heartbeats of this operator and of all operators that hold
   * or receive shards. The database regards the other operators in it as the possible sources of a
   * rebuild.
   */
  public OwnershipCheck ownershipCheck(
      ClusterView view,
      NetworkId network,
      Optional<OperatorId> ownOperator,
      OwnershipCheck.Purpose purpose,
      long nowMillis) {
    return new OwnershipCheck(
        network,
        ownOperator,
        purpose,
        ownOperator.map(id -> heartbeatsOf(id, nowMillis)).orElse(List.of()),
        Stream.concat(ownOperator.stream(), replicasOf(view))
            .distinct()
            .map(operator -> memory.announcementOf(operator, nowMillis))
            .toList());
  }

  private static Stream<OperatorId> replicasOf(ClusterView view) {
    return Stream.concat(
            Stream.of(view.primary()), view.migration().stream().map(Migration::target))
        .flatMap(keyspace -> operatorsOf(view, keyspace));
  }

  private static Stream<OperatorId> operatorsOf(ClusterView view, Keyspace keyspace) {
    return keyspace.members().stream()
        .flatMap(slot -> view.operator(slot).stream())
        .map(ClusterOperator::id);
  }

  /** Handles the database's reply to {@code check}. */
  public void onAnswer(OwnershipCheck check, OwnershipAnswer answer, long nowMillis) {
    memory.addAll(answer.witnessed(), nowMillis);
    check
        .operator()
        .ifPresent(ownOperator ->
            memory.add(ownOperator, answer.heartbeat().stream().toList(), nowMillis));
    databaseRun = OptionalLong.of(answer.run());
    checkedCounts.clear();
    if (check.purpose() != OwnershipCheck.Purpose.CHECK) {
      check.heartbeats().forEach(sent -> checkedCounts.put(sent.run(), sent.count()));
    }
  }

  /** Returns the run of the database that has answered last. */
  public OptionalLong databaseRun() {
    return databaseRun;
  }

  /**
   * Records that the database does not support ownership checks, so that no other node waits for it
   * to compare heartbeats.
   */
  public void onChecksUnsupported() {
    databaseRun = OptionalLong.empty();
  }

  /** Returns the request that a node of {@code ownOperator} sends to a node of {@code callee}. */
  public HeartbeatRequest request(OperatorId ownOperator, OperatorId callee, long nowMillis) {
    return new HeartbeatRequest(
        memory.announcementOf(ownOperator, nowMillis), memory.announcementOf(callee, nowMillis));
  }

  /**
   * Stores the heartbeats that the node {@code caller} sends, and returns the reply. The reply is
   * empty unless the operator that the request names lists the caller as its node.
   *
   * @param ownOperator this node's operator, if known
   * @param purpose the purpose that this node's ownership check would have now
   */
  public Optional<HeartbeatResponse> respond(
      ClusterView view,
      Optional<OperatorId> ownOperator,
      OwnershipCheck.Purpose purpose,
      PeerId caller,
      HeartbeatRequest request,
      long nowMillis) {
    OperatorId operator = request.callerHeartbeats().operator();
    if (view.slotOf(operator).stream().noneMatch(view.slotsOfNode(caller)::contains)) {
      return Optional.empty();
    }
    memory.add(operator, request.callerHeartbeats().heartbeats(), nowMillis);
    Optional<Announcement> ourHeartbeatsSeenByPeer =
        Optional.of(request.calleeHeartbeats())
            .filter(reported -> ownOperator.equals(Optional.of(reported.operator())));
    ourHeartbeatsSeenByPeer.ifPresent(
        reported -> onPeerReport(view, operator, reported, nowMillis));
    // While the purpose is CHECK, this node is not serving, and its database will compare all
    // heartbeats before it does. Otherwise one witness is enough for a warning, because a second
    // one may have reported to another node of our operator.
    boolean mayBeOutdated =
        purpose != OwnershipCheck.Purpose.CHECK
            && ourHeartbeatsSeenByPeer.stream()
                .flatMap(reported -> reported.heartbeats().stream())
                .anyMatch(this::isUnchecked);
    return Optional.of(
        new HeartbeatResponse(memory.announcementOf(operator, nowMillis), mayBeOutdated));
  }

  /**
   * Returns whether {@code heartbeat} is newer than those of the last ownership check, and so may
   * show that our database is outdated. Heartbeats of the current run are excluded, because the
   * operator's other nodes keep producing them.
   */
  private boolean isUnchecked(Heartbeat heartbeat) {
    return databaseRun.isPresent()
        && heartbeat.run() != databaseRun.getAsLong()
        && heartbeat.count() > checkedCounts.getOrDefault(heartbeat.run(), 0L);
  }

  /**
   * Stores what a node of {@code witness} reports about this node's operator, and accepts a
   * heartbeat once enough witnesses agree.
   */
  public void onPeerReport(
      ClusterView view, OperatorId witness, Announcement reported, long nowMillis) {
    OperatorId own = reported.operator();
    if (witness.equals(own)) {
      memory.add(own, reported.heartbeats(), nowMillis);
      return;
    }
    Map<Long, PeerReport> byRun = new HashMap<>();
    reported.heartbeats().forEach(each -> byRun.put(each.run(), new PeerReport(each, nowMillis)));
    peerReports.put(witness, byRun);
    // Nearly every report repeats known heartbeats. Counting the witnesses each time would
    // take time quadratic in the number of operators.
    List<Heartbeat> unknown =
        reported.heartbeats().stream().filter(each -> !memory.covers(own, each)).toList();
    if (!unknown.isEmpty() || peerReports.size() > view.operators().size()) {
      peerReports.keySet().retainAll(membersOf(view));
    }
    for (Heartbeat heartbeat : unknown) {
      // Accept the highest count that enough witnesses have reached.
      peerReports.values().stream()
          .flatMap(reportsByRun -> Stream.ofNullable(reportsByRun.get(heartbeat.run())))
          .sorted((a, b) -> Long.compare(b.heartbeat().count(), a.heartbeat().count()))
          .skip(witnessesNeeded(view) - 1)
          .findFirst()
          .ifPresent(agreed -> memory.add(own, List.of(agreed.heartbeat()), agreed.atMillis()));
    }
  }

  /**
   * Returns how many witnesses must agree. While a migration changes the size of replica sets, the
   * smaller size counts.
   */
  private static int witnessesNeeded(ClusterView view) {
    int replicas = view.primary().replicaCount();
    int targetReplicas =
        view.migration().map(running -> running.target().replicaCount()).orElse(replicas);
    int thirdOfMembers =
        replicas == ReplicaSet.MAX_SIZE && view.settings().allowsVerifiedNamespaces()
            ? Math.ceilDiv(view.primary().members().size(), 3)
            : 0;
    return Math.max(Math.max(1, Math.min(replicas, targetReplicas) / 2), thirdOfMembers);
  }

  private static Set<OperatorId> membersOf(ClusterView view) {
    return operatorsOf(view, view.primary()).collect(Collectors.toSet());
  }
}
