package network.wcn.app.db;

import network.wcn.app.base.lifecycle.EntryPoint;
import network.wcn.app.base.lifecycle.ServerProcess;
import network.wcn.app.base.log.LogConfigurator;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.app.db.shell.DatabaseCommand;
import network.wcn.app.db.wiring.DatabaseComponent;

/** Starts a database server, or runs one of its commands. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    EntryPoint.run(() -> start(arguments));
  }

  private static void start(String[] arguments) {
    LogConfigurator.hideLogOfDoctor(arguments);
    if (arguments.length > 0) {
      System.exit(DatabaseCommand.execute(arguments));
    }
    ServerProcess.run((lifecycle, readiness) ->
        DatabaseComponent.of(DatabaseSettings.from(System.getenv()))
            .server()
            .start(lifecycle, readiness));
  }
}
