package network.wcn.bench.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.port.storage.engine.FileTree;

/**
 * Runs the independent measurements of a long benchmark, and collects their failures, so that one
 * failure does not discard the other results.
 */
public final class MeasurementSeries {
  /** Starts servers with their data and logs in a directory, measures them, and stops them. */
  public interface Measurement {
    void run(Path directory) throws IOException, InterruptedException;
  }

  private final Output output;
  private final List<String> failures = new ArrayList<>();

  public MeasurementSeries(Output output) {
    this.output = output;
  }

  /**
   * Runs one measurement. Its directory is removed unless it fails.
   *
   * @throws CommandException if standard output is closed, so that further results would be lost
   */
  public void run(String name, Path directory, Measurement measurement)
      throws InterruptedException {
    try {
      measurement.run(directory);
      FileTree.remove(directory);
    } catch (CommandException e) {
      if (output.command().commandLine().getOut().checkError()) {
        throw e;
      }
      addFailure(name + ": " + e.getMessage());
    } catch (IOException | UncheckedIOException e) {
      addFailure(name + ": " + e);
    } catch (RuntimeException e) {
      e.printStackTrace(output.command().commandLine().getErr());
      addFailure(name + ": " + e);
    }
  }

  private void addFailure(String message) {
    failures.add(message);
    output.note("Error: " + message);
  }

  public boolean hasFailures() {
    return !failures.isEmpty();
  }

  /** Returns the JSON fields of a failed command, or no fields if nothing has failed. */
  public JsonObject errorFields() {
    return hasFailures()
        ? new JsonObject().put("error", String.join("\n", failures)).put("kind", "Failed")
        : new JsonObject();
  }
}
