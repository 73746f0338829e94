package network.wcn.app.server;

import java.io.IOException;
import java.io.OutputStream;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.lifecycle.EntryPoint;

/**
 * Starts {@code wcn-server} for the embedded server. It halts when its standard input ends, so it
 * cannot outlive a test JVM that was killed.
 */
public final class ChildMain {
  private ChildMain() {}

  public static void main(String[] arguments) {
    EntryPoint.run(() -> {
      Thread.ofPlatform().name("parent-watch").daemon().start(ChildMain::haltAtEndOfInput);
      Main.main(arguments);
    });
  }

  private static void haltAtEndOfInput() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException _) {
      // The parent is gone either way.
    }
    Runtime.getRuntime().halt(ExitStatus.DONE);
  }
}
