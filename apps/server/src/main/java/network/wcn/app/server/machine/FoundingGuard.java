package network.wcn.app.server.machine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.wcn.adapter.raft.FirstView;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.adapter.raft.VoterConfig;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.db.store.IdentityFile;
import network.wcn.app.node.service.NodeAdapters;
import network.wcn.app.node.service.membership.ClusterLinks;
import network.wcn.app.voter.VoterSettings;
import network.wcn.domain.api.Api;
import network.wcn.domain.membership.ContractDataReader;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;

/**
 * Keeps a machine's voter from founding a network that exists although all of its first voters have
 * lost their directories. Its view would go back to the genesis, whatever data has moved since.
 */
public final class FoundingGuard {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

  private final MachineSettings settings;
  private final NodeAdapters node;

  public FoundingGuard(MachineSettings settings, NodeAdapters node) {
    this.settings = settings;
    this.node = node;
  }

  /**
   * Returns the voter's settings: without the genesis if the database has served a network, and
   * else with the condition that no node of the genesis runs.
   */
  public VoterSettings guard(VoterSettings voter) {
    return voter.withFirstView(
        voter
            .config()
            .flatMap(VoterConfig::firstView)
            .filter(_ -> !hasDatabaseServed())
            .map(first -> new FirstView(first.genesis(), () -> runningNode(first.genesis()))));
  }

  private boolean hasDatabaseServed() {
    return switch (new IdentityFile(settings.database().storage().directory()).read()) {
      case IdentityFile.Content.Absent() -> false;
      case IdentityFile.Content.Damaged _ -> true;
      case IdentityFile.Content.Intact intact -> intact.identity().owner().isPresent();
    };
  }

  /** A node opens its port only when it has read a view, so one that answers proves a network. */
  private Optional<String> runningNode(ViewBackup genesis) {
    NodeAddresses addresses = new NodeAddresses(settings.node().addressCalledAtLoopback());
    ContractDataReader data = node.onChainData();
    List<RpcLink> links =
        genesis.view().operatorSlots().stream()
            .flatMap(Optional::stream)
            // With a wrong cluster key, the addresses would be those of strangers.
            .filter(entry -> data.matchesKey(entry).orElse(false))
            .flatMap(entry -> data.operator(entry).nodes().stream())
            .map(each ->
                node.transports()
                    .get()
                    .dial(addresses.primary(each, Api.REPLICA), ClusterLinks.OPERATIONS))
            .toList();
    Deadline deadline = Deadline.after(node.ticker(), PROBE_TIMEOUT);
    try {
      return links.stream()
          .filter(link -> link.awaitOpen(deadline))
          .findFirst()
          .map(link ->
              "the network exists: its node at %s runs. Restore the group from wcn admin export --from-node"
                  .formatted(link.target().address().getHostString()));
    } finally {
      links.forEach(RpcLink::close);
    }
  }
}
