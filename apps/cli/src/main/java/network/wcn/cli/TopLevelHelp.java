package network.wcn.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.wcn.app.base.command.WrappedHelp;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;

/** Renders {@code wcn --help}: the commands grouped by task, and every exit status. */
final class TopLevelHelp extends WrappedHelp {
  private record Task(String heading, List<String> commands) {}

  private static final List<Task> TASKS =
      List.of(
          new Task("Run a network", List.of("server", "network", "status")),
          new Task("Use it", List.of("client", "gateway", "relay")),
          new Task("Maintain servers and keys", List.of("db", "node", "voter", "key")),
          new Task(
              "Manage operators and staking", List.of("admin", "operator", "governance", "oracle")),
          new Task("Develop and test", List.of("devnet", "bench", "simulate")));

  private static final String EXIT_STATUSES =
      """

      Exit status:
        0   Success.
        1   Failure.
        2   Usage error.
        3   wcn client: key or field not found. Servers: out of memory.
        4   Compare-and-set conflict: nothing was written.
        5   Compare-and-set outcome unknown: the write may have been applied.
        69  A required program is not installed.
        75  The database is busy; try again later.
        78  Invalid settings.
        86  Servers are locked down; see wcn node lockdown.

      Run "wcn COMMAND --help" for the options of a command.
      """;

  private TopLevelHelp(CommandSpec command, ColorScheme colors) {
    super(command, colors);
  }

  /** Returns this help for {@code wcn} itself, and the ordinary help for a subcommand. */
  static Help of(CommandSpec command, ColorScheme colors) {
    return command.parent() == null
        ? new TopLevelHelp(command, colors)
        : new WrappedHelp(command, colors);
  }

  @Override
  public String commandListHeading(Object... parameters) {
    return "";
  }

  @Override
  public String commandList() {
    Map<String, Help> remaining = new LinkedHashMap<>(subcommands());
    StringBuilder text = new StringBuilder();
    for (Task task : TASKS) {
      Map<String, Help> installed = new LinkedHashMap<>();
      for (String name : task.commands()) {
        Help command = remaining.remove(name);
        if (command != null) {
          installed.put(name, command);
        }
      }
      text.append(section(task.heading(), installed));
    }
    return text.append(section("Other commands", remaining)).toString();
  }

  @Override
  public String exitCodeList() {
    return EXIT_STATUSES;
  }

  private String section(String heading, Map<String, Help> commands) {
    return commands.isEmpty() ? "" : "\n" + heading + ":\n" + commandList(commands);
  }
}
