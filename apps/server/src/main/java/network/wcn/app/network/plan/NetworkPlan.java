package network.wcn.app.network.plan;

import static java.util.stream.Collectors.joining;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import network.wcn.adapter.raft.VoterAddress;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.network.plan.Machine.Account;
import network.wcn.app.network.plan.Machine.Keys;
import network.wcn.app.network.plan.Machine.Stage;
import network.wcn.cli.setup.NewSecrets;
import network.wcn.client.ClientConfig;
import network.wcn.client.ClientNode;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.Labels;

/**
 * The desired state of a private network, with the keys of all machines. Operators, voters and
 * clients that were added by other commands are not part of it, and are left alone.
 *
 * @param clients the clients, keyed by the names that the owner gave them
 * @param formerVoters the voters of replaced machines, until the Raft group has removed them
 * @param customSettings the owner's additional settings, keyed by machine account
 * @param sharesNamespace whether the Kubernetes namespace is managed elsewhere, so that the
 *     manifest does not declare it
 */
public record NetworkPlan(
    OperatorId address,
    Account owner,
    ClusterKey clusterKey,
    List<Machine> machines,
    Map<String, Client> clients,
    List<PeerId> formerVoters,
    List<Service> services,
    Map<OperatorId, CustomSettings> customSettings,
    boolean sharesNamespace) {
  /**
   * The fewest machines that survive the loss of one. A network may also begin with a single one.
   */
  public static final int MIN_MACHINES = 3;

  /**
   * With at least this many machines, the default is five replicas and five voters instead of
   * three.
   */
  public static final int LARGE_NETWORK_SIZE = 5;

  public NetworkPlan {
    machines = List.copyOf(machines);
    clients = Collections.unmodifiableMap(new LinkedHashMap<>(clients));
    formerVoters = List.copyOf(formerVoters);
    services = List.copyOf(services);
    Map<OperatorId, CustomSettings> retained = new HashMap<>(customSettings);
    retained.keySet().retainAll(machines.stream().map(machine -> machine.account().id()).toList());
    customSettings = Map.copyOf(retained);
  }

  /** Returns a network with new keys and without machines. */
  public static NetworkPlan random() {
    return new NetworkPlan(
        new OperatorId(NewSecrets.bytes(OperatorId.SIZE_BYTES)),
        Account.random(),
        NewSecrets.clusterKey(),
        List.of(),
        Map.of(),
        List.of(),
        List.of(),
        Map.of(),
        /* sharesNamespace= */ false);
  }

  /** Returns a network with new keys, for hosts in the format of {@link HostSpec}. */
  public static NetworkPlan of(List<String> hosts, int basePort) {
    NetworkPlan plan = random();
    for (String host : hosts) {
      plan = plan.withNewMachine(HostSpec.parse(host), basePort, Stage.MEMBER);
    }
    return plan.withVotersChosen();
  }

  public String describeSize(int replicas) {
    return remainingMachines().size() == 1
        ? "one machine"
        : "%d machines, %d replicas and %d voters"
            .formatted(remainingMachines().size(), replicas, voters().size());
  }

  /** Returns the default number of replicas, and of voters, for this many machines. */
  public static int defaultReplicasAndVoters(int machines) {
    if (machines < MIN_MACHINES) {
      return 1;
    }
    return machines >= LARGE_NETWORK_SIZE ? LARGE_NETWORK_SIZE : MIN_MACHINES;
  }

  public Optional<Machine> find(String host) {
    return machines.stream()
        .filter(machine -> machine.host().equals(host) || machine.site().dialled().equals(host))
        .findFirst();
  }

  public Optional<Machine> findByAccount(OperatorId id) {
    return machines.stream().filter(machine -> machine.account().id().equals(id)).findFirst();
  }

  public Machine machine(String host) {
    return find(host)
        .orElseThrow(() ->
            new CommandException(
                host + " is not a machine of this network; the machines are " + hosts(machines)));
  }

  public static String hosts(List<Machine> selected) {
    return selected.stream().map(Machine::host).collect(joining(", "));
  }

  public List<Machine> remainingMachines() {
    return machines.stream().filter(Machine::isStaying).toList();
  }

  public List<Machine> inStage(Stage stage) {
    return machines.stream().filter(machine -> machine.stage() == stage).toList();
  }

  public List<VoterAddress> voters() {
    return machines.stream().filter(Machine::isVoter).map(Machine::voter).toList();
  }

  /** Returns the machines that should be voters but are not among {@code members}. */
  public List<Machine> votersOutside(List<VoterAddress> members) {
    List<PeerId> peers = VoterAddress.peers(members);
    return machines.stream()
        .filter(machine -> machine.isVoter() && !peers.contains(machine.voter().peer()))
        .toList();
  }

  /** Returns the default base port of a new machine: the lowest one in use. */
  public int usualBasePort() {
    return machines.stream().mapToInt(Machine::basePort).min().orElseThrow();
  }

  /**
   * Adds a machine with new keys.
   *
   * @throws IllegalArgumentException if it conflicts with another machine
   */
  public NetworkPlan withNewMachine(HostSpec spec, int basePort, Stage stage) {
    Machine added = newMachine(spec, basePort, stage);
    return withMachines(Stream.concat(machines.stream(), Stream.of(added)).toList());
  }

  /**
   * Gives the account, region and voter role of {@code lost} to a machine with new keys.
   *
   * @throws IllegalArgumentException if the new machine conflicts with another one
   */
  public NetworkPlan withReplaced(Machine lost, String host) {
    return withSiteAndKeys(
            lost, host.equals(lost.host()) ? lost.site() : Site.of(host), lost.keys().renewed())
        .requireNoConflict(host);
  }

  /**
   * Returns the plan in which a machine has a new site or new keys, and is marked as being
   * replaced.
   */
  public NetworkPlan withSiteAndKeys(Machine old, Site site, Keys keys) {
    Machine next =
        new Machine(
            site,
            old.basePort(),
            old.labels(),
            old.account(),
            keys,
            old.isVoter(),
            Stage.REPLACING);
    Stream<PeerId> retired =
        Stream.of(old.voter().peer()).filter(peer -> !peer.equals(next.voter().peer()));
    return mapMachines(machine -> machine.equals(old) ? next : machine)
        .withFormerVoters(Stream.concat(formerVoters.stream(), retired).toList());
  }

  /**
   * Checks one machine against all others, and returns this plan.
   *
   * @throws IllegalArgumentException if the machine at {@code host} has the address of another, or
   *     differs from another in using loopback or in having a region
   */
  @CanIgnoreReturnValue
  public NetworkPlan requireNoConflict(String host) {
    Machine candidate = machine(host);
    machines.stream()
        .filter(other -> !other.equals(candidate))
        .forEach(other -> requireCompatible(candidate, other));
    return this;
  }

  private Machine newMachine(HostSpec spec, int basePort, Stage stage) {
    int port = basePort;
    while (isTakenOnLoopback(port)) {
      port += Machine.PORT_STEP;
    }
    if (port > Machine.MAX_BASE_PORT) {
      throw new IllegalArgumentException(
          "no ports are left for " + spec.host() + "; pass a lower --base-port");
    }
    Machine machine =
        new Machine(
            Site.of(spec.host()),
            port,
            new Labels(spec.region(), ""),
            Account.random(),
            Keys.random(),
            /* isVoter= */ false,
            stage);
    machines.forEach(other -> requireCompatible(machine, other));
    return machine;
  }

  private boolean isTakenOnLoopback(int basePort) {
    return machines.stream()
        .anyMatch(other ->
            other.isOnLoopback() && Math.abs(other.basePort() - basePort) < Machine.PORT_STEP);
  }

  private static void requireCompatible(Machine candidate, Machine other) {
    String bothHosts = other.host() + " and " + candidate.host();
    if (other.site().isSameMachineAs(candidate.site())) {
      throw new IllegalArgumentException(
          "%s are the same machine, %s; to try a network locally, use 127.0.0.1, 127.0.0.2 and so on"
              .formatted(bothHosts, candidate.address()));
    }
    if (candidate.isOnLoopback() != other.isOnLoopback()) {
      throw new IllegalArgumentException(
          "%s cannot reach each other: of %s and %s, one is a loopback address. %s"
              .formatted(
                  bothHosts,
                  other.address(),
                  candidate.address(),
                  candidate
                      .site()
                      .loopbackWarning()
                      .or(other.site()::loopbackWarning)
                      .orElse("Use wcn network move to change a machine's address")));
    }
    if (candidate.labels().region().isEmpty() != other.labels().region().isEmpty()) {
      throw new IllegalArgumentException(
          "of "
              + bothHosts
              + " only one has a region; either all machines have one (HOST=REGION), or none");
    }
  }

  /**
   * Returns the plan with the default number of voters, chosen among the remaining machines.
   * Existing voters are kept where possible, and voters are spread over the regions.
   */
  public NetworkPlan withVotersChosen() {
    List<Machine> chosen = new ArrayList<>();
    // Prefer current voters, then regions with fewer voters, then machines that are being added,
    // because those need no restart to become voters.
    Comparator<Machine> preference =
        Comparator.<Machine, Boolean>comparing(machine -> !machine.isVoter())
            .thenComparingLong(machine ->
                chosen.stream().filter(voter -> voter.labels().equals(machine.labels())).count())
            .thenComparing(machine -> machine.stage() != Stage.ADDING);
    while (chosen.size() < defaultReplicasAndVoters(remainingMachines().size())) {
      chosen.add(
          remainingMachines().stream()
              .filter(machine -> !chosen.contains(machine))
              .min(preference)
              .orElseThrow());
    }
    return mapMachines(machine -> machine.withVote(chosen.contains(machine)));
  }

  public NetworkPlan withStage(List<Machine> selected, Stage stage) {
    return mapMachines(machine -> selected.contains(machine) ? machine.withStage(stage) : machine);
  }

  /**
   * Returns the plan after the change {@code stage} has finished: its machines are removed, or
   * become ordinary members.
   */
  public NetworkPlan withFinished(Stage stage) {
    return stage == Stage.REMOVING
        ? withMachines(remainingMachines())
        : withStage(inStage(stage), Stage.MEMBER);
  }

  public NetworkPlan withFormerVoters(List<PeerId> next) {
    return new NetworkPlan(
        address,
        owner,
        clusterKey,
        machines,
        clients,
        next,
        services,
        customSettings,
        sharesNamespace);
  }

  public NetworkPlan withOwner(Account next) {
    return new NetworkPlan(
        address,
        next,
        clusterKey,
        machines,
        clients,
        formerVoters,
        services,
        customSettings,
        sharesNamespace);
  }

  public List<String> namesWithAccess() {
    return clients.entrySet().stream()
        .filter(named -> named.getValue().hasAccess())
        .map(Map.Entry::getKey)
        .toList();
  }

  public Optional<Client> client(String name) {
    return Optional.ofNullable(clients.get(name));
  }

  /** Returns the content of a client's file, if its keys are known. */
  public Optional<ClientConfig> configOf(String name) {
    return client(name)
        .flatMap(Client::keys)
        .map(keys ->
            new ClientConfig(
                clientNodes(),
                keys.identity(),
                Optional.of(clusterKey),
                Optional.empty(),
                Optional.of(keys.namespace())));
  }

  public List<ClientNode> clientNodes() {
    return remainingMachines().stream().map(Machine::clientNode).toList();
  }

  public NetworkPlan withClient(String name, Client client) {
    Map<String, Client> next = new LinkedHashMap<>(clients);
    next.put(name, client);
    return withClients(next);
  }

  public NetworkPlan withClients(Map<String, Client> next) {
    return new NetworkPlan(
        address,
        owner,
        clusterKey,
        machines,
        next,
        formerVoters,
        services,
        customSettings,
        sharesNamespace);
  }

  public NetworkPlan withServices(List<Service> next) {
    return new NetworkPlan(
        address,
        owner,
        clusterKey,
        machines,
        clients,
        formerVoters,
        next,
        customSettings,
        sharesNamespace);
  }

  public CustomSettings customSettingsOf(Machine machine) {
    return customSettings.getOrDefault(machine.account().id(), CustomSettings.NONE);
  }

  public NetworkPlan withCustomSettings(Map<OperatorId, CustomSettings> next) {
    return new NetworkPlan(
        address,
        owner,
        clusterKey,
        machines,
        clients,
        formerVoters,
        services,
        next,
        sharesNamespace);
  }

  public NetworkPlan withSharedNamespace(boolean shares) {
    return new NetworkPlan(
        address,
        owner,
        clusterKey,
        machines,
        clients,
        formerVoters,
        services,
        customSettings,
        shares);
  }

  private NetworkPlan mapMachines(UnaryOperator<Machine> change) {
    return withMachines(machines.stream().map(change).toList());
  }

  public NetworkPlan withMachines(List<Machine> next) {
    return new NetworkPlan(
        address,
        owner,
        clusterKey,
        next,
        clients,
        formerVoters,
        services,
        customSettings,
        sharesNamespace);
  }
}
