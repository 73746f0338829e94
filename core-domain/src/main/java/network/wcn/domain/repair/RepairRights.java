package network.wcn.domain.repair;

import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.replication.admission.PeerClocks;

/** Decides which repair requests a node passes on to its database for another node. */
public final class RepairRights {
  private RepairRights() {}

  /**
   * Returns why a request is refused, or empty if it is allowed. Nobody but the operator's own
   * nodes, which call the database directly, may change its records or its evidence.
   *
   * @param isPrivate whether all machines belong to one owner
   * @param isReachable whether this node can send writes to an operator
   */
  public static Optional<String> refusal(
      RepairRequest request,
      ClusterView view,
      PeerId caller,
      int ownSlot,
      boolean isPrivate,
      IntPredicate isReachable,
      long nowUnixSeconds) {
    List<Integer> slots = view.slotsOfNode(caller);
    if (slots.isEmpty()) {
      return Optional.of("the caller is not a node of this network");
    }
    return switch (request) {
      case RepairRequest.GetStatus unused -> Optional.empty();
      // Refuse until our writes reach the caller. Otherwise it would miss writes that are
      // made after its repair has begun.
      case RepairRequest.Begin(long callerSeconds) ->
          refuseUnless(slots.stream().anyMatch(isReachable::test), "it has not reconnected yet")
              .or(() ->
                  refuseUnless(
                      Math.abs(callerSeconds - nowUnixSeconds) <= PeerClocks.TOLERANCE_SECONDS,
                      "the clocks differ by more than a minute"));
      case RepairRequest.GetMissed missed ->
          refuseUnless(slots.contains(missed.slot()), "the caller is not a node of that operator");
      case RepairRequest.Hash hash ->
          refuseUnlessShared(hash.range(), view.primary(), slots, ownSlot);
      case RepairRequest.Read read ->
          refuseUnlessShared(read.range(), view.primary(), slots, ownSlot);
      case RepairRequest.RepairNow unused ->
          refuseUnless(isPrivate, "only its own operator may start a repair");
      case RepairRequest.InheritLoss unused ->
          Optional.of("only its own nodes may change a database");
      case RepairRequest.Store unused -> Optional.of("only its own nodes may change a database");
      case RepairRequest.CheckIn unused -> Optional.of("only its own nodes may change a database");
    };
  }

  private static Optional<String> refuseUnlessShared(
      RepairRange range, Keyspace keyspace, List<Integer> callerSlots, int ownSlot) {
    return refuseUnless(
        keyspace.holdsAll(ownSlot, range.shards())
            && callerSlots.stream().anyMatch(slot -> keyspace.holdsAll(slot, range.shards())),
        "the two operators do not share these shards");
  }

  private static Optional<String> refuseUnless(boolean isAllowed, String reason) {
    return isAllowed ? Optional.empty() : Optional.of(reason);
  }
}
