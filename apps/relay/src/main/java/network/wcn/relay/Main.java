package network.wcn.relay;

import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.lifecycle.EntryPoint;
import network.wcn.app.base.lifecycle.ServedPorts;
import network.wcn.app.base.lifecycle.ServerProcess;
import network.wcn.app.base.log.LogConfigurator;
import network.wcn.clientapp.NetworkAccess;

/** Starts a relay, or runs one of its commands. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    EntryPoint.run(() -> start(arguments));
  }

  private static void start(String[] arguments) {
    LogConfigurator.hideLogOfDoctor(arguments);
    if (arguments.length > 0) {
      System.exit(
          CommandShell.of(new RelayCommand()).setCommandName("wcn relay").execute(arguments));
    }
    ServerProcess.run((lifecycle, readiness) ->
        RelayServer.start(
            RelaySettings.from(System.getenv()),
            NetworkAccess::connect,
            lifecycle,
            readiness,
            new ServedPorts(lifecycle)));
  }
}
