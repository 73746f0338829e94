package network.wcn.devnet;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.wcn.app.base.command.Output;
import picocli.CommandLine.Option;

/**
 * The options of {@code wcn devnet} that set the topology of a new network, which cannot change
 * later.
 */
final class ShapeOptions {
  private static final int DEFAULT_OPERATORS = 5;
  private static final int DEFAULT_NODES = 2;
  private static final int DEFAULT_BASE_PORT = 31_000;
  private static final int MAX_OPERATORS = 64;
  private static final int MAX_NODES = 16;
  private static final int MIN_OPERATORS = 5;
  private static final int MIN_NODES = 2;
  private static final int FIRST_UNPRIVILEGED_PORT = 1_024;

  @Option(
      names = "--operators",
      paramLabel = "N",
      description = "How many operators, 5 to 64 (default 5).")
  private Optional<Integer> operators = Optional.empty();

  @Option(
      names = "--nodes-per-operator",
      paramLabel = "N",
      description = "Number of nodes per operator, 2 to 16 (default 2).")
  private Optional<Integer> nodesPerOperator = Optional.empty();

  @Option(
      names = "--base-port",
      paramLabel = "PORT",
      description =
          "The chain's port; the servers' ports follow (default 31000). Ports from 32768"
              + " up may collide with ephemeral ports on Linux.")
  private Optional<Integer> basePort = Optional.empty();

  @Option(
      names = "--chain",
      paramLabel = "KIND",
      description =
          "Where the cluster view is stored: anvil, an EVM chain (default in a checkout),"
              + " or raft, which needs only Java.")
  private Optional<String> chain = Optional.empty();

  @Option(
      names = "--voters",
      paramLabel = "N",
      description = "How many voters keep the view: 1 (default), 3 or 5. Implies --chain raft.")
  private Optional<Integer> voters = Optional.empty();

  @Option(
      names = "--regions",
      split = ",",
      paramLabel = "REGION",
      description =
          "Regions to assign to operators round-robin (eu, us, ap, sa), with simulated"
              + " latency between them. A client is in the region set in its REGION variable, or else in the first.")
  private List<String> regions = List.of();

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description =
          "Spread 3 or 5 replicas of each shard over the regions (default: 5, regardless of region).")
  private Optional<Integer> replicas = Optional.empty();

  Optional<Integer> replicas(Output output) {
    if (replicas.isPresent() && !List.of(3, 5).contains(replicas.get())) {
      throw output.wrongUsage("--replicas must be 3 or 5, got " + replicas.get());
    }
    return replicas;
  }

  /** Returns the plan of a new network; {@code memoryMib} is for all its servers together. */
  DevnetPlan plan(Path directory, Optional<Integer> memoryMib, Output output) {
    int operatorCount = operators.orElse(DEFAULT_OPERATORS);
    int nodeCount = nodesPerOperator.orElse(DEFAULT_NODES);
    output.requireRange("--operators", operatorCount, MIN_OPERATORS, MAX_OPERATORS);
    output.requireRange("--nodes-per-operator", nodeCount, MIN_NODES, MAX_NODES);
    DevnetPlan plan =
        new DevnetPlan(
            directory,
            operatorCount,
            nodeCount,
            basePort.orElse(DEFAULT_BASE_PORT),
            memoryMib.orElse(MemoryPlan.DEFAULT_SERVER_MIB * operatorCount * (nodeCount + 1)),
            voterCount(output),
            regions(output));
    output.requireRange(
        "--base-port", plan.basePort(), FIRST_UNPRIVILEGED_PORT, plan.maxBasePort());
    return plan;
  }

  private Optional<ChainKind> chain(Output output) {
    return chain.map(text -> output.checked(() -> ChainKind.parse(text)));
  }

  private int voterCount(Output output) {
    boolean prefersRaft = voters.isPresent() || ProjectDirectory.installation().isPresent();
    if (chain(output).orElse(prefersRaft ? ChainKind.RAFT : ChainKind.ANVIL) == ChainKind.ANVIL) {
      if (voters.isPresent()) {
        throw output.wrongUsage("--voters requires --chain raft");
      }
      return 0;
    }
    int count = voters.orElse(1);
    if (!List.of(1, 3, 5).contains(count)) {
      throw output.wrongUsage("--voters must be 1, 3 or 5, got " + count);
    }
    return count;
  }

  private List<Region> regions(Output output) {
    List<Region> parsed = output.checked(() -> regions.stream().map(Region::parse).toList());
    if (Set.copyOf(parsed).size() < parsed.size()) {
      throw output.wrongUsage("--regions names a region twice: " + String.join(",", regions));
    }
    return parsed;
  }

  /** Refuses options that contradict the network in {@code directoryOption}. */
  void requireSame(DevnetFile file, DevnetCommand.DirectoryOption directoryOption) {
    requireSame("--chain", chain(directoryOption), ChainKind.of(file), directoryOption);
    requireSame("--operators", operators, file.operators().size(), directoryOption);
    requireSame(
        "--nodes-per-operator",
        nodesPerOperator,
        file.operators().getFirst().nodes().size(),
        directoryOption);
    requireSame("--base-port", basePort, file.chain().port(), directoryOption);
    requireSame(
        "--replicas",
        replicas.map(String::valueOf),
        Objects.toString(file.replicas(), "none"),
        directoryOption);
    requireSame("--voters", voters, file.chain().voters().size(), directoryOption);
    requireSame(
        "--regions",
        Optional.of(regions(directoryOption))
            .filter(parsed -> !parsed.isEmpty())
            .map(ShapeOptions::text),
        text(file.regions()),
        directoryOption);
  }

  private static <T> void requireSame(
      String option, Optional<T> given, T actual, DevnetCommand.DirectoryOption directoryOption) {
    if (given.isPresent() && !given.get().equals(actual)) {
      throw directoryOption.wrongUsage(
          "the network in %s was made with %s %s; for %s use another --dir"
              .formatted(directoryOption.directory(), option, actual, given.get()));
    }
  }

  private static String text(List<Region> regions) {
    return regions.isEmpty()
        ? "none"
        : regions.stream().map(Region::toString).collect(Collectors.joining(","));
  }
}
