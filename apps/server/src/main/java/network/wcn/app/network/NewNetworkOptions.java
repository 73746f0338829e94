package network.wcn.app.network;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.domain.keyspace.Keyspace;
import picocli.CommandLine.Option;

/**
 * The options of {@code init} and {@code restore}, which both write the directory of a new network.
 */
final class NewNetworkOptions extends Output {
  @Option(
      names = "--host",
      split = ",",
      paramLabel = "HOST[=REGION]",
      description =
          "A machine's IPv4 address or name; give one, or three or more. Try it with 127.0.0.1, 127.0.0.2 and 127.0.0.3.")
  private List<String> hosts = List.of();

  @Option(
      names = "--kubernetes",
      arity = "0..1",
      fallbackValue = "3",
      paramLabel = "PODS",
      description = "In place of --host: write kubernetes.yaml, for so many pods (default 3).")
  private Optional<Integer> pods = Optional.empty();

  @Option(names = "--namespace", paramLabel = "NAME", description = "Of Kubernetes (default: wcn).")
  private Optional<String> namespace = Optional.empty();

  @Option(names = "--out", required = true, paramLabel = "DIR", description = "Where to write.")
  private Path out = Path.of("");

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "Machines that hold each record, 3 or 5 (default: 5 if there are so many).")
  private Optional<Integer> replicas = Optional.empty();

  @Option(
      names = "--base-port",
      defaultValue = "3000",
      paramLabel = "PORT",
      description =
          "A machine uses ports up to 41 above this (default ${DEFAULT-VALUE}); on loopback each further one adds 100.")
  private int basePort;

  @Option(names = "--compose", description = "Also write compose.yaml, for Docker Compose.")
  private boolean writesCompose;

  @Option(
      names = "--prometheus",
      description = "Also write prometheus.yml, and prometheus-targets.yml with all machines.")
  private boolean writesPrometheus;

  NetworkDirectory directory() {
    return new NetworkDirectory(out);
  }

  int replicas() {
    return replicas.orElse(NetworkPlan.groupSize(pods.orElse(hosts.size())));
  }

  /** Checks the options, and returns a network with new keys and without clients. */
  NetworkPlan plan() {
    if (hosts.isEmpty() == pods.isEmpty() || (namespace.isPresent() && pods.isEmpty())) {
      throw wrongUsage("give either --host, or --kubernetes and maybe its --namespace");
    }
    int count = pods.orElse(hosts.size());
    requireRange("the number of machines", count, 1, Keyspace.MAX_OPERATORS);
    if (count == 2) {
      throw wrongUsage("two machines outlast no more than one; give one, or three or more");
    }
    requireRange("--base-port", basePort, 1, Machine.MAX_BASE_PORT);
    ChangeOptions.requireReplicas(this, replicas(), count);
    NetworkPlan plan =
        checked(() ->
            NetworkPlan.of(
                pods.isEmpty() ? hosts : Kubernetes.hosts(namespace.orElse("wcn"), count),
                basePort));
    directory().requireRoomFor(plan);
    return plan;
  }

  /** Writes the directory, and says what to do with it; last of all these {@code steps}. */
  void create(NetworkPlan plan, ViewBackup genesis, List<String> steps, JsonObject json)
      throws IOException {
    NetworkDirectory directory = directory();
    directory.create(plan, genesis);
    if (writesCompose) {
      directory.writeCompose(plan);
    }
    if (writesPrometheus) {
      directory.writePrometheus(plan);
    }
    Instructions instructions = new Instructions(directory);
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s holds a network of %s. It has all keys: keep it secret, and keep a copy of %s."
            .formatted(out, plan.shape(replicas()), directory.keyFile("owner")));
    lines.addAll(instructions.describe(plan));
    lines.addAll(instructions.start(plan, plan.machines()));
    lines.add(
        pods.isEmpty() ? "When all machines run:" : "Then, in a pod that has this directory:");
    lines.add("  wcn network status --dir " + out + " --wait");
    lines.addAll(steps);
    answer(
        String.join("\n", lines),
        json.put("network", plan.address())
            .put("replicas", replicas())
            .put("machines", instructions.json(plan.machines()))
            .put("owner_file", directory.planFile())
            .put("client_file", directory.clientFile(NetworkDirectory.FIRST_CLIENT)));
  }
}
