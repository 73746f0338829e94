package network.wcn.cli;

import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;

/** Finds all commands that have a certain option, for tests. */
public final class CommandTree {
  private CommandTree() {}

  /** Returns the full names of the commands with {@code option}, each once, without aliases. */
  public static Set<String> having(String option) {
    Set<String> names = new TreeSet<>();
    collect(Main.commandLine(), option, names);
    return names;
  }

  private static void collect(CommandLine command, String option, Set<String> names) {
    if (command.getCommandSpec().findOption(option) != null) {
      names.add(command.getCommandSpec().qualifiedName());
    }
    command.getSubcommands().values().forEach(each -> collect(each, option, names));
  }
}
