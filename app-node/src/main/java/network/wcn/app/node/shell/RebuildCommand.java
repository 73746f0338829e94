package network.wcn.app.node.shell;

import java.util.Locale;
import java.util.concurrent.Callable;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.ProgressLine;
import network.wcn.app.node.service.transfer.DatabaseRebuild;
import network.wcn.app.node.service.transfer.RebuildReport;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.app.node.wiring.NodeComponent;
import network.wcn.port.time.Ticker;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** {@code wcn node refill}: rebuilds the operator's database from the other operators. */
@Command(
    name = "refill",
    description = {
      "Rebuilds the operator's database from the other replicas.",
      "Shows how much data each operator sent. The operator's nodes do not have to be running.",
      "Nodes start a rebuild automatically if the database is empty, was copied, or"
          + " was restored from a backup. Use this command if it lost data in some other"
          + " way. The other replicas serve reads until the rebuild finishes."
    })
final class RebuildCommand implements Callable<Integer> {
  private static final double NANOS_PER_SECOND = 1e9;

  @ParentCommand private NodeCommand node = new NodeCommand();
  @Mixin private Output output = new Output();

  @Override
  public Integer call() {
    Ticker ticker = Ticker.system();
    long startNanos = ticker.nanos();
    ProgressLine progress = output.progress();
    RebuildReport report =
        new DatabaseRebuild(NodeComponent.of(NodeSettings.from(node.variables())))
            .run(
                progress.interval(),
                soFar ->
                    progress.show(
                        String.format(
                            Locale.ROOT,
                            "Copying: %,d of %,d shards are complete, %,d records received",
                            soFar.shards() - soFar.missing(),
                            soFar.shards(),
                            soFar.records())));
    JsonObject object =
        object(report).put("seconds", (ticker.nanos() - startNanos) / NANOS_PER_SECOND);
    if (!report.isComplete()) {
      String error =
          report.missing()
              + " shards are missing, and none has arrived for a minute"
              + report.problem().map(why -> " (" + why + ")").orElse("")
              + ". If the operator's nodes are running, they continue the rebuild. Otherwise run"
              + " this again when the other operators can be reached and no migration is running";
      object.put("error", error).put("kind", "Incomplete");
    }
    output.answer(object);
    return report.isComplete() ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  private static JsonObject object(RebuildReport report) {
    return new JsonObject()
        .put("complete", report.isComplete())
        .put("shards", report.shards())
        .put("complete_shards", report.shards() - report.missing())
        .put("records", report.records())
        .put("bytes", report.bytes())
        .put(
            "sources",
            report.sources().stream()
                .map(source ->
                    new JsonObject()
                        .put("slot", source.slot())
                        .put("name", source.name())
                        .put("shards", source.shards())
                        .put("problem", source.problem()))
                .toList());
  }
}
