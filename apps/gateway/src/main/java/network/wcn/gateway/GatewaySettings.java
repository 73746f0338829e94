package network.wcn.gateway;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.app.base.environment.ConfigurationException;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.base.input.InputException;
import network.wcn.app.base.memory.MemoryBudget;
import network.wcn.clientapp.ClientAppSettings;
import network.wcn.clientapp.ListenerSettings;
import network.wcn.domain.record.TimeToLive;
import network.wcn.gateway.command.Accounts;
import network.wcn.gateway.command.Scripts;
import network.wcn.gateway.connection.ConnectionLimits;
import network.wcn.gateway.store.Store;
import network.wcn.gateway.upgrade.RemovedSettings;

/**
 * The settings of a gateway.
 *
 * @param users if empty, every connection gets the namespace of {@code app} without authentication
 */
public record GatewaySettings(
    ClientAppSettings app,
    List<User> users,
    Store.Options store,
    ConnectionLimits limits,
    Scripts.Options scripts) {
  private static final ListenerSettings.Defaults PORT =
      new ListenerSettings.Defaults("GATEWAY", 6379, 10_000);
  private static final String PASSWORD = "GATEWAY_PASSWORD";
  private static final String USERS_FILE = "GATEWAY_USERS_FILE";

  /**
   * Returns the settings in {@code variables}.
   *
   * @throws ConfigurationException listing every invalid setting
   */
  static GatewaySettings from(Map<String, String> variables) {
    Environment in = new Environment(variables);
    return in.finishAndWarn(read(in));
  }

  /** Reads the settings, and records any problems in {@code in}. */
  public static GatewaySettings read(Environment in) {
    RemovedSettings.refuse(in);
    ClientAppSettings app = ClientAppSettings.read(in, PORT);
    List<User> users = users(in, app);
    Store.Options store =
        new Store.Options(
            in.optional(
                    "GATEWAY_DEFAULT_TTL_SECS",
                    SettingType.integer(1, Integer.MAX_VALUE),
                    "TTL for keys written without one, capped at the network's maximum TTL; if it is not set, such keys stay, or are refused if the network has a maximum")
                .map(Duration::ofSeconds)
                .orElse(TimeToLive.UNLIMITED),
            in.optional(
                "GATEWAY_SHORTEN_TTL",
                SettingType.FLAG,
                "false",
                "whether to cap a TTL at the network's maximum instead of rejecting it"),
            in.optional(
                "GATEWAY_ALLOW_NON_ATOMIC",
                SettingType.FLAG,
                "false",
                "whether to run `RENAME`, transactions on several keys, and whole reads of a large key that keeps changing, non-atomically"),
            /* separatesTypes= */ false,
            in.optional(
                "GATEWAY_NEAREST_READS",
                SettingType.FLAG,
                "false",
                "whether `READONLY` lets the nearest replica answer a connection's reads, which may then be stale"));
    int maxParallel =
        in.optional(
            "GATEWAY_MAX_PARALLEL_COMMANDS",
            SettingType.integer(1, 1024),
            "1",
            "how many commands of a connection may run at once; above 1, commands on different keys can take effect out of order");
    ConnectionLimits limits =
        in.optional(
                "GATEWAY_MAX_BUFFER_BYTES",
                SettingType.bytes(1 << 20),
                "memory for buffering all requests and replies; a single one may use a quarter of it; by default 128 MiB, or less if the heap is small")
            .map(bytes -> new ConnectionLimits(maxParallel, bytes))
            .orElseGet(() -> ConnectionLimits.within(MemoryBudget.ofProcess(), maxParallel));
    return new GatewaySettings(app, users, store, limits, scripts(in));
  }

  private static Scripts.Options scripts(Environment in) {
    Scripts.Options defaults = Scripts.Options.DEFAULT;
    boolean isEnabled =
        in.optional(
            "GATEWAY_SCRIPTS", SettingType.FLAG, "true", "whether clients may run Lua scripts");
    int timeoutMillis =
        in.optional(
            "GATEWAY_SCRIPT_TIMEOUT_MS",
            SettingType.integer(10, 600_000),
            String.valueOf(defaults.timeout().toMillis()),
            "time after which a running script is aborted");
    return new Scripts.Options(isEnabled, Duration.ofMillis(timeoutMillis), defaults.memoryBytes());
  }

  private static List<User> users(Environment in, ClientAppSettings app) {
    Optional<String> password =
        in.optional(PASSWORD, User.PASSWORD, "password of the user `default`");
    Optional<Path> file =
        in.optional(
            USERS_FILE,
            SettingType.PATH,
            "file that lists users with their passwords and namespaces");
    if (password.isEmpty() && file.isEmpty() && !app.listener().isLoopback()) {
      in.problem(
          "GATEWAY_BIND_ADDRESS",
          "lets other machines connect, and there is no password",
          "a loopback address, or %s or %s".formatted(PASSWORD, USERS_FILE));
    }
    List<User> users = new ArrayList<>();
    try {
      file.ifPresent(in::addSecretFile);
      file.map(User::readAll).ifPresent(users::addAll);
    } catch (InputException e) {
      in.problem(USERS_FILE, String.valueOf(e.getMessage()), "");
    }
    if (password.isPresent()) {
      if (users.stream().anyMatch(user -> user.name().equals(Accounts.DEFAULT_USER))) {
        in.problem(
            PASSWORD, "is set, but the users file also defines `default`", "only one of the two");
      }
      users.add(new User(Accounts.DEFAULT_USER, password.get(), app.network().namespace()));
    }
    return List.copyOf(users);
  }
}
