package network.wcn.app.base.command;

import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.Supplier;
import picocli.CommandLine.Command;

/** Finds each {@link TopLevelCommand} on the class path. */
public final class TopLevelCommands {
  private TopLevelCommands() {}

  /** Returns the commands in the order of their names. None is instantiated yet. */
  public static Map<String, Supplier<TopLevelCommand>> byName() {
    Map<String, Supplier<TopLevelCommand>> commands = new TreeMap<>();
    ServiceLoader.load(TopLevelCommand.class).stream()
        .forEach(found -> commands.put(found.type().getAnnotation(Command.class).name(), found));
    return commands;
  }

  /**
   * Returns a new instance of a command.
   *
   * @throws IllegalStateException if its module is not on the class path
   */
  public static TopLevelCommand named(String name) {
    Supplier<TopLevelCommand> command = byName().get(name);
    if (command == null) {
      throw new IllegalStateException("no module on the class path has the command " + name);
    }
    return command.get();
  }
}
