package network.wcn.embedded;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.client.ClientConfig;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * A real single-machine server with its Redis gateway, on free ports and in a temporary directory.
 * It runs in a child JVM, so it shares no libraries, logging or JVM options with the application.
 * It ends at the latest with this JVM. Thread-safe.
 *
 * <pre>{@code
 * try (EmbeddedServer server = EmbeddedServer.start();
 *     WcnClient client = server.connect()) {
 *   client.records().set("greeting", "hello", Duration.ofHours(1));
 * }
 * }</pre>
 *
 * @see WcnExtension
 */
public final class EmbeddedServer implements AutoCloseable {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final int PROBE_TIMEOUT_MILLIS = 5_000;
  private static final int HEALTH_PORT_OFFSET = 12;
  private static final int GATEWAY_PORT_OFFSET = 41;
  private static final int SHOWN_LOG_CHARS = 4_000;

  private final Path directory;
  private final PortBlock ports;
  private final Thread shutdownHook = new Thread(this::release, "wcn-embedded-shutdown");
  private volatile Optional<Process> process = Optional.empty();

  private EmbeddedServer() throws IOException {
    directory = Files.createTempDirectory("wcn-embedded").toAbsolutePath();
    try {
      ports = PortBlock.reserve();
    } catch (IOException e) {
      Files.delete(directory);
      throw e;
    }
  }

  /**
   * Starts an empty server, and waits until it is ready.
   *
   * @throws UncheckedIOException if it does not start; the message includes the end of its log
   */
  public static EmbeddedServer start() {
    return start(Map.of());
  }

  /**
   * Like {@link #start()}, with environment variables for the server, such as {@code LOG_LEVEL}.
   */
  public static EmbeddedServer start(Map<String, String> settings) {
    try {
      EmbeddedServer server = new EmbeddedServer();
      try {
        server.launch(settings);
        return server;
      } catch (IOException | RuntimeException e) {
        server.close();
        throw e;
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the embedded server did not start: " + e.getMessage(), e);
    }
  }

  private void launch(Map<String, String> settings) throws IOException {
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    ProcessBuilder command = ServerJars.unpack(directory);
    command
        .command()
        .addAll(List.of("--dir=machine", "--single", "--gateway", "--base-port=" + ports.base()));
    command.environment().putAll(settings);
    Process started = command.redirectErrorStream(true).redirectOutput(logFile().toFile()).start();
    process = Optional.of(started);
    Ticker ticker = Ticker.system();
    boolean isInTime =
        Deadline.after(ticker, START_TIMEOUT)
            .await(ticker, POLL_INTERVAL, () -> !started.isAlive() || isReady());
    if (!isInTime || !started.isAlive()) {
      String log = Bytes.wrap(Files.readAllBytes(logFile())).toUtf8();
      throw new IOException(
          (started.isAlive()
                  ? "it was not ready in time"
                  : "it exited with status " + started.exitValue())
              + ". Its log ends with:\n"
              + log.substring(Math.max(0, log.length() - SHOWN_LOG_CHARS)));
    }
  }

  /** The gateway starts last, once the node is ready. */
  private boolean isReady() {
    URI page =
        URI.create(
            "http://127.0.0.1:" + (ports.base() + HEALTH_PORT_OFFSET) + "/health/ready/gateway");
    try {
      HttpURLConnection probe = (HttpURLConnection) page.toURL().openConnection(Proxy.NO_PROXY);
      probe.setConnectTimeout(PROBE_TIMEOUT_MILLIS);
      probe.setReadTimeout(PROBE_TIMEOUT_MILLIS);
      try {
        return probe.getResponseCode() == HttpURLConnection.HTTP_OK;
      } finally {
        probe.disconnect();
      }
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns a new client, which the caller closes. */
  public WcnClient connect() {
    return WcnClient.builder()
        .config(ClientConfig.read(configFile()))
        .connectTimeout(START_TIMEOUT)
        .connect();
  }

  /** Returns the {@code client.json}, for an application that creates its own client. */
  public Path configFile() {
    return directory.resolve("machine/client.json");
  }

  /** Returns the address of the Redis gateway, which needs no password. */
  public URI redisUri() {
    return URI.create("redis://127.0.0.1:" + (ports.base() + GATEWAY_PORT_OFFSET));
  }

  /** Returns the server's log, which exists until {@link #close}. */
  public Path logFile() {
    return directory.resolve("server.log");
  }

  /** Stops the server and deletes its files. A second call does nothing. */
  @Override
  public void close() {
    release();
    try {
      Runtime.getRuntime().removeShutdownHook(shutdownHook);
    } catch (IllegalStateException _) {
      // The JVM is exiting already.
    }
  }

  private synchronized void release() {
    process.ifPresent(server -> server.destroyForcibly().onExit().join());
    try (ports) {
      FileTree.remove(directory);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + directory, e);
    }
  }
}
