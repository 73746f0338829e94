package network.wcn.app.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import network.wcn.adapter.raft.VoterHealth;
import network.wcn.adapter.raft.VoterStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.doctor.AwaitedReplicas;
import network.wcn.cli.contract.Amounts;
import network.wcn.cli.contract.NodePages;
import network.wcn.cli.contract.VoterTable;

/**
 * How all machines of a network are, and what to do next. It needs no majority of the voters.
 *
 * @param cluster the page {@code /status/cluster} of a machine; missing if none serves
 */
record NetworkStatus(
    NetworkPlan plan, List<MachineHealth> machines, VoterTable voters, JsonNode cluster) {
  /**
   * Asks machines and voters. Takes at most twice the limit of {@code pages}, or two voters'
   * probes.
   */
  static NetworkStatus ask(NetworkPlan plan, PageReader pages) {
    CompletableFuture<VoterTable> askedVoters =
        CompletableFuture.supplyAsync(() -> VoterTable.ask(plan.voters()), PageReader.THREADS);
    List<MachineHealth> machines = MachineHealth.of(plan.machines(), pages);
    JsonNode cluster =
        machines.stream()
            .filter(health -> health.status().has("operator"))
            .findFirst()
            .map(health -> pages.read(health.machine(), "/status/cluster").join())
            .orElse(MissingNode.getInstance());
    VoterTable voters = askedVoters.join();
    voters.requireNetwork(plan.address());
    return new NetworkStatus(plan, machines, voters, cluster);
  }

  /** Returns what keeps a machine or a voter from serving, the most urgent first. */
  private List<String> problems() {
    VoterProblems ofVoters = new VoterProblems(plan, voters);
    return ofVoters.lacksNetwork()
        ? ofVoters.list()
        : Stream.concat(MachineHealth.problems(machines).stream(), ofVoters.list().stream())
            .toList();
  }

  /** Returns something to wait for until all machines and voters are ready, and up to date. */
  static Optional<String> pending(NetworkPlan plan) {
    VoterTable voters = VoterTable.ask(plan.voters());
    voters.requireNetwork(plan.address());
    BigInteger version = voters.group().map(VoterStatus::version).orElse(BigInteger.ZERO);
    List<MachineHealth> machines = MachineHealth.of(plan.machines());
    return new NetworkStatus(plan, machines, voters, MissingNode.getInstance())
        .problems().stream().findFirst().or(() -> MachineHealth.firstNotReady(machines, version));
  }

  boolean isHealthy() {
    return problems().isEmpty();
  }

  private List<String> next() {
    return Stream.concat(
            problems().stream(),
            plan.machines().stream().flatMap(machine -> unfinished(machine).stream()))
        .toList();
  }

  private static Optional<String> unfinished(Machine machine) {
    Optional<String> command =
        switch (machine.stage()) {
          case MEMBER -> Optional.empty();
          case ADDING -> Optional.of("add");
          case REPLACING -> Optional.of("replace");
          case REMOVING -> Optional.of("remove");
        };
    return command.map(
        name -> "unless it still runs, repeat: wcn network " + name + " " + machine.host());
  }

  private Optional<String> voterState(Machine machine) {
    return voters.voters().stream()
        .filter(voter -> voter.address().peer().equals(machine.voter().peer()))
        .map(VoterHealth::state)
        .findFirst()
        .or(() -> machine.isVoter() ? Optional.of("not_admitted") : Optional.empty());
  }

  private JsonNode operator(Machine machine) {
    return NodePages.operator(cluster, machine.account().id().toString());
  }

  private static Optional<Long> number(JsonNode value) {
    return value.isNumber() ? Optional.of(value.asLong()) : Optional.empty();
  }

  List<String> lines() {
    int width =
        plan.machines().stream().mapToInt(machine -> machine.host().length()).max().orElseThrow();
    String columns =
        "%-" + Math.max(width, "machine".length()) + "s  %-8s %-12s %-8s %7s %10s %10s  %s";
    List<String> lines = new ArrayList<>();
    lines.add(
        columns.formatted(
            "machine", "region", "voter", "version", "shards", "stored", "free", "state"));
    for (MachineHealth health : machines) {
      Machine machine = health.machine();
      JsonNode operator = operator(machine);
      lines.add(
          columns.formatted(
              machine.host(),
              machine.labels().region().isEmpty() ? "-" : machine.labels().region(),
              voterState(machine).orElse("-").replace('_', ' '),
              operator.at("/nodes/0/version").asText("-"),
              operator.path("shards").asText("-"),
              number(operator.at("/database/stored_bytes")).map(Amounts::size).orElse("-"),
              number(operator.at("/database/free_bytes")).map(Amounts::size).orElse("-"),
              health.problem().orElse("ready")));
    }
    lines.add("");
    if (cluster.has("replicas")) {
      lines.add(
          "%d replicas; %s; clients: %s"
              .formatted(
                  cluster.get("replicas").asInt(),
                  cluster.path("migration").isObject() ? "a migration runs" : "no migration runs",
                  String.join(", ", plan.clients().keySet())));
    }
    List<String> next = next();
    lines.add(next.isEmpty() ? "Nothing to do." : "Needs attention:");
    next.forEach(step -> lines.add("  " + step));
    return lines;
  }

  JsonObject json() {
    return new JsonObject()
        .put("network", plan.address())
        .put("healthy", isHealthy())
        .put("replicas", number(cluster.path("replicas")))
        .put("migration_runs", cluster.path("migration").isObject())
        .put("has_majority", voters.hasMajority())
        .put("machines", machines.stream().map(this::json).toList())
        .put("clients", plan.clients().keySet())
        .put("next", next());
  }

  private JsonObject json(MachineHealth health) {
    Machine machine = health.machine();
    JsonNode operator = operator(machine);
    return new JsonObject()
        .put("host", machine.host())
        .put("address", machine.address())
        .put("region", Optional.of(machine.labels().region()).filter(region -> !region.isEmpty()))
        .put("operator", machine.account().id())
        .put("stage", machine.stage().name().toLowerCase(Locale.ROOT))
        .put("ready", health.problem().isEmpty())
        .put("problem", health.problem())
        .put(AwaitedReplicas.MEMBER, AwaitedReplicas.of(health.status()).names())
        .put("voter", voterState(machine))
        .put("version", Optional.ofNullable(operator.at("/nodes/0/version").textValue()))
        .put("shards", number(operator.path("shards")))
        .put("stored_bytes", number(operator.at("/database/stored_bytes")))
        .put("free_bytes", number(operator.at("/database/free_bytes")));
  }
}
