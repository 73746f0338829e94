package network.wcn.devnet;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.wcn.app.base.http.HttpPage;
import network.wcn.app.base.http.HttpReply;
import network.wcn.cli.Main;
import network.wcn.harness.Extended;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.CommandRun;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Does what {@link ReleasedCallsIT} does for a private network: one process with gateway, relay and
 * scheduled backups.
 */
@Extended
@Timeout(300)
class ReleasedMachineCallsIT {
  private static final Path RECORD = Path.of("src/test/resources/released/machine.txt");
  private static final int METRICS_PORT_OFFSET = 12;

  private final int basePort = TestPorts.reserve(50);
  private final int metricsPort = basePort + METRICS_PORT_OFFSET;

  @TempDir Path directory;

  @Test
  void aPrivateNetworkAnswersAsItsReleasesDid() throws Exception {
    assertThat(
            make("wcn network init --host 127.0.0.1 --relay --gateway --out $NET --base-port "
                    + basePort)
                .status())
        .isZero();
    Path machine = directory.resolve("net/127.0.0.1");
    Files.writeString(
        machine.resolve("backup.env"),
        "NETWORK_BACKUP_TO=" + Files.createDirectory(directory.resolve("backups")));

    try (ChildProcess server =
        ChildProcess.start(network.wcn.app.server.Main.class, "--dir=" + machine)) {
      var _ = server.awaitLine(Pattern.compile("only replica"));
      for (String line : Files.readAllLines(RECORD)) {
        check(ReleasedCall.parse(line));
      }
    }
  }

  private void check(ReleasedCall released) {
    if (released.isRepeatable()) {
      await().untilAsserted(() -> assertKept(released));
    } else {
      assertKept(released);
    }
  }

  private void assertKept(ReleasedCall released) {
    assertThat(make(released.call())).matches(released::isKeptBy, released.toString());
  }

  private ReleasedCall make(String call) {
    if (call.startsWith("machine GET ")) {
      HttpReply reply =
          HttpPage.getLocal(metricsPort, call.substring(call.indexOf('/')), HttpPage.TIMEOUT)
              .orElseGet(() -> HttpReply.text(503, "no answer"));
      return ReleasedCall.answered(call, reply.status(), reply.body().toUtf8());
    }
    String[] words =
        Stream.of((call + " --json").split(" ", -1))
            .skip(1)
            .map(this::expand)
            .toArray(String[]::new);
    CommandRun run = CommandRun.of(Main::commandLine, "", words);
    return ReleasedCall.answered(call, run.status(), run.out());
  }

  private String expand(String word) {
    return word.replace("$MACHINE", "$NET/127.0.0.1")
        .replace("$NET", "$DIR/net")
        .replace("$PORT", String.valueOf(metricsPort))
        .replace("$DIR", directory.toString());
  }
}
