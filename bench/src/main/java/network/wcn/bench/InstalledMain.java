package network.wcn.bench;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import network.wcn.app.db.shell.DatabaseCommand;
import network.wcn.app.node.shell.NodeCommand;
import network.wcn.app.voter.VoterCommand;
import network.wcn.cli.contract.OptionTypes;
import network.wcn.devnet.DevnetCommand;
import network.wcn.devnet.ServerName;
import picocli.CommandLine;

/** The {@code wcn} command of the package: the operators' commands, and {@code wcn devnet}. */
public final class InstalledMain {
  private InstalledMain() {}

  public static void main(String[] arguments) {
    System.exit(commandLine(arguments).execute(arguments));
  }

  /**
   * Returns what is needed for a call, or the whole command line. The servers' commands are here
   * for the help: the start script hands them to the servers' own packages.
   */
  public static CommandLine commandLine(String... called) {
    Map<String, Supplier<Object>> groups = new LinkedHashMap<>();
    groups.put("db", DatabaseCommand::new);
    groups.put("node", NodeCommand::new);
    groups.put("voter", VoterCommand::new);
    groups.put("devnet", DevnetCommand::new);
    return network.wcn.cli.Main.commandLine(CommandLine.defaultFactory(), groups, called)
        .registerConverter(ServerName.class, OptionTypes.reader(ServerName::parse));
  }
}
