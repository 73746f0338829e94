package network.wcn.gateway;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.base.lifecycle.ServedPorts;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.clientapp.ClientApp;
import network.wcn.clientapp.NetworkAccess;
import network.wcn.clientapp.TcpListener;
import network.wcn.domain.Bytes;
import network.wcn.gateway.command.Accounts;
import network.wcn.gateway.command.Scripts;
import network.wcn.gateway.connection.GatewayProtocol;
import network.wcn.gateway.store.Store;
import network.wcn.gateway.upgrade.ReservedKeyMigration;

/** Assembles a gateway. Each command that blocks gets a virtual thread. */
public final class GatewayServer {

  private final GatewaySettings settings;
  private final ClientApp app;
  private final InstantSource clock;

  /** {@code clock} is the one from which the client library counts TTLs. */
  GatewayServer(GatewaySettings settings, ClientApp app, InstantSource clock) {
    this.settings = settings;
    this.app = app;
    this.clock = clock;
  }

  /** Connects to the configured network and starts serving. */
  static TcpListener start(GatewaySettings settings, Lifecycle lifecycle, Readiness readiness) {
    return start(
        settings, NetworkAccess::connect, lifecycle, readiness, new ServedPorts(lifecycle));
  }

  /** Starts a gateway in a process that may also run other servers. */
  @CanIgnoreReturnValue
  public static TcpListener start(
      GatewaySettings settings,
      Function<NetworkAccess, WcnClient> connector,
      Lifecycle lifecycle,
      Readiness readiness,
      ServedPorts ports) {
    ClientApp app =
        new ClientApp(
            settings.app(),
            () -> connector.apply(settings.app().network()),
            lifecycle,
            readiness,
            ports);
    InstantSource clock = () -> Instant.now().plus(app.client().clockCorrection());
    return new GatewayServer(settings, app, clock).listen();
  }

  TcpListener listen() {
    ThreadFactory threads = Thread.ofVirtual().name("gateway-command").factory();
    return app.listen(
        "gateway",
        new GatewayProtocol(
            accounts(),
            new Scripts(settings.scripts(), Math.max(1, settings.users().size()), app.metrics()),
            settings.limits(),
            task -> threads.newThread(task).start(),
            app.metrics()));
  }

  private Accounts accounts() {
    if (settings.users().isEmpty()) {
      return new Accounts.Open(store(app.records()));
    }
    return new Accounts.Listed(
        settings.users().stream()
            .collect(Collectors.toMap(user -> Bytes.utf8(user.name()), this::account)));
  }

  private Accounts.Account account(User user) {
    return new Accounts.Account(
        Bytes.utf8(user.password()), store(user.namespace().open(app.client())));
  }

  private Store store(Records records) {
    return new Store(records, clock, settings.store(), new ReservedKeyMigration());
  }
}
