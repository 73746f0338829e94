package network.wcn.client.internal.cluster;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.wcn.client.ClientNode;
import network.wcn.client.internal.Addresses;
import network.wcn.client.internal.ClientSettings;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractDataReader;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.key.ClusterKeyCheck;
import network.wcn.domain.membership.key.ClusterKeyCheck.Verdict;
import network.wcn.wire.identity.PeerAddresses;
import network.wcn.wire.onchain.OnChainData;
import network.wcn.wire.onchain.PrivateSettings;

/**
 * Selects from the cluster view the nodes that a client may dial. Until the cluster key is
 * confirmed, only the bootstrap nodes are used, because a wrong key decrypts to random addresses.
 * Not thread-safe.
 */
public final class NodeSelection {
  /**
   * A dummy key. Peer IDs are not encrypted, so it suffices to find a bootstrap node's operator.
   */
  private static final ContractDataReader WITHOUT_KEY =
      new OnChainData(new ClusterKey(Bytes.wrap(new byte[ClusterKey.SIZE_BYTES])));

  private static final Logger LOG = System.getLogger(NodeSelection.class.getName());

  private final ClientSettings settings;
  private final Optional<ContractDataReader> keyed;
  private final List<ClientNode> bootstrap;
  private final Set<Ipv4Address> reached;
  private boolean isKeyConfirmed;
  private boolean hasWarned;
  private boolean lackedPreferred;

  /**
   * The nodes selected from one view.
   *
   * @param targets the nodes that receive operations
   * @param trusted the nodes that may supply the next view
   * @param isWholeNetwork whether the nodes were discovered with the cluster key
   * @param problem why the client's settings cannot work in this network, if they cannot
   */
  public record Selected(
      List<ClientNode> targets,
      List<ClientNode> trusted,
      boolean isWholeNetwork,
      Optional<String> problem) {}

  /**
   * @param keyed decrypts the view with the cluster key, if the client has one
   * @param addresses the bootstrap nodes' addresses; the cluster key is confirmed if the view lists
   *     one
   */
  public NodeSelection(
      ClientSettings settings,
      Optional<ContractDataReader> keyed,
      List<ClientNode> bootstrap,
      List<InetAddress> addresses) {
    this.settings = settings;
    this.keyed = keyed;
    this.bootstrap = bootstrap;
    this.reached =
        addresses.stream()
            .filter(Inet4Address.class::isInstance)
            .map(address -> Ipv4Address.fromBytes(Bytes.of(address.getAddress())))
            .collect(Collectors.toSet());
  }

  /** Returns whether the client needs a view: to find nodes, or to learn who runs them. */
  public boolean needsView() {
    return keyed.isPresent()
        || (!(settings.ignored().isEmpty() && settings.preferred().isEmpty())
            && bootstrap.stream().anyMatch(node -> node.operator().isEmpty()));
  }

  /** Returns the nodes of a client that needs no view. */
  public Selected withoutView() {
    return of(bootstrap, /* isWholeNetwork= */ false, Optional.empty());
  }

  public Selected select(ContractView view) {
    Verdict verdict = keyed.map(reader -> checkKey(view, reader)).orElse(Verdict.UNKNOWN);
    List<ClientNode> listed = listedIn(view);
    if (verdict == Verdict.RIGHT) {
      return of(listed, /* isWholeNetwork= */ true, problemOfTrust(listed));
    }
    return of(
        bootstrap.stream().map(node -> withOperator(node, listed)).toList(),
        /* isWholeNetwork= */ false,
        verdict == Verdict.WRONG
            ? Optional.of(
                "the cluster key is wrong: the addresses that it decrypts are not those of this"
                    + " network's nodes, so none of them was contacted")
            : problemOfTrust(listed));
  }

  private Verdict checkKey(ContractView view, ContractDataReader reader) {
    if (isKeyConfirmed) {
      return Verdict.RIGHT;
    }

    Verdict verdict = ClusterKeyCheck.verdictOn(view, reader, reached);
    isKeyConfirmed = verdict == Verdict.RIGHT;
    if (!isKeyConfirmed && verdict != Verdict.WRONG && !hasWarned) {
      hasWarned = true;
      LOG.log(
          Level.WARNING,
          "The cluster key is not confirmed, so only bootstrap nodes are used. To confirm"
              + " it, specify a bootstrap node by the address that the contract lists.");
    }
    return verdict;
  }

  private List<ClientNode> listedIn(ContractView view) {
    List<ClientNode> nodes = new ArrayList<>();
    Map<PeerId, String> hostNames = PrivateSettings.in(view).hostNames();
    for (OperatorEntry entry : view.operatorSlots().stream().flatMap(Optional::stream).toList()) {
      List<NodeEndpoint> endpoints = keyed.orElse(WITHOUT_KEY).operator(entry).nodes();
      boolean isInside = endpoints.stream().anyMatch(this::isBootstrapNodeAtPrivateAddress);
      for (NodeEndpoint endpoint : endpoints) {
        if (endpoint.primaryPort() != 0) {
          InetSocketAddress address =
              endpoint
                  .privateAddress()
                  .filter(unused -> isInside)
                  .map(own -> PeerAddresses.of(own, endpoint.primaryPort()))
                  .orElseGet(() -> Addresses.of(endpoint, hostNames));
          nodes.add(new ClientNode(Optional.of(entry.id()), endpoint.peerId(), address));
        }
      }
    }
    return nodes;
  }

  /**
   * Returns whether the client's settings show that it runs in the private network of this node's
   * operator. Outside of it, the same private addresses belong to other machines, and are never
   * dialled.
   */
  private boolean isBootstrapNodeAtPrivateAddress(NodeEndpoint node) {
    Optional<InetSocketAddress> inner =
        node.privateAddress()
            .filter(reached::contains)
            .map(own -> PeerAddresses.of(own, node.primaryPort()));
    return inner.isPresent()
        && bootstrap.stream()
            .filter(given -> given.peer().equals(node.peerId()))
            .anyMatch(
                given -> given.address().isUnresolved() || given.address().equals(inner.get()));
  }

  private static ClientNode withOperator(ClientNode node, List<ClientNode> listed) {
    return listed.stream()
        .filter(other -> other.peer().equals(node.peer()))
        .findFirst()
        .map(other -> new ClientNode(other.operator(), node.peer(), node.address()))
        .orElse(node);
  }

  private Optional<String> problemOfTrust(List<ClientNode> listed) {
    return settings.trusted().isEmpty()
            || listed.stream().anyMatch(node -> belongsTo(settings.trusted(), node))
        ? Optional.empty()
        : Optional.of("none of the trusted operators is in this network: " + settings.trusted());
  }

  private Selected of(List<ClientNode> nodes, boolean isWholeNetwork, Optional<String> problem) {
    List<ClientNode> asked =
        nodes.stream().filter(node -> !belongsTo(settings.ignored(), node)).toList();
    warnUnlessAnyIsPreferred(asked);
    List<ClientNode> trusted =
        settings.trusted().isEmpty()
            ? asked
            : nodes.stream().filter(node -> belongsTo(settings.trusted(), node)).toList();
    Optional<String> allIgnored =
        asked.isEmpty() && !nodes.isEmpty()
            ? Optional.of("every known node belongs to an ignored operator")
            : Optional.empty();
    return new Selected(asked, trusted, isWholeNetwork, problem.or(() -> allIgnored));
  }

  private void warnUnlessAnyIsPreferred(List<ClientNode> asked) {
    boolean lacksPreferred =
        !settings.preferred().isEmpty()
            && asked.stream().noneMatch(node -> belongsTo(settings.preferred(), node));
    if (lacksPreferred && !lackedPreferred) {
      LOG.log(
          Level.WARNING,
          "The preferred operators {0} have no known node, so others are used. Check their IDs,"
              + " and set the cluster key or add their nodes as bootstrap nodes.",
          settings.preferred());
    }
    lackedPreferred = lacksPreferred;
  }

  private static boolean belongsTo(Set<OperatorId> operators, ClientNode node) {
    return node.operator().filter(operators::contains).isPresent();
  }
}
