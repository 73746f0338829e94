package network.wcn.app.network;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import network.wcn.adapter.raft.VoterAddress;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.network.Machine.Account;
import network.wcn.app.network.Machine.Keys;
import network.wcn.app.network.Machine.Stage;
import network.wcn.cli.setup.NewSecrets;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.Labels;
import network.wcn.domain.membership.Ipv4Address;

/**
 * What the owner wants a private network to be, with the keys of all machines. Operators, voters
 * and clients that were added by other commands are not in it, and are left alone.
 *
 * @param clients by the names that the owner gave them
 * @param formerVoters of machines that were replaced, until the group has removed them
 */
record NetworkPlan(
    OperatorId address,
    Account owner,
    ClusterKey clusterKey,
    List<Machine> machines,
    Map<String, PeerId> clients,
    List<PeerId> formerVoters) {
  static final int MIN_MACHINES = 3;

  /** From this number of machines on there are five replicas and five voters, else three. */
  static final int LARGE = 5;

  NetworkPlan {
    machines = List.copyOf(machines);
    clients = Collections.unmodifiableMap(new LinkedHashMap<>(clients));
    formerVoters = List.copyOf(formerVoters);
  }

  /** Returns a network with new keys and without machines. */
  static NetworkPlan random() {
    return new NetworkPlan(
        new OperatorId(NewSecrets.bytes(OperatorId.SIZE_BYTES)),
        Account.random(),
        NewSecrets.clusterKey(),
        List.of(),
        Map.of(),
        List.of());
  }

  /** Returns how many replicas, and how many voters, so many machines have by default. */
  static int groupSize(int machines) {
    return machines >= LARGE ? LARGE : MIN_MACHINES;
  }

  Optional<Machine> find(String host) {
    return machines.stream()
        .filter(machine -> machine.host().equals(host) || machine.address().toString().equals(host))
        .findFirst();
  }

  Machine machine(String host) {
    return find(host)
        .orElseThrow(() ->
            new CommandException(
                host + " is no machine of this network, which has " + hosts(machines)));
  }

  static String hosts(List<Machine> some) {
    return some.stream().map(Machine::host).collect(joining(", "));
  }

  List<Machine> staying() {
    return machines.stream().filter(Machine::stays).toList();
  }

  List<Machine> inStage(Stage stage) {
    return machines.stream().filter(machine -> machine.stage() == stage).toList();
  }

  List<VoterAddress> voters() {
    return machines.stream().filter(Machine::isVoter).map(Machine::voter).toList();
  }

  /** Returns the machines that shall vote, and are not among these {@code members}. */
  List<Machine> votersOutside(List<VoterAddress> members) {
    List<PeerId> peers = VoterAddress.peers(members);
    return machines.stream()
        .filter(machine -> machine.isVoter() && !peers.contains(machine.voter().peer()))
        .toList();
  }

  /** Returns the base port of a new machine unless the owner names one. */
  int usualBasePort() {
    return machines.stream().mapToInt(Machine::basePort).min().orElseThrow();
  }

  /**
   * Adds a machine with new keys.
   *
   * @throws IllegalArgumentException if it does not fit the others
   */
  NetworkPlan withNew(HostSpec spec, int basePort, Stage stage) {
    Machine added = newMachine(spec, basePort, Account.random(), false, stage);
    return withMachines(Stream.concat(machines.stream(), Stream.of(added)).toList());
  }

  /**
   * Gives the account, region and vote of {@code lost} to a machine with new keys.
   *
   * @throws IllegalArgumentException if that does not fit the others
   */
  NetworkPlan withReplaced(Machine lost, String host) {
    Machine next =
        withMachines(machines.stream().filter(other -> !other.equals(lost)).toList())
            .newMachine(
                new HostSpec(host, lost.labels().region()),
                lost.basePort(),
                lost.account(),
                lost.isVoter(),
                Stage.REPLACING);
    return new NetworkPlan(
        address,
        owner,
        clusterKey,
        machines.stream().map(machine -> machine.equals(lost) ? next : machine).toList(),
        clients,
        Stream.concat(formerVoters.stream(), Stream.of(lost.voter().peer())).toList());
  }

  private Machine newMachine(
      HostSpec spec, int basePort, Account account, boolean votes, Stage stage) {
    Ipv4Address found = spec.address();
    int port = basePort;
    while (isTakenOnLoopback(port)) {
      port += Machine.PORT_STEP;
    }
    if (port > Machine.MAX_BASE_PORT) {
      throw new IllegalArgumentException(
          "no ports are left for " + spec.host() + "; give a lower --base-port");
    }
    Machine machine =
        new Machine(
            spec.host(),
            found,
            port,
            new Labels(spec.region(), ""),
            account,
            Keys.random(),
            votes,
            stage);
    machines.forEach(other -> requireFit(machine, other));
    return machine;
  }

  private boolean isTakenOnLoopback(int basePort) {
    return machines.stream()
        .anyMatch(other ->
            other.isOnLoopback() && Math.abs(other.basePort() - basePort) < Machine.PORT_STEP);
  }

  private static void requireFit(Machine one, Machine other) {
    String both = other.host() + " and " + one.host();
    if (one.address().equals(other.address())) {
      throw new IllegalArgumentException(
          "%s are one machine, %s; to try a network on this one, name 127.0.0.1, 127.0.0.2 and so on"
              .formatted(both, one.address()));
    }
    if (one.isOnLoopback() != other.isOnLoopback()) {
      throw new IllegalArgumentException(
          "%s cannot reach each other: of %s and %s, one is a loopback address"
              .formatted(both, other.address(), one.address()));
    }
    if (one.labels().region().isEmpty() != other.labels().region().isEmpty()) {
      throw new IllegalArgumentException(
          "of "
              + both
              + " only one has a region; either all machines have one (HOST=REGION), or none");
    }
  }

  /**
   * Returns the plan with three or five voters among the machines that stay. As few as possible
   * change, and they are spread over the regions.
   */
  NetworkPlan withVotersChosen() {
    List<Machine> chosen = new ArrayList<>();
    // A machine that is being added needs no restart to become a voter.
    Comparator<Machine> preference =
        Comparator.<Machine, Boolean>comparing(machine -> !machine.isVoter())
            .thenComparingLong(machine ->
                chosen.stream().filter(voter -> voter.labels().equals(machine.labels())).count())
            .thenComparing(machine -> machine.stage() != Stage.ADDING);
    while (chosen.size() < groupSize(staying().size())) {
      chosen.add(
          staying().stream()
              .filter(machine -> !chosen.contains(machine))
              .min(preference)
              .orElseThrow());
    }
    return withEach(machine -> machine.withVote(chosen.contains(machine)));
  }

  NetworkPlan withStage(List<Machine> some, Stage stage) {
    return withEach(machine -> some.contains(machine) ? machine.withStage(stage) : machine);
  }

  /** Returns the plan after the command that has put machines into {@code stage} has ended. */
  NetworkPlan withFinished(Stage stage) {
    return stage == Stage.REMOVING
        ? withMachines(staying())
        : withStage(inStage(stage), Stage.MEMBER);
  }

  NetworkPlan withoutFormerVoters() {
    return new NetworkPlan(address, owner, clusterKey, machines, clients, List.of());
  }

  NetworkPlan withClient(String name, PeerId peer) {
    Map<String, PeerId> next = new LinkedHashMap<>(clients);
    next.put(name, peer);
    return new NetworkPlan(address, owner, clusterKey, machines, next, formerVoters);
  }

  NetworkPlan withoutClient(String name) {
    Map<String, PeerId> next = new LinkedHashMap<>(clients);
    next.remove(name);
    return new NetworkPlan(address, owner, clusterKey, machines, next, formerVoters);
  }

  private NetworkPlan withEach(UnaryOperator<Machine> change) {
    return withMachines(machines.stream().map(change).toList());
  }

  private NetworkPlan withMachines(List<Machine> next) {
    return new NetworkPlan(address, owner, clusterKey, next, clients, formerVoters);
  }
}
