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
 * Tracks which operators hold a replica of a key. Their nodes are the better coordinators, because
 * they save one remote call; a stale result costs only that call.
 *
 * <p>One thread updates the view, and any thread may query it.
 */
public final class KeyHolders {
  private volatile Optional<Snapshot> snapshot = Optional.empty();

  private record Snapshot(Keyspace keyspace, Map<OperatorId, Integer> slots) {}

  /** Switches to a new view. Computing a new keyspace takes up to a second. */
  public void follow(ContractView view) {
    Map<OperatorId, Integer> slots = new HashMap<>();
    for (int slot = 0; slot < view.operatorSlots().size(); slot++) {
      int own = slot;
      view.operatorSlots().get(slot).ifPresent(entry -> slots.put(entry.id(), own));
    }
    try {
      Layout layout = SettingsCodec.decode(view.settings()).layoutOf(view.keyspaceInForce());
      snapshot =
          slots.size() > layout.replicas()
              ? Optional.of(new Snapshot(keyspaceOf(layout), slots))
              : Optional.empty();
    } catch (IllegalArgumentException | MalformedMessageException unused) {
      snapshot = Optional.empty(); // This only costs speed, because any node can coordinate.
    }
  }

  private Keyspace keyspaceOf(Layout layout) {
    return snapshot
        .map(Snapshot::keyspace)
        .filter(last -> last.layout().equals(layout))
        .orElseGet(() -> Keyspace.of(layout));
  }

  /**
   * Returns a filter for the nodes whose operators hold {@code key}. Accepts all nodes if unknown.
   */
  public Predicate<ClientNode> of(Bytes key) {
    Optional<Snapshot> now = snapshot;
    if (now.isEmpty()) {
      return unused -> true;
    }
    ReplicaSet replicas = now.get().keyspace.replicas(ShardId.of(key));
    Map<OperatorId, Integer> slots = now.get().slots;
    return node -> node.operator().map(slots::get).filter(replicas::contains).isPresent();
  }
}
