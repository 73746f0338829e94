package network.wcn.gateway;

import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.lifecycle.EntryPoint;
import network.wcn.app.base.lifecycle.ServerProcess;
import network.wcn.app.base.log.LogConfigurator;

/** Starts a gateway, or runs one of its commands. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    EntryPoint.run(() -> start(arguments));
  }

  private static void start(String[] arguments) {
    LogConfigurator.hideLogOfDoctor(arguments);
    if (arguments.length > 0) {
      System.exit(
          CommandShell.of(new GatewayCommand()).setCommandName("wcn gateway").execute(arguments));
    }
    ServerProcess.run((lifecycle, readiness) ->
        GatewayServer.start(GatewaySettings.from(System.getenv()), lifecycle, readiness));
  }
}
