package network.wcn.app.node.shell;

import network.wcn.app.base.command.TopLevelCommands;
import picocli.CommandLine;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;

/** Adds {@code wcn node oracle}, the deprecated name of {@code wcn oracle}. */
final class OracleAlias implements IModelTransformer {
  @Override
  public CommandSpec transform(CommandSpec command) {
    // Subcommands inherit the transformer.
    if (command.userObject() instanceof NodeCommand) {
      CommandLine oracle = new CommandLine(TopLevelCommands.named("oracle"));
      oracle.getCommandSpec().usageMessage().hidden(true);
      command.addSubcommand("oracle", oracle);
    }
    return command;
  }
}
