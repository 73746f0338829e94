package network.wcn.cli.transport;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.client.wiring.QuicTransports;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.StorageCodec;

/**
 * Generates the load of {@code wcn operator test-client}, and counts the results. Each connection
 * repeatedly deletes a key that does not exist.
 *
 * <p>It implements {@link Metrics} because the transport reports lost connections only through
 * metrics.
 */
final class DeletionLoad implements Metrics {
  /**
   * The average number of consecutive failures per connection after which the server counts as
   * unreachable.
   */
  private static final int ATTEMPTS = 10;

  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);
  private static final Bytes REQUEST =
      StorageCodec.encodeRequest(
          StorageRequest.ofClient(
              new Operation.Del(
                  new RecordKey.Single(
                      Namespace.parse("6b6977696b6977696b6977696b6977696b697769/0"),
                      Bytes.fromHex("01".repeat(8))),
                  RecordVersion.NONE)));

  private final Ticker ticker = Ticker.system();
  private final int connections;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final LongAdder connectionsOpened = new LongAdder();
  private final LongAdder successfulCalls = new LongAdder();
  private final Map<String, Long> failedCalls = new ConcurrentSkipListMap<>();
  private final Map<String, Long> connectionErrors = new ConcurrentSkipListMap<>();
  private final AtomicLong consecutiveConnectionErrors = new AtomicLong();

  DeletionLoad(int connections) {
    this.connections = connections;
  }

  /**
   * Sends {@code calls} requests on each connection, for at most {@code duration}, and returns why
   * the run ended.
   */
  String run(LinkTarget target, LinkSettings settings, long calls, Duration duration) {
    try (RpcTransport transport = QuicTransports.open(SecretKey.random(), this);
        threads) {
      Deadline deadline = Deadline.after(ticker, duration);
      Callable<Boolean> connection =
          () -> sendCalls(transport.dial(target, settings), calls, deadline);
      List<Future<Boolean>> results =
          threads.invokeAll(
              Collections.nCopies(connections, connection), duration.toSeconds(), TimeUnit.SECONDS);
      if (isUnreachable()) {
        throw new CommandException(
            "no connection to %s of %s; failed attempts: %s"
                .formatted(target.address(), target.peer(), summary(connectionErrors)));
      }
      boolean allSent = results.stream().allMatch(task -> !task.isCancelled() && task.resultNow());
      return allSent ? "all_sent" : "time_over";
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "interrupted";
    }
  }

  private boolean isUnreachable() {
    return consecutiveConnectionErrors.get() >= (long) ATTEMPTS * connections;
  }

  private boolean sendCalls(RpcLink link, long calls, Deadline deadline) {
    boolean isOpen = false;
    for (long sent = 0; sent < calls && !Thread.currentThread().isInterrupted(); sent++) {
      if (!isOpen) {
        if (!link.awaitOpen(deadline)) {
          return false;
        }
        connectionsOpened.increment();
      }
      call(link);
      isOpen = link.isOpen();
    }
    return true;
  }

  private void call(RpcLink link) {
    try {
      Bytes answer =
          link.callAndWait(StorageMethod.DEL, REQUEST, Deadline.after(ticker, CALL_TIMEOUT));
      switch (StorageCodec.decodeResponse(StorageMethod.DEL, answer)) {
        case StorageResponse.Succeeded _ -> {
          successfulCalls.increment();
          consecutiveConnectionErrors.set(0);
        }
        case StorageResponse.Refused refused -> countFailure(refused.refusal().code().toString());
      }
    } catch (MalformedMessageException _) {
      countFailure(LinkException.Kind.CODEC.metricName());
    } catch (LinkException fault) {
      countFailure(fault.kind().metricName());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void countFailure(String failure) {
    failedCalls.merge(failure, 1L, Long::sum);
  }

  String text() {
    return "%s calls succeeded, %s failed; %s connections opened, %s failed or lost"
        .formatted(
            successfulCalls, summary(failedCalls), connectionsOpened, summary(connectionErrors));
  }

  private static String summary(Map<String, Long> counts) {
    long sum = counts.values().stream().mapToLong(Long::longValue).sum();
    return sum == 0 ? "0" : sum + " " + counts.toString().replace('{', '(').replace('}', ')');
  }

  JsonObject json() {
    return new JsonObject()
        .put("succeeded", successfulCalls.sum())
        .put("failed", failedCalls)
        .put("connections_opened", connectionsOpened.sum())
        .put("connection_errors", connectionErrors);
  }

  @Override
  public Counter counter(String name, String... labels) {
    if (!name.equals("wcn_rpc_client_connection_errors")) {
      return _ -> {};
    }
    String kind = labels[labels.length - 1];
    return amount -> {
      if (isUnreachable()) {
        return; // The run has ended. Do not count a retry that a link makes before it is closed.
      }
      connectionErrors.merge(kind, amount, Long::sum);
      long _ = consecutiveConnectionErrors.addAndGet(amount);
      if (isUnreachable()) {
        threads.shutdownNow();
      }
    };
  }

  @Override
  public Summary summary(String name, String... labels) {
    return _ -> {};
  }

  @Override
  public void gauge(String name, DoubleSupplier value, String... labels) {}
}
