package network.wcn.bench;

import java.util.List;
import java.util.Locale;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code wcn bench capacity}: prints what the {@link CapacityModel} makes of measured CPU times.
 */
@Command(
    name = "capacity",
    description = {
      "Calculates how many operations a second larger networks carry.",
      "Takes the CPU time of one operation in a network of five operators. Disks and bandwidth "
          + "are not considered."
    },
    showDefaultValues = true,
    mixinStandardHelpOptions = true)
final class CapacityCommand implements Runnable {
  private static final int MAX_OPERATORS = 256;
  private static final int MAX_NODES = 256;
  private static final int MAX_CORES = 4_096;

  @Mixin private Output output = new Output();

  @Option(
      names = "--node-cpu-us",
      required = true,
      paramLabel = "MICROS",
      showDefaultValue = Visibility.NEVER,
      description = "CPU time of all nodes together for one operation.")
  private double nodeMicros;

  @Option(
      names = "--database-cpu-us",
      required = true,
      paramLabel = "MICROS",
      showDefaultValue = Visibility.NEVER,
      description = "CPU time of all databases together for one operation.")
  private double databaseMicros;

  @Option(names = "--operators", split = ",", paramLabel = "N", description = "A row for each.")
  private List<Integer> operators = List.of(16, 24);

  @Option(names = "--nodes-per-operator", paramLabel = "N", description = "Nodes of an operator.")
  private int nodes = 2;

  @Option(names = "--node-cores", paramLabel = "N", description = "Cores of one node.")
  private int nodeCores = 4;

  @Option(names = "--database-cores", paramLabel = "N", description = "Cores of a database.")
  private int databaseCores = 8;

  @Option(
      names = "--load",
      paramLabel = "OPS",
      description = "Operations a second to compare with.")
  private int load = 70_000;

  @Override
  public void run() {
    for (int count : operators) {
      output.requireRange("--operators", count, CapacityModel.MEASURED_OPERATORS, MAX_OPERATORS);
    }
    output.requireRange("--nodes-per-operator", nodes, 1, MAX_NODES);
    output.requireRange("--node-cores", nodeCores, 1, MAX_CORES);
    output.requireRange("--database-cores", databaseCores, 1, MAX_CORES);
    output.requireRange("--load", load, 1, Integer.MAX_VALUE);
    CapacityModel model =
        output.checked(
            () -> new CapacityModel(nodeMicros, databaseMicros, nodes * nodeCores, databaseCores));
    if (output.isJson()) {
      List<JsonObject> rows = operators.stream().map(count -> json(model, count)).toList();
      output.answer(new JsonObject().put("load", load).put("rows", rows));
      return;
    }
    output.line(
        "%9s %12s %12s %12s %14s"
            .formatted("operators", "ops/s", "by nodes", "by databases", "times the load"));
    operators.forEach(count -> output.line(text(model, count)));
  }

  private String text(CapacityModel model, int count) {
    return String.format(
        Locale.ROOT,
        "%9d %,12.0f %,12.0f %,12.0f %14.1f",
        count,
        model.limit(count),
        model.nodeLimit(count),
        model.databaseLimit(count),
        model.limit(count) / load);
  }

  private JsonObject json(CapacityModel model, int count) {
    return new JsonObject()
        .put("operators", count)
        .put("operations_per_second", Math.round(model.limit(count)))
        .put("node_limit", Math.round(model.nodeLimit(count)))
        .put("database_limit", Math.round(model.databaseLimit(count)))
        .put("times_the_load", model.limit(count) / load);
  }
}
