package network.wcn.gateway.copy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocketFactory;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandShell;
import network.wcn.gateway.resp.Reply;

/**
 * A Redis server that a copy reads or writes. Managed services close idle connections, and drop all
 * of them for maintenance. So every exchange is retried on a new connection, and must be
 * idempotent. Not thread-safe.
 */
public final class RedisServer implements AutoCloseable {
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final RedisAddress address;
  private final Options options;
  private final CopyReport report;
  private Optional<RedisConnection> connection = Optional.empty();
  private boolean hasConnected;

  /**
   * The {@code run_id} that identifies the server's process; empty if the server does not report
   * one.
   */
  private Optional<String> runId = Optional.empty();

  /**
   * How to reach any server.
   *
   * @param retryTime how long one exchange is retried
   */
  public record Options(Supplier<SSLSocketFactory> tls, Duration retryTime) {}

  /** Does not connect yet; the first exchange does. */
  public RedisServer(RedisAddress address, Options options, CopyReport report) {
    this.address = address;
    this.options = options;
    this.report = report;
  }

  RedisAddress address() {
    return address;
  }

  /** Returns another node of the same cluster. */
  RedisServer at(RedisAddress other) {
    return new RedisServer(other, options, report);
  }

  /**
   * Runs {@code requests} on one connection, retrying on a new one after a transient failure, and
   * returns the result.
   */
  <T> T exchange(Function<RedisConnection, T> requests) {
    try {
      return attempt(requests);
    } catch (ServerUnavailableException e) {
      // Do not retry a server that has never been reached: the address or protocol is probably
      // wrong.
      if (!hasConnected && e.getCause() != null) {
        throw new CommandException(e.getMessage() + adviceForFirstContact(e), e);
      }
      return retry(requests);
    }
  }

  private String adviceForFirstContact(ServerUnavailableException failure) {
    if (!String.valueOf(failure.getMessage()).startsWith("lost")) {
      return "";
    }
    return address.usesTls()
        ? "; if it needs a client certificate, give --cert and --key"
        : "; if it needs TLS, use rediss://";
  }

  /**
   * Retries until the retry time is over. The first retry is immediate, which is enough after an
   * idle connection was closed.
   */
  private <T> T retry(Function<RedisConnection, T> requests) {
    long startNanos = System.nanoTime();
    while (true) {
      try {
        return attempt(requests);
      } catch (ServerUnavailableException e) {
        if (System.nanoTime() - startNanos >= options.retryTime.toNanos()) {
          throw new CommandException(e.getMessage() + "; it is safe to repeat the command", e);
        }
        report.warn(e.getMessage() + "; retrying for " + options.retryTime.toSeconds() + " s");
        CommandShell.pause(RETRY_INTERVAL);
      }
    }
  }

  private <T> T attempt(Function<RedisConnection, T> requests) {
    try {
      return requests.apply(connection.orElseGet(this::connect));
    } catch (ServerUnavailableException e) {
      close();
      throw e;
    }
  }

  private RedisConnection connect() {
    RedisConnection opened = RedisConnection.open(address, options.tls);
    connection = Optional.of(opened);
    opened.logIn();
    ServerInfo info = ServerInfo.of(opened, "server");
    if (info.has("redis_mode", "sentinel") || info.has("server_mode", "sentinel")) {
      throw refusal("is a Sentinel; use the address of the primary that it monitors");
    }
    if (hasConnected && !info.text("run_id").equals(runId)) {
      throw new ServerChangedException(address + " has restarted or failed over");
    }
    if (hasConnected && runId.isEmpty()) {
      report.warn("reconnected to " + address + ", which does not tell whether it has restarted");
    }
    hasConnected = true;
    runId = info.text("run_id");
    return opened;
  }

  /** Runs an exchange in one database. */
  <T> T exchange(int database, Function<RedisConnection, T> requests) {
    return exchange(redis -> {
      Optional<String> error = redis.trySelect(database);
      if (error.isPresent()) {
        throw redis.rejection(error.get() + " (to SELECT " + database + ")");
      }
      return requests.apply(redis);
    });
  }

  /** Sends the requests of all {@code elements} at once, and returns their results in order. */
  <E, T> List<T> pipeline(
      int database,
      List<E> elements,
      BiConsumer<RedisConnection, E> send,
      BiFunction<RedisConnection, E, T> receive) {
    return elements.isEmpty()
        ? List.of()
        : exchange(
            database,
            redis -> {
              elements.forEach(element -> send.accept(redis, element));
              return elements.stream().map(element -> receive.apply(redis, element)).toList();
            });
  }

  /** Asks for one section of {@code INFO}, or for "default". */
  ServerInfo info(String section) {
    return exchange(redis -> ServerInfo.of(redis, section));
  }

  /**
   * Returns whether the server is a node of a cluster, even if the user may not run {@code INFO}.
   */
  boolean isInCluster() {
    ServerInfo info = info("default");
    return info.isEmpty()
        ? exchange(ServerInfo::ofHello).has("mode", "cluster")
        : info.has("cluster_enabled", "1");
  }

  /**
   * Returns whether the server has a command. Sent without arguments, a known command fails with a
   * different error.
   */
  boolean supportsCommand(String command) {
    return !(exchange(redis -> redis.call(command)) instanceof Reply.Failure(String text)
        && text.contains("unknown command"));
  }

  /** {@code problem} is a sentence without its subject, which is the server. */
  CommandException refusal(String problem) {
    return new CommandException(address + " " + problem);
  }

  @Override
  public void close() {
    connection.ifPresent(RedisConnection::close);
    connection = Optional.empty();
  }
}
