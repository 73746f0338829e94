package network.wcn.app.voter;

import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.lifecycle.EntryPoint;
import network.wcn.app.base.lifecycle.ServerProcess;
import network.wcn.app.base.log.LogConfigurator;

/** Starts a voter, or runs one of its commands. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    EntryPoint.run(() -> start(arguments));
  }

  private static void start(String[] arguments) {
    LogConfigurator.hideLogOfDoctor(arguments);
    if (arguments.length > 0) {
      System.exit(
          CommandShell.of(new VoterCommand()).setCommandName("wcn voter").execute(arguments));
    }
    ServerProcess.run((lifecycle, readiness) ->
        new VoterServer(VoterSettings.from(System.getenv())).start(lifecycle, readiness));
  }
}
