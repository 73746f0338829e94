package network.wcn.app.oracle;

import network.wcn.app.base.lifecycle.EntryPoint;
import network.wcn.app.oracle.shell.OracleCommand;

/** Runs one of the oracle's commands; {@code run} starts the server. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    EntryPoint.run(() -> System.exit(OracleCommand.execute(arguments)));
  }
}
