package network.wcn.app.network;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.client.ClientConfig;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.wire.identity.SecretKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn network init}: makes all keys and settings of a new network. It calls no machine. */
@Command(
    name = "init",
    description = {
      "Makes all keys and settings of a new network.",
      "It writes a folder for each machine, one for the owner, and client.json, and says what to copy where."
    })
final class InitCommand implements Callable<Integer> {
  @Mixin private Output output = new Output();

  @Option(
      names = "--host",
      required = true,
      split = ",",
      paramLabel = "HOST[=REGION]",
      description =
          "A machine's IPv4 address or name; give three or more. Try it with 127.0.0.1, 127.0.0.2 and 127.0.0.3.")
  private List<String> hosts = List.of();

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
          "A machine uses ports up to 32 above this (default ${DEFAULT-VALUE}); on loopback each further one adds 100.")
  private int basePort;

  @Option(names = "--compose", description = "Also write compose.yaml, for Docker Compose.")
  private boolean writesCompose;

  @Option(
      names = "--prometheus",
      description = "Also write prometheus.yml, and prometheus-targets.yml with all machines.")
  private boolean writesPrometheus;

  @Override
  public Integer call() throws IOException {
    output.requireRange(
        "the number of --host", hosts.size(), NetworkPlan.MIN_MACHINES, Keyspace.MAX_OPERATORS);
    output.requireRange("--base-port", basePort, 1, Machine.MAX_BASE_PORT);
    int replicaCount = replicas.orElse(NetworkPlan.groupSize(hosts.size()));
    ChangeOptions.requireReplicas(output, replicaCount, hosts.size());
    NetworkPlan machines = output.checked(this::machines);
    ClientConfig client = NetworkDirectory.newClient(machines, SecretKey.random());
    NetworkPlan plan =
        machines.withClient(NetworkDirectory.FIRST_CLIENT, client.secretKey().peerId());
    NetworkDirectory directory = new NetworkDirectory(out);
    directory.requireRoomFor(plan);
    directory.create(plan, ContractContent.genesis(plan, replicaCount), client);
    if (writesCompose) {
      directory.writeCompose(plan);
    }
    if (writesPrometheus) {
      directory.writePrometheus(plan);
    }
    answer(directory, plan, replicaCount);
    return ExitStatus.DONE;
  }

  private NetworkPlan machines() {
    NetworkPlan plan = NetworkPlan.random();
    for (String host : hosts) {
      plan = plan.withNew(HostSpec.parse(host), basePort, Machine.Stage.MEMBER);
    }
    return plan.withVotersChosen();
  }

  private void answer(NetworkDirectory directory, NetworkPlan plan, int replicaCount) {
    Instructions instructions = new Instructions(directory);
    Path client = directory.clientFile(NetworkDirectory.FIRST_CLIENT);
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s holds a network of %d machines, with %d replicas and %d voters. It has all keys: keep it secret, and keep a copy."
            .formatted(out, plan.machines().size(), replicaCount, plan.voters().size()));
    lines.addAll(instructions.start(plan.machines()));
    lines.add("When all machines run:");
    lines.add("  wcn network status --dir " + out + " --wait");
    lines.add("  wcn client set greeting hello --config " + client);
    output.answer(
        String.join("\n", lines),
        new JsonObject()
            .put("network", plan.address())
            .put("replicas", replicaCount)
            .put("machines", instructions.json(plan.machines()))
            .put("owner_file", directory.planFile())
            .put("client_file", client));
  }
}
