package network.wcn.domain.membership.peers;

import java.util.Optional;
import java.util.OptionalInt;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;

/**
 * Decides which operator a node itself belongs to, even if others list it, too.
 *
 * <p>That is the configured one. Without one it is the only operator that lists the node, or of
 * several the owner of its database's directory, or else the one that listed it first.
 */
public record Affiliation(
    PeerId self,
    Optional<OperatorId> configured,
    Optional<OperatorId> ofDatabase,
    Optional<OperatorId> firstLister) {

  /** Returns the operator's slot; nothing if it does not list the node, or is not known. */
  public OptionalInt slotIn(ClusterView view) {
    OptionalInt slot = view.ownSlot(self, configured);
    if (slot.isEmpty() && configured.isEmpty()) {
      slot = view.ownSlot(self, ofDatabase);
    }
    if (slot.isEmpty() && configured.isEmpty()) {
      slot = view.ownSlot(self, firstLister);
    }
    return slot;
  }

  /**
   * Returns whether the node may answer with its database: not if only other operators list it. One
   * that cannot tell does, since its own operator must not suffer from a false listing.
   */
  public boolean mayServe(ClusterView view) {
    return slotIn(view).isPresent()
        || (view.isNode(self) && configured.isEmpty() && ofDatabase.isEmpty());
  }
}
