package network.wcn.app.network.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.AuthorizedClient;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.OnChainData;

/**
 * The actual state of a network, as read from its view.
 *
 * <p>The plan is the one sealed in the view. The owner's local plan only adds the names and keys of
 * machines and clients that the view lists but the sealed plan lacks. A network of release 0.4.0
 * has no sealed plan, and the first directory to seal one may be outdated.
 *
 * @param operators all operators with a readable entry, including those that are not machines of
 *     the plan
 */
public record ObservedNetwork(ContractView view, List<NodeOperator> operators, NetworkPlan plan) {
  public static ObservedNetwork of(ContractView view, NetworkPlan local) {
    List<NodeOperator> operators =
        view.operatorSlots().stream()
            .flatMap(Optional::stream)
            .map(new OnChainData(local.clusterKey())::operator)
            .filter(NodeOperator.class::isInstance)
            .map(NodeOperator.class::cast)
            .toList();
    ObservedNetwork sealed =
        new ObservedNetwork(view, operators, SealedPlan.open(view, local.owner()).orElse(local));
    return new ObservedNetwork(
        view,
        operators,
        sealed
            .plan
            .withMachines(sealed.machinesWith(local))
            .withClients(sealed.clientsWith(local)));
  }

  /**
   * Returns the plan's machines, reconciled with the view. A member that the view no longer lists
   * is dropped, and {@code local} supplies listed machines and keys that the plan lacks.
   */
  private List<Machine> machinesWith(NetworkPlan local) {
    Stream<Machine> known =
        plan.machines().stream()
            .flatMap(machine ->
                machine.stage() != Machine.Stage.MEMBER || isListed(machine)
                    ? Stream.of(machine)
                    : operator(machine).stream()
                        .map(listed ->
                            local
                                .findByAccount(listed.id())
                                .filter(this::isListed)
                                .orElse(machine)));
    Stream<Machine> added =
        local.machines().stream()
            .filter(machine ->
                plan.findByAccount(machine.account().id()).isEmpty() && isListed(machine));
    return Stream.concat(known, added).toList();
  }

  private boolean isListed(Machine machine) {
    return operator(machine).stream()
        .flatMap(operator -> operator.nodes().stream())
        .anyMatch(node -> node.peerId().equals(machine.node().peerId()));
  }

  private Map<String, Client> clientsWith(NetworkPlan local) {
    Set<PeerId> listed = listedClients();
    Map<String, Client> clients = new LinkedHashMap<>(plan.clients());
    local
        .clients()
        .forEach((name, localClient) ->
            clients.merge(
                name,
                localClient,
                (sealed, _) ->
                    !listed.contains(sealed.peer()) && listed.contains(localClient.peer())
                        ? localClient
                        : sealed.withKeysOf(localClient.keys())));
    clients.replaceAll((_, client) -> client.withAccess(listed.contains(client.peer())));
    return clients;
  }

  public Optional<NodeOperator> operator(Machine machine) {
    return operators.stream()
        .filter(operator -> operator.id().equals(machine.account().id()))
        .findFirst();
  }

  /** Returns the clients that have access, which are those that at least one operator lists. */
  public Set<PeerId> listedClients() {
    return operators.stream()
        .flatMap(operator -> operator.clients().stream())
        .map(AuthorizedClient::peerId)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Returns whether the namespace of this key has named clients, and all of them are revoked. */
  public boolean isClosed(SecretKey namespaceKey) {
    return SealedPlan.quotas(plan, view.settings())
        .isRevoked(Namespace.ofKey(namespaceKey.publicKey()), listedClients()::contains);
  }

  /** Returns the names of the clients that have access, or their peer IDs if they have no name. */
  public List<String> clientNames() {
    Set<PeerId> unnamed = listedClients();
    plan.clients().values().forEach(client -> unnamed.remove(client.peer()));
    return Stream.concat(plan.namesWithAccess().stream(), unnamed.stream().map(PeerId::toString))
        .toList();
  }

  /** Returns a client's name, or its peer ID if it has none. */
  public String nameOf(PeerId client) {
    return plan.clients().entrySet().stream()
        .filter(named -> named.getValue().peer().equals(client))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseGet(client::toString);
  }

  /**
   * Returns this network with other clients; the view is not updated. Each operator lists those of
   * its clients that are {@code kept}, and all clients of the new plan that have access.
   */
  public ObservedNetwork withClients(Map<String, Client> next, Set<PeerId> kept) {
    List<NodeOperator> listing = new ArrayList<>();
    for (NodeOperator operator : operators) {
      Map<PeerId, AuthorizedClient> listed = new LinkedHashMap<>();
      operator.clients().forEach(client -> listed.put(client.peerId(), client));
      listed.keySet().retainAll(kept);
      next.values().stream()
          .filter(Client::hasAccess)
          .forEach(client -> listed.putIfAbsent(client.peer(), AuthorizedClient.of(client.peer())));
      listing.add(operator.withClients(List.copyOf(listed.values())));
    }
    return new ObservedNetwork(view, listing, plan.withClients(next));
  }

  /** Returns the operators that are not machines of the plan. */
  public List<NodeOperator> otherOperators() {
    return operators.stream()
        .filter(operator -> plan.findByAccount(operator.id()).isEmpty())
        .toList();
  }
}
