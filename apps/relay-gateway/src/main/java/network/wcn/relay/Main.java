package network.wcn.relay;

import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.input.ProcessText;
import network.wcn.app.base.lifecycle.ServerProcess;
import network.wcn.clientapp.ClientApp;
import network.wcn.clientapp.ClientAppSettings;

/** Starts a relay, or runs one of its commands. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    if (arguments.length > 0) {
      System.exit(
          CommandShell.of(new RelayCommand()).setCommandName("wcn relay").execute(arguments));
    }
    ServerProcess.run((lifecycle, readiness) -> {
      RelaySettings settings = RelaySettings.from(ProcessText.environment());
      ClientAppSettings common = settings.app();
      ClientApp app = new ClientApp(common, common.network()::connect, lifecycle, readiness);
      var _ = new RelayServer(settings, app, lifecycle);
    });
  }
}
