package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import network.wcn.harness.Extended;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends Redis commands to a single machine whose client has exceeded its storage quota. */
@Extended
class RedisQuotaIT {
  private static final String RENEW_LOCK =
      "EVAL \"if redis.call('get', KEYS[1]) == ARGV[1] then"
          + " return redis.call('expire', KEYS[1], 900) end\" 1 lock mine";

  private final int basePort = TestPorts.reserve(50);
  @TempDir private Path folder;

  /** Returns the first line of the reply. */
  private String call(String command) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), basePort + 41)) {
      socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
      return new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
          .readLine();
    }
  }

  private void assertReply(String expected, String... commands) throws IOException {
    for (String command : commands) {
      assertThat(call(command)).as(command).contains(expected);
    }
  }

  @Test
  @Timeout(300)
  void onlyCommandsThatAddDataAreRefused() throws Exception {
    try (ChildProcess server =
        ChildProcess.start(
            ChildProcess.java(
                network.wcn.app.server.Main.class,
                "--single",
                "--gateway",
                "--dir=" + folder,
                "--base-port=" + basePort))) {
      var _ = server.awaitLine(Pattern.compile("Serving.*gateway"));
      String _ = wcn("network status --wait --dir %s", folder).done();
      assertReply("+OK", "SET lock mine EX 600", "SET count 8", "SET large " + "x".repeat(2_000));
      assertReply(":2", "HSET hash a 1 b 2");
      String _ = wcn("network quota client --storage 1kB --dir %s", folder).done();

      await().until(() -> call("APPEND probe x").contains("quota"));

      assertReply(":1", "EXPIRE lock 700", "EXPIRE lock 800 GT", RENEW_LOCK, "PERSIST lock");
      assertReply("$-1", "SET lock someone-else NX");
      assertReply("+OK", "SET lock ours XX", "SET lock me", "SET count 8");
      assertReply(":9", "INCR count");
      assertReply(":0", "HSET hash a \"\"", "HSETNX hash a larger");
      assertReply(":1", "EXPIRE hash 700", "EXPIRE hash 800 GT");
      assertReply("*1", "HEXPIRE hash 600 FIELDS 1 a");
      assertReply(":1", "PERSIST hash");
      assertReply(
          "storage quota exceeded",
          "SET new \"\"",
          "SET new x NX",
          "SET count 100",
          "APPEND lock x",
          "INCR count",
          "HSET hash c 1");
      assertReply(":1", "EXPIRE hash 700", "DEL hash", "DEL lock");
    }
  }
}
