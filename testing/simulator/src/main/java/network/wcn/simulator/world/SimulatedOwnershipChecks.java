package network.wcn.simulator.world;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.instance.DatabaseInstance;
import network.wcn.domain.instance.DirectoryOwner;
import network.wcn.domain.instance.HeartbeatRequest;
import network.wcn.domain.instance.HeartbeatResponse;
import network.wcn.domain.instance.HeartbeatWitness;
import network.wcn.domain.instance.OwnershipAnswer;
import network.wcn.domain.instance.OwnershipCheck;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.peers.Affiliation;
import network.wcn.domain.membership.peers.NodeOwners;
import network.wcn.domain.replica.ReplicaEvent;

/**
 * Runs the production ownership checks of a simulated node at its database, until the node crashes.
 * Also exchanges heartbeats, and determines the owner of each node that several operators list.
 */
final class SimulatedOwnershipChecks {
  private static final long INTERVAL_NANOS = DatabaseInstance.CHECK_INTERVAL_MILLIS * World.MILLI;
  private static final long INTERVAL_WHILE_WAITING_NANOS = 250 * World.MILLI;

  private final World world;
  private final SimulatedNode node;
  private final OperatorId operator;
  private final HeartbeatWitness witness = new HeartbeatWitness();
  private final NodeOwners owners = new NodeOwners();
  private final Set<Integer> respondedSlots = new HashSet<>();
  private final Set<Integer> possiblyOutdatedSlots = new HashSet<>();
  private OptionalLong firstRoundMillis = OptionalLong.empty();
  private boolean hasDatabaseAnswered;
  private boolean hasFinishedStartupWait;

  private Optional<OperatorId> databaseOwner = Optional.empty();
  private boolean isStopped;
  private int rounds;

  SimulatedOwnershipChecks(World world, SimulatedNode node) {
    this.world = world;
    this.node = node;
    this.operator = SimulatedChain.id(node.slot);
    owners.follow(node.view());
    world.after(0, this::runRound);
  }

  /** Stops the checks, because the node has crashed. */
  void end() {
    isStopped = true;
  }

  NodeOwners owners() {
    return owners;
  }

  /** Returns whether the database would serve a request of this node now. */
  boolean isAdmitted() {
    return node.replica().isClaimed()
        && node.database()
            .replica()
            .refusalAtDatabase(OptionalLong.of(node.replica().run()), world.nowMillis())
            .isEmpty();
  }

  private void runRound() {
    if (isStopped) {
      return;
    }
    askDisputedNodes();
    if (node.database().isUp()) {
      checkOwnership();
    }
    if (hasDatabaseAnswered && ownOperator().isPresent()) {
      firstRoundMillis = OptionalLong.of(firstRoundMillis.orElse(world.nowMillis()));
      rounds++;
      world.operators.forEach(this::exchangeHeartbeats);
    }
    world.after(
        node.replica().isClaimed() ? INTERVAL_NANOS : INTERVAL_WHILE_WAITING_NANOS, this::runRound);
  }

  private Optional<OperatorId> ownOperator() {
    ClusterView view = node.view();
    OptionalInt slot =
        new Affiliation(
                node.peer, Optional.empty(), databaseOwner, owners.firstLister(view, node.peer))
            .slotIn(view);
    return view.operator(slot.orElse(-1)).map(ClusterOperator::id);
  }

  private void askDisputedNodes() {
    for (NodeEndpoint disputed : NodeOwners.disputedNodes(node.view())) {
      world.nodes().stream()
          .filter(other -> other.peer.equals(disputed.peerId()))
          .flatMap(other ->
              other.ownershipChecks().flatMap(SimulatedOwnershipChecks::ownOperator).stream())
          .forEach(owner -> owners.onSelfReport(disputed, owner));
    }
  }

  private OwnershipCheck.Purpose purpose() {
    if (ownOperator().isEmpty() || firstRoundMillis.isEmpty()) {
      return OwnershipCheck.Purpose.CHECK;
    }
    OwnershipCheck.Purpose purpose =
        OwnershipCheck.Purpose.afterWaiting(
            world.nowMillis() - firstRoundMillis.getAsLong(),
            respondedSlots.size() == world.operators.size(),
            respondedSlots.stream().filter(slot -> slot != node.slot).count(),
            !hasFinishedStartupWait && !possiblyOutdatedSlots.isEmpty());
    hasFinishedStartupWait |= purpose != OwnershipCheck.Purpose.CHECK;
    return purpose;
  }

  private void checkOwnership() {
    long now = world.nowMillis();
    OwnershipCheck.Purpose purpose = purpose();
    boolean wasAdmitted = isAdmitted();
    OwnershipCheck check =
        witness.ownershipCheck(node.view(), SimulatedChain.NETWORK, ownOperator(), purpose, now);
    OwnershipAnswer answer = node.database().answer(check);
    databaseOwner = answer.owner().map(DirectoryOwner::operator);
    witness.onAnswer(check, answer, now);
    hasDatabaseAnswered = true;
    node.on(
        new ReplicaEvent.OwnershipAnswered(
            check, Optional.of(answer), check.operator().isPresent()));
    if (node.replica().isClaimed() && !wasAdmitted) {
      node.checkDatabase();
    }
  }

  private void exchangeHeartbeats(SimulatedOperator other) {
    List<SimulatedNode> candidates =
        other.nodes.stream().filter(each -> each != node && each.isUp()).toList();
    if (candidates.isEmpty()) {
      return;
    }
    SimulatedNode peerNode = candidates.get(rounds % candidates.size());
    HeartbeatRequest request =
        witness.request(operator, SimulatedChain.id(peerNode.slot), world.nowMillis());
    world.network.call(
        node.slot,
        peerNode.slot,
        () ->
            peerNode
                .ownershipChecks()
                .flatMap(peerChecks -> peerChecks.respond(node.peer, request))
                .ifPresent(response ->
                    world.send(
                        peerNode.slot,
                        node.slot,
                        () -> onHeartbeatResponse(peerNode.slot, response))));
  }

  private Optional<HeartbeatResponse> respond(PeerId caller, HeartbeatRequest request) {
    return witness.respond(
        node.view(), ownOperator(), purpose(), caller, request, world.nowMillis());
  }

  private void onHeartbeatResponse(int slot, HeartbeatResponse response) {
    respondedSlots.add(slot);
    if (response.mayBeOutdated()) {
      possiblyOutdatedSlots.add(slot);
    } else {
      possiblyOutdatedSlots.remove(slot);
    }
    witness.onPeerReport(
        node.view(), SimulatedChain.id(slot), response.callerHeartbeats(), world.nowMillis());
  }
}
