package network.wcn.app.network;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Gatherers;
import network.wcn.app.base.http.HttpPage;

/**
 * What a machine says about itself on its HTTP port.
 *
 * @param ready its page {@code /health/ready}; missing if it does not answer
 * @param status its page {@code /status}
 */
record MachineHealth(Machine machine, JsonNode ready, JsonNode status) {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** Asks all machines at once. */
  static List<MachineHealth> of(List<Machine> machines) {
    return atOnce(machines, MachineHealth::of);
  }

  static MachineHealth of(Machine machine) {
    JsonNode ready = page(machine, "/health/ready");
    return new MachineHealth(
        machine, ready, ready.isMissingNode() ? ready : page(machine, "/status"));
  }

  static <T> List<T> atOnce(List<Machine> machines, Function<Machine, T> question) {
    return machines.stream()
        .gather(Gatherers.mapConcurrent(Math.max(1, machines.size()), question))
        .toList();
  }

  /** Returns a page of a machine, or a missing one if it does not answer with JSON. */
  static JsonNode page(Machine machine, String path) {
    try {
      return MAPPER.readTree(HttpPage.get(machine.page(path)).body().toUtf8());
    } catch (IOException _) {
      return MissingNode.getInstance();
    }
  }

  boolean answers() {
    return ready.has("ready");
  }

  /**
   * Returns why the first of these machines does not serve all its data from a view of that
   * version.
   */
  static Optional<String> firstNotReady(List<Machine> machines, BigInteger version) {
    return of(machines).stream()
        .flatMap(health -> health.namedProblem().or(() -> health.lag(version)).stream())
        .findFirst();
  }

  private Optional<String> lag(BigInteger version) {
    return status.path("cluster_version").bigIntegerValue().compareTo(version) >= 0
        ? Optional.empty()
        : Optional.of(machine.host() + ": has an old view");
  }

  /** Returns why the machine does not serve all of its data; nothing if it does. */
  Optional<String> problem() {
    if (!answers()) {
      return Optional.of("no answer at TCP " + machine.nodePorts().metrics());
    }
    if (status.has("node")
        && !status.get("node").asText().equals(machine.node().peerId().toString())) {
      return Optional.of("runs with other keys than those of its folder");
    }
    int missing = status.path("missing_shards").asInt();
    String lack =
        missing == 0 ? "" : String.format(Locale.ROOT, ", %,d shards are missing", missing);
    if (!ready.path("ready").asBoolean()) {
      return Optional.of(
          "not ready: "
              + ready.path("reasons").valueStream().map(JsonNode::asText).collect(joining(", "))
              + lack);
    }
    if (ready.has("contract") || !status.has("node")) {
      return Optional.of("not in the network");
    }
    // An empty database is ready until its node has told it what it lacks.
    boolean isEmpty =
        ready.path("data").asText().equals("incomplete") && machine.stage() != Machine.Stage.ADDING;
    return missing > 0 || isEmpty ? Optional.of("incomplete" + lack) : Optional.empty();
  }

  /** Returns {@link #problem} as a sentence with the machine's name. */
  Optional<String> namedProblem() {
    return problem().map(problem -> machine.host() + ": " + problem);
  }
}
