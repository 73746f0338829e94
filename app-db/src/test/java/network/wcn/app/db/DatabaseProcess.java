package network.wcn.app.db;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.tck.process.ChildProcess;

/** Starts a database server in a process of its own for tests, and finds out its ports. */
public final class DatabaseProcess implements AutoCloseable {
  private static final Pattern SERVING =
      Pattern.compile("\"message\":\"Serving\",\"port\":(\\d+),\"server_name\":\"(\\w+)\"");
  private static final List<String> PORTS = List.of("primary", "secondary", "metrics");

  private final ChildProcess process;
  private final Map<String, Integer> ports = new HashMap<>();

  /** Starts a process with these variables and no others. */
  public DatabaseProcess(Map<String, String> variables) throws IOException {
    ProcessBuilder command = ChildProcess.java(Main.class);
    // The full compiler, which this module's tests need for passphrases, slows a short run down.
    command
        .command()
        .replaceAll(word -> word.replace("TieredStopAtLevel=4", "TieredStopAtLevel=1"));
    command.environment().clear();
    command.environment().putAll(variables);
    process = ChildProcess.start(command);
  }

  /** Waits until every port is bound. */
  public void awaitPorts() throws IOException, InterruptedException {
    while (!ports.keySet().containsAll(PORTS)) {
      Matcher serving = process.awaitLine(SERVING);
      ports.put(serving.group(2), Integer.valueOf(serving.group(1)));
    }
  }

  /** Returns the port of {@code primary}, {@code secondary} or {@code metrics}. */
  public int port(String name) {
    return ports.getOrDefault(name, -1);
  }

  public ChildProcess process() {
    return process;
  }

  @Override
  public void close() {
    process.close();
  }
}
