package network.wcn.embedded;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** CI covers the usual case through the mailbox example, as an outside project. */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
@ExtendWith(WcnExtension.class)
class EmbeddedServerIT {
  private final Records ofConstructor;

  EmbeddedServerIT(Records records) {
    ofConstructor = records;
  }

  @RepeatedTest(2)
  void eachTestHasAnEmptyNamespace(Records records) {
    assertThat(records.get("key")).isEmpty();

    records.set("key", "value", Duration.ofHours(1));

    assertThat(ofConstructor.getString("key")).contains("value");
  }

  @Test
  void aSecondServerServesRedisAtOnceAndLeavesNoFiles() throws IOException {
    EmbeddedServer server = EmbeddedServer.start();
    try (server;
        Socket redis = new Socket(server.redisUri().getHost(), server.redisUri().getPort())) {
      redis.getOutputStream().write(Bytes.utf8("SET key value\r\n").toArray());

      assertThat(redis.getInputStream().readNBytes(3))
          .asString(StandardCharsets.UTF_8)
          .isEqualTo("+OK");
    }
    assertThat(server.logFile().getParent()).doesNotExist();
    server.close();
  }

  @Test
  void aFailedStartShowsTheServersError() {
    assertThatThrownBy(() -> EmbeddedServer.start(Map.of("STORAGE_BACKEND", "paper")))
        .hasMessageContainingAll("status 78", "STORAGE_BACKEND");
  }

  @Test
  void theServerEndsWithThePipeFromItsParent(@TempDir Path directory) throws Exception {
    ProcessBuilder command =
        ServerJars.unpack(directory)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    try (PortBlock ports = PortBlock.reserve()) {
      command.command().addAll(List.of("--dir=machine", "--single", "--base-port=" + ports.base()));
      Process server = command.start();
      try {
        server.getOutputStream().close();

        await().until(() -> !server.isAlive());
        assertEquals(0, server.exitValue());
      } finally {
        server.destroyForcibly();
      }
    }
  }
}
