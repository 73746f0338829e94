package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.harness.Seeds;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that every answer is right while the servers of two operators are killed and started
 * again. Operators use one QUIC library and the other in turn, and servers have two event loops.
 *
 * <p>Takes two minutes, so it runs only with {@code -Dwcn.long=true}. {@code -Dwcn.bench="--callers
 * 100 --duration 600"} takes the options of {@code wcn bench} for another load.
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class FaultsUnderLoadIT {
  @TempDir private Path directory = Path.of("");

  private TestDevnet network;

  @BeforeEach
  void startTheDevnet() {
    System.setProperty("wcn.transport", "netty,kwik");
    System.setProperty(ServerCommand.EVENT_LOOPS_PROPERTY, "2");
    network = new TestDevnet(directory);
  }

  @AfterEach
  void stopTheDevnet() {
    System.clearProperty("wcn.transport");
    System.clearProperty(ServerCommand.EVENT_LOOPS_PROPERTY);
    network.close();
  }

  @Test
  void everyAnswerIsRightWhileServersDie() {
    List<String> load = new ArrayList<>(List.of("bench", "--verify"));
    load.addAll(
        List.of(System.getProperty("wcn.bench", "--callers 2 --duration 60").split(" ", -1)));
    Consumer<String> progress = System.out::println;
    try (FaultInjector _ = FaultInjector.start(new Devnet(directory), Seeds.first(1), progress)) {
      CommandRun run = network.tried(load.toArray(String[]::new));
      System.out.println(run.told());
      assertEquals(ExitStatus.DONE, run.status(), run::told);
    }
  }
}
