package network.wcn.app.node;

import java.util.Arrays;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.command.TopLevelCommands;
import network.wcn.app.base.lifecycle.EntryPoint;
import network.wcn.app.base.lifecycle.ServerProcess;
import network.wcn.app.base.log.LogConfigurator;
import network.wcn.app.node.server.NodeServer;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.app.node.shell.NodeCommand;
import network.wcn.app.node.wiring.NodeComponent;

/** Starts a node, or runs one of its commands. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    EntryPoint.run(() -> start(arguments));
  }

  private static void start(String[] arguments) {
    LogConfigurator.hideLogOfDoctor(arguments);
    // The oracle is installed with the node: its unit runs "wcn-node oracle run".
    if (arguments.length > 0 && arguments[0].equals("oracle")) {
      System.exit(
          CommandShell.of(TopLevelCommands.named("oracle"))
              .setCommandName("wcn oracle")
              .execute(Arrays.copyOfRange(arguments, 1, arguments.length)));
    }
    if (arguments.length > 0) {
      System.exit(NodeCommand.execute(arguments));
    }
    ServerProcess.run((lifecycle, readiness) ->
        new NodeServer(NodeComponent.of(NodeSettings.from(System.getenv())))
            .start(lifecycle, readiness));
  }
}
