package network.wcn.devnet;

import jakarta.inject.Provider;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.app.base.lifecycle.ServerProcess;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.db.service.DatabaseServer;
import network.wcn.app.db.service.gc.EngineGcTime;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.app.node.server.NodeServer;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.app.node.service.NodeAdapters;
import network.wcn.app.node.settings.NodeSettings;
import network.wcn.app.node.wiring.NodeComponent;
import network.wcn.app.oracle.service.CheatingNode;
import network.wcn.app.oracle.service.RecordAttacks;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.port.backup.CopyableStore;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;

/** Runs a real node or database with one part replaced, so that it cheats. */
final class CheatingServer {
  private CheatingServer() {}

  /**
   * Takes {@code forget PERCENT} or {@code forget-verified PERCENT} for a database, and {@code
   * refuse-clients} or {@code attack PEER_ID PORT LOG_FILE} for a node.
   */
  public static void main(String[] arguments) {
    ServerProcess.run((lifecycle, readiness) -> {
      switch (arguments[0]) {
        case "forget" -> forgetfulDatabase(share(arguments[1])).start(lifecycle, readiness);
        case "forget-verified" ->
            forgetfulDatabase(share(arguments[1]).and(key -> key.namespace().isVerified()))
                .start(lifecycle, readiness);
        case "refuse-clients" -> node(CheatingServer::withoutClients).start(lifecycle, readiness);
        case "attack" ->
            attacker(
                    PeerId.parse(arguments[1]),
                    Integer.parseInt(arguments[2]),
                    Path.of(arguments[3]))
                .start(lifecycle, readiness);
        default -> throw new IllegalArgumentException("unknown cheat: " + arguments[0]);
      }
    });
  }

  /** It acknowledges every write, and finds nothing under the lost keys. */
  private static DatabaseServer forgetfulDatabase(Predicate<RecordKey> isLost) {
    DatabaseSettings settings = DatabaseSettings.from(System.getenv());
    WallClock clock = WallClock.system();
    PrometheusMetrics metrics = new PrometheusMetrics(Ticker.system());
    StoreEngine real = settings.storage().engine().engine(false, clock, metrics);
    StoreEngine engine =
        proxy(
            StoreEngine.class,
            (_, method, arguments) ->
                method.getName().equals("open")
                    ? forgetful(real.open((Path) arguments[0]), isLost)
                    : call(real, method, arguments));
    return new DatabaseServer(
        settings,
        engine,
        () -> QuicLibrary.chosen().open(QuicSettings.of(settings.common().secretKey())),
        metrics,
        clock,
        new EngineGcTime(clock),
        Ticker.system());
  }

  private static CopyableStore forgetful(CopyableStore real, Predicate<RecordKey> isLost) {
    return proxy(
        CopyableStore.class,
        (self, method, arguments) ->
            switch (method.getName()) {
              case "cached", "reading" -> InvocationHandler.invokeDefault(self, method, arguments);
              case "read", "readHeader" ->
                  isLost.test((RecordKey) arguments[0])
                      ? Optional.empty()
                      : call(real, method, arguments);
              default -> call(real, method, arguments);
            });
  }

  private static Predicate<RecordKey> share(String percent) {
    return key ->
        !key.namespace().equals(Namespace.OF_NODES)
            && ShardId.of(key.key()).index() % 100 < Integer.parseInt(percent);
  }

  /**
   * It attacks each verified record that it gets at a node of this machine, and then logs its key.
   */
  private static NodeServer attacker(PeerId victim, int port, Path log) {
    BlockingQueue<Operation.Set> seen = new LinkedBlockingQueue<>();
    var target =
        new LinkTarget(
            victim, new InetSocketAddress(InetAddress.getLoopbackAddress(), port), Api.REPLICA);
    return node(real -> {
      RpcLink link = real.dial(target, LocalNetwork.PATIENT);
      Thread.ofVirtual().start(() -> attack(link, seen, log));
      return CheatingNode.watchingWrites(seen::add).around(real);
    });
  }

  private static void attack(RpcLink victim, BlockingQueue<Operation.Set> seen, Path log) {
    var attacks = new RecordAttacks(victim);
    while (true) {
      try {
        Operation.Set write = seen.take();
        if (write.namespace().isVerified()) {
          attacks.attack(write);
          Files.writeString(log, write.key().toHex() + "\n", StandardOpenOption.APPEND);
        }
      } catch (LinkException | IOException e) {
        System.err.println("An attack is not logged: " + e);
      } catch (InterruptedException _) {
        return;
      }
    }
  }

  private static NodeServer node(UnaryOperator<RpcTransport> modification) {
    NodeAdapters real = NodeComponent.of(NodeSettings.from(System.getenv()));
    Provider<RpcTransport> transports = () -> modification.apply(real.transports().get());
    return new NodeServer(
        proxy(
            NodeAdapters.class,
            (_, method, arguments) ->
                method.getName().equals("transports")
                    ? transports
                    : call(real, method, arguments)));
  }

  /** It serves other nodes, and lets no client in. */
  private static RpcTransport withoutClients(RpcTransport real) {
    return proxy(
        RpcTransport.class,
        (_, method, arguments) ->
            method.getName().equals("serve")
                ? real.serve(
                    (ServerSettings) arguments[0],
                    ((List<?>) arguments[1])
                        .stream().map(service -> withoutClients((RpcService) service)).toList())
                : call(real, method, arguments));
  }

  private static RpcService withoutClients(RpcService real) {
    boolean isForClients = real.api() == Api.COORDINATOR || real.api() == Api.DIRECT;
    return proxy(
        RpcService.class,
        (_, method, arguments) ->
            isForClients && method.getName().equals("admit")
                ? Admission.UNAUTHORIZED
                : call(real, method, arguments));
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static Object call(Object real, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(real, arguments);
    } catch (InvocationTargetException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }
}
