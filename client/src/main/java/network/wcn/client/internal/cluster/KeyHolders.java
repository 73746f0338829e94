package network.wcn.client.internal.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import network.wcn.client.ClientNode;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.Layout;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ContractView;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.onchain.SettingsCodec;

/**
 * Knows whose nodes have a replica of a key in their own database, which saves them a call as
 * coordinators. A wrong answer costs only that call. One thread follows the view, and any may ask.
 */
public final class KeyHolders {
  private volatile Optional<Known> known = Optional.empty();

  private record Known(Keyspace keyspace, Map<OperatorId, Integer> slots) {}

  /** Follows a new view; a new keyspace takes up to a second. */
  public void follow(ContractView view) {
    Map<OperatorId, Integer> slots = new HashMap<>();
    for (int slot = 0; slot < view.operatorSlots().size(); slot++) {
      int own = slot;
      view.operatorSlots().get(slot).ifPresent(entry -> slots.put(entry.id(), own));
    }
    try {
      Layout layout = SettingsCodec.decode(view.settings()).layoutOf(view.keyspaceInForce());
      known =
          slots.size() > layout.replicas()
              ? Optional.of(new Known(keyspaceOf(layout), slots))
              : Optional.empty();
    } catch (IllegalArgumentException | MalformedMessageException _) {
      known = Optional.empty(); // Any node can coordinate.
    }
  }

  private Keyspace keyspaceOf(Layout layout) {
    return known
        .map(Known::keyspace)
        .filter(last -> last.layout().equals(layout))
        .orElseGet(() -> Keyspace.of(layout));
  }

  /** Returns the nodes whose operators hold {@code key}; all if that is not known. */
  public Predicate<ClientNode> of(Bytes key) {
    Optional<Known> now = known;
    if (now.isEmpty()) {
      return _ -> true;
    }
    ReplicaSet replicas = now.get().keyspace.replicas(ShardId.of(key));
    Map<OperatorId, Integer> slots = now.get().slots;
    return node -> node.operator().map(slots::get).filter(replicas::contains).isPresent();
  }
}
