package network.wcn.app.network;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import network.wcn.harness.Extended;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import network.wcn.tck.process.TestTier;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends a machine more large values at once than its heap can hold, with the packaged JVM options.
 */
@Extended
class LargeValuesIT {
  private static final int CLIENTS = TestTier.size(50, 200);
  private static final String VALUE = "$4000000\r\n" + "v".repeat(4_000_000) + "\r\n";
  private static final byte[] SET = ("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n" + VALUE).getBytes(US_ASCII);
  private static final byte[] GET = "GET k\r\n".getBytes(US_ASCII);
  private static final String RIGHT_VALUE = "the value";

  private final int basePort = TestPorts.reserve(50);

  static List<String> machines() {
    return TestTier.isLong() ? List.of("512m", "2g") : List.of("512m");
  }

  @ParameterizedTest
  @MethodSource("machines")
  @Timeout(900)
  void clientsAreDelayedOrRejectedAndTheMachineSurvives(String memory, @TempDir Path folder)
      throws Exception {
    ProcessBuilder command =
        ChildProcess.java(
            network.wcn.app.server.Main.class,
            "--single",
            "--gateway",
            "--dir=" + folder,
            "--base-port=" + basePort);
    command.command().removeIf(option -> option.startsWith("-Xm"));
    command
        .command()
        .addAll(
            1,
            List.of(
                "@../../packaging/tuning.options",
                "@../../packaging/machine.options",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:MaxRAM=" + memory));
    try (ChildProcess server = ChildProcess.start(command);
        ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      var _ = server.awaitLine(Pattern.compile("Serving.*gateway"));
      await().until(() -> call(SET), "+OK"::equals);

      for (byte[] request : List.of(SET, GET)) {
        Callable<String> client = () -> call(request);
        for (Future<String> reply : clients.invokeAll(Collections.nCopies(CLIENTS, client))) {
          assertThat(reply.get()).matches("\\+OK|-TRYAGAIN .*|" + RIGHT_VALUE);
        }
      }

      await().until(() -> call(GET), RIGHT_VALUE::equals);
    }
  }

  private String call(byte[] request) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), basePort + 41)) {
      socket.getOutputStream().write(request);
      socket.shutdownOutput();
      String reply = new String(socket.getInputStream().readAllBytes(), US_ASCII);
      return reply.equals(VALUE) ? RIGHT_VALUE : reply.lines().findFirst().orElse("no reply");
    }
  }
}
