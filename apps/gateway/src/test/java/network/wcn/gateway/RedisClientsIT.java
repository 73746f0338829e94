package network.wcn.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.wcn.harness.Extended;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Installs the usual clients of Redis, and runs them against a gateway on a real network. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
@Extended
class RedisClientsIT {
  private static final Path SOURCES = Path.of("src/test/redis-clients");
  private static final Path INSTALLED = Path.of("target/redis-clients").toAbsolutePath();
  private static final String PASSWORD = "correct-horse-battery";

  @SuppressWarnings("NullAway.Init")
  private RealGateway gateway;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    Files.createDirectories(INSTALLED);
    try (Stream<Path> files = Files.list(SOURCES)) {
      for (Path file : files.toList()) {
        Files.write(INSTALLED.resolve(file.getFileName()), Files.readAllBytes(file));
      }
    }
    gateway = new RealGateway(directory, Map.of("GATEWAY_PASSWORD", PASSWORD));
  }

  @AfterAll
  void stop() {
    gateway.close();
  }

  /** Returns what a line of the shell has printed; it must succeed. */
  private String shell(String line) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-ec", line)
            .directory(INSTALLED.toFile())
            .redirectErrorStream(true);
    builder
        .environment()
        .putAll(
            Map.of(
                "REDIS_URL",
                "redis://default:" + PASSWORD + "@127.0.0.1:" + gateway.port,
                "REDISCLI_AUTH",
                PASSWORD,
                "PORT",
                String.valueOf(gateway.port)));
    Process process = builder.start();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), printed);
    return printed.strip();
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void redisCliWorksInBothVersionsAndAsAPipe() throws IOException, InterruptedException {
    assertEquals(
        List.of("OK", "hello", "1", "1# \"name\" => \"Ada\"", "errors: 0, replies: 2"),
        shell(
                """
                redis-cli -p $PORT set cli hello ex 100
                redis-cli -p $PORT get cli
                redis-cli -p $PORT hset cli-hash name Ada
                redis-cli -p $PORT -3 --no-raw hgetall cli-hash
                printf 'SET a 1\\r\\nSET b 2\\r\\n' | redis-cli -p $PORT --pipe | tail -n 1
                """)
            .lines()
            .toList());
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void redisBenchmarkRunsTheTestsThatAreServed() throws IOException, InterruptedException {
    String printed =
        shell("redis-benchmark -p $PORT -a $REDISCLI_AUTH -n 200 -t ping,set,get,mset,hset --csv");
    assertFalse(printed.contains("WARNING"), printed);
    // The header, and two kinds of PING.
    assertEquals(7, printed.lines().count(), printed);
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void redisPyWorks() throws IOException, InterruptedException {
    String _ = shell("python3 -m venv python; python/bin/pip install -q -r requirements.txt");
    assertEquals("ok", shell("python/bin/python python_client.py"));
  }

  @Test
  void nodeRedisIoredisAndASessionStoreWork() throws IOException, InterruptedException {
    String _ = shell("npm ci --ignore-scripts --no-audit --no-fund");
    assertEquals("ok", shell("node node-clients.mjs"));
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void goRedisWorks() throws IOException, InterruptedException {
    String printed = shell("go run main.go");
    assertTrue(printed.endsWith("ok"), printed);
  }
}
