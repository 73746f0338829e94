package network.wcn.bench.crash;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import network.wcn.bench.load.Callers;
import network.wcn.bench.load.LoadSettings;
import network.wcn.bench.load.LoadStatistics;
import network.wcn.bench.load.ServerLinks;
import network.wcn.bench.storage.DatabaseServer;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.tck.process.TestTier;
import network.wcn.wire.identity.SecretKey;

/**
 * Kills and restarts a database while clients write, and checks that it holds everything it
 * acknowledged.
 */
final class CrashedDatabase implements AutoCloseable {
  private static final int CALLERS = Integer.getInteger("wcn.callers", 32);

  /** Small buffers, so that flushes and compactions are interrupted too. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "ROCKSDB_BLOCK_CACHE_SIZE", "16777216",
          "ROCKSDB_WRITE_BUFFER_SIZE", "524288",
          "STORAGE_FREE_RESERVE_BYTES", "0",
          "SHUTDOWN_GRACE_SECS", "5");

  private final String engine;
  private final Path directory;
  private final List<String> before;
  private final Callers callers;
  private Optional<DatabaseServer> server = Optional.empty();
  private Optional<ServerLinks> links = Optional.empty();

  /**
   * @param engine {@code rocksdb} or {@code lmdb}
   * @param directory of its records
   * @param before words that stand before the command that runs it
   * @param seed decides what is written
   */
  CrashedDatabase(String engine, Path directory, List<String> before, long seed) {
    this.engine = engine;
    this.directory = directory;
    this.before = before;
    callers =
        new Callers(
            CALLERS,
            new Namespace(OperatorId.ZERO, 0),
            new LoadSettings(24, 24, 100, 1_500, 0, 50, true, seed));
  }

  /** Returns the engines to test: both, unless {@code -Dwcn.engine} names one. */
  static List<String> engines() {
    return List.of(
        System.getProperty("wcn.engine", TestTier.isLong() ? "rocksdb,lmdb" : "rocksdb")
            .split(",", -1));
  }

  /** Starts its process, which opens the records only now. */
  DatabaseServer launch() throws IOException {
    Map<String, String> variables = new HashMap<>(SETTINGS);
    variables.put("STORAGE_BACKEND", engine);
    DatabaseServer started = new DatabaseServer(before, directory, variables);
    server = Optional.of(started);
    return started;
  }

  /**
   * Starts it and waits until it serves.
   *
   * @throws IOException if it ends instead; with everything that it said
   */
  void start() throws IOException, InterruptedException {
    DatabaseServer started = launch();
    started.awaitServing();
    links =
        Optional.of(new ServerLinks(SecretKey.random(), List.of(started.target("primary")), true));
  }

  private DatabaseServer server() {
    return server.orElseThrow();
  }

  /** Writes every record once, each of which has to be acknowledged. */
  void fill() throws InterruptedException {
    assertEquals(Map.of(), callers.fill(links.orElseThrow(), true, true).errors());
  }

  /** Lets all clients write while {@code goesOn}. */
  void write(LoadStatistics figures, BooleanSupplier goesOn) throws InterruptedException {
    callers.run(CALLERS, links.orElseThrow(), figures, Optional.empty(), goesOn);
  }

  /** Lets all clients write, and kills it in the midst of that after so many acknowledgements. */
  void killAfter(int writes) throws InterruptedException {
    LoadStatistics figures = new LoadStatistics();
    AtomicBoolean isKilled = new AtomicBoolean();
    write(
        figures,
        () -> {
          if (figures.servedCount() >= writes && isKilled.compareAndSet(false, true)) {
            server().process().handle().destroyForcibly();
            links.orElseThrow().close();
          }
          return !isKilled.get();
        });
    kill();
  }

  /** Kills it, as a crash would. */
  void kill() throws InterruptedException {
    links.ifPresent(ServerLinks::close);
    int _ = server().process().kill();
    server().close();
  }

  /** Ends it in order. */
  void terminate() throws InterruptedException {
    links.ifPresent(ServerLinks::close);
    assertEquals(0, server().process().terminate());
    server().close();
  }

  /** Reads everything, of which nothing may be wrong, and returns why which reads were refused. */
  Map<String, Long> verify() throws InterruptedException {
    LoadStatistics found = callers.verify(links.orElseThrow());
    assertEquals(List.of(), found.wrongAnswers());
    return found.errors();
  }

  /** Waits until the database says this of its readiness. */
  void awaitReadiness(int status, String part) {
    await()
        .until(
            () -> get("/health/ready"),
            reply -> reply.statusCode() == status && reply.body().contains(part));
  }

  HttpResponse<String> get(String path) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(server().http(path)).build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  @Override
  public void close() {
    links.ifPresent(ServerLinks::close);
    server.ifPresent(DatabaseServer::close);
  }
}
