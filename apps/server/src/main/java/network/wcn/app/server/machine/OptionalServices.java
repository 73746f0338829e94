package network.wcn.app.server.machine;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.app.backup.BackupSchedule;
import network.wcn.app.backup.NetworkBackup;
import network.wcn.app.backup.ScheduleSettings;
import network.wcn.app.base.health.HealthCheck;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.db.service.DatabaseServer;
import network.wcn.app.node.service.NodeAdapters;
import network.wcn.client.WcnClient;
import network.wcn.clientapp.NetworkAccess;
import network.wcn.gateway.GatewayServer;
import network.wcn.relay.RelayServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a machine's optional services: relay, gateway and scheduled network backups.
 *
 * <p>They start once the node is ready, and a failed start is retried. The machine's node and
 * database never depend on them.
 */
final class OptionalServices implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(OptionalServices.class);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(10);
  private static final Duration READY_POLL = Duration.ofMillis(20);

  private final Map<String, HostedServer.Starter> starters = new TreeMap<>();
  private final Map<String, HostedServer> parts = new ConcurrentHashMap<>();

  @GuardedBy("this")
  private boolean isClosed;

  OptionalServices(
      MachineSettings settings,
      NodeAdapters node,
      DatabaseServer database,
      Function<NetworkAccess, WcnClient> connector) {
    settings
        .relay()
        .ifPresent(relay ->
            starters.put(
                "relay",
                (lifecycle, readiness, ports) ->
                    RelayServer.start(relay, connector, lifecycle, readiness, ports)));
    settings
        .gateway()
        .ifPresent(gateway ->
            starters.put(
                "gateway",
                (lifecycle, readiness, ports) ->
                    GatewayServer.start(gateway, connector, lifecycle, readiness, ports)));
    settings
        .backup()
        .ifPresent(backup ->
            starters.put(
                "backup",
                (lifecycle, _, ports) ->
                    schedule(backup, settings, node, database).start(lifecycle, ports)));
    starters.keySet().forEach(name -> parts.put(name, new HostedServer(name)));
  }

  private static BackupSchedule schedule(
      ScheduleSettings settings,
      MachineSettings machine,
      NodeAdapters node,
      DatabaseServer database) {
    NetworkBackup backup =
        new NetworkBackup(
            node.transports().get(),
            new NodeAddresses(node.settings().addressCalledAtLoopback()),
            node.onChainData(),
            node.settings().chain().contract(),
            node.contracts().get()::view,
            machine.cipher());
    Instant adoptedAt =
        machine
            .databaseIdentity()
            .map(identity -> Instant.ofEpochSecond(identity.adoptedAtUnixSeconds()))
            .orElseGet(Instant::now);
    return new BackupSchedule(
        settings,
        backup.network(),
        () -> database.latestLoss().filter(adoptedAt::isBefore).orElse(adoptedAt),
        backup::writeTo,
        database::spareBytesAt,
        InstantSource.system());
  }

  /** Returns the services by the names used in metric labels and HTTP paths. */
  Map<String, HostedServer> parts() {
    return Map.copyOf(parts);
  }

  /**
   * Lets the node report what the checks need to know about these services, which no peer can ask.
   */
  void reportThrough(PrometheusMetrics node) {
    for (String name : starters.keySet()) {
      node.gauge(
          "wcn_service_ready",
          () -> Objects.requireNonNull(parts.get(name)).readiness.reasons().isEmpty() ? 1 : 0,
          "service",
          name);
    }
    node.setMachineLines(() ->
        parts.values().stream()
            .flatMap(part -> part.metrics().lines())
            .filter(HealthCheck::reads)
            .map(line -> line + "\n")
            .collect(Collectors.joining()));
  }

  /** Returns whether the machine's relay and gateway, if it has them, accept clients. */
  boolean areListening() {
    return Stream.of("relay", "gateway")
        .map(parts::get)
        .allMatch(part -> part == null || part.readiness.reasons().isEmpty());
  }

  /** Starts each service on its own thread, once {@code node} is ready. */
  void startAfter(HostedServer node) {
    starters.forEach((name, starter) ->
        Thread.ofPlatform()
            .name("start-" + name)
            .daemon()
            .start(() -> {
              Duration pause = Duration.ZERO;
              while (!node.lifecycle.awaitClosed(pause)) {
                boolean isReady = node.readiness.reasons().isEmpty();
                if (isReady && tryStart(name, starter)) {
                  return;
                }
                pause = isReady ? RETRY_PAUSE : READY_POLL;
              }
            }));
  }

  private boolean tryStart(String name, HostedServer.Starter starter) {
    HostedServer part = new HostedServer(name);
    synchronized (this) {
      if (isClosed) {
        return false;
      }
      parts.put(name, part);
    }
    try {
      part.start(starter);
      return true;
    } catch (RuntimeException e) {
      log.atError()
          .setCause(e)
          .log(
              "The {} failed to start and will be retried; the node and database keep running",
              name);
      part.lifecycle.shutDown();
      return false;
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    parts.values().forEach(part -> part.lifecycle.shutDown());
  }
}
