package network.wcn.app.server;

import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.lifecycle.EntryPoint;

/** Starts the program {@code wcn-server}. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    EntryPoint.run(() ->
        System.exit(
            CommandShell.of(new ServerCommand()).setCommandName("wcn server").execute(arguments)));
  }
}
