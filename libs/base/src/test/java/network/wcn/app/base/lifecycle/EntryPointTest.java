package network.wcn.app.base.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ServiceConfigurationError;
import java.util.concurrent.Semaphore;
import network.wcn.app.base.command.CommandShell;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Command;

/** Fails the start of real processes in which a non-daemon thread is running. */
@Timeout(120)
class EntryPointTest {
  @ParameterizedTest
  @CsvSource({
    "server, NoClassDefFoundError: missing, closed in order",
    "server in a command, UnsatisfiedLinkError: missing, closed in order",
    "command, ServiceConfigurationError: missing, Failing.main",
    "stuck cleanup, OutOfMemoryError: exhausted, Error:"
  })
  void aFailedStartPrintsItsCauseAndExitsWith1(String program, String cause, String alsoPrinted)
      throws Exception {
    try (ChildProcess process = ChildProcess.start(Failing.class, program)) {
      assertThat(process.awaitExit()).isEqualTo(1);
      assertThat(String.join("\n", process.lines())).contains(cause, alsoPrinted);
    }
  }

  @Command(name = "failing")
  record Failing(Runnable body) implements Runnable {
    @Override
    public void run() {
      body.run();
    }

    public static void main(String[] arguments) {
      Runnable forever = new Semaphore(0)::acquireUninterruptibly;
      new Thread(forever).start();
      switch (arguments[0]) {
        case "server" -> server(new NoClassDefFoundError("missing"));
        case "server in a command" -> command(() -> server(new UnsatisfiedLinkError("missing")));
        case "command" -> command(() -> fail(new ServiceConfigurationError("missing")));
        default -> {
          Runtime.getRuntime().addShutdownHook(new Thread(forever));
          EntryPoint.run(() -> fail(new OutOfMemoryError("exhausted")), Duration.ofMillis(100));
        }
      }
    }

    private static void command(Runnable body) {
      System.exit(CommandShell.of(new Failing(body)).execute());
    }

    private static void server(Error error) {
      ServerProcess.run((lifecycle, _) -> {
        lifecycle.onClose("part", () -> System.out.println("closed in order"));
        fail(error);
      });
    }

    private static void fail(Error error) {
      throw error;
    }
  }
}
