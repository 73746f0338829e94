package network.wcn.app.db.wiring.engine;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Function;
import network.wcn.adapter.lmdb.LmdbSettings;
import network.wcn.adapter.lmdb.LmdbStoreEngine;
import network.wcn.adapter.rocksdb.RocksSettings;
import network.wcn.adapter.rocksdb.RocksStoreEngine;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.SettingType;
import network.wcn.domain.InvariantException;
import network.wcn.port.backup.EngineSettings;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.backup.StoreEngineProvider;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.WallClock;

/**
 * The storage engine that {@code STORAGE_BACKEND} names: a built-in one, or one that the class path
 * adds. A jar cannot replace an engine of the same name.
 */
public record EngineChoice(String name, StoreEngineProvider.Maker maker) {
  private static final String VARIABLE = "STORAGE_BACKEND";
  private static final String DEFAULT_ENGINE = "rocksdb";

  private static StoreEngineProvider.Maker rocksDb(Environment in) {
    RocksSettings settings = RocksVariables.read(in);
    return (keepHistory, clock, metrics) ->
        new RocksStoreEngine(settings.withKeepHistory(keepHistory), clock, metrics);
  }

  private static StoreEngine lmdb(boolean keepHistory, WallClock clock) {
    LmdbSettings defaults = LmdbSettings.DEFAULT;
    return new LmdbStoreEngine(
        keepHistory ? new LmdbSettings(defaults.readers(), 0) : defaults, clock);
  }

  /** Creates the engine. With {@code keepHistory}, it purges records only on request. */
  public StoreEngine engine(boolean keepHistory, WallClock clock, Metrics metrics) {
    StoreEngine engine = maker.make(keepHistory, clock, metrics);
    if (!engine.name().equals(name)) {
      // The names must match, because a backup records the engine's own name and would otherwise be
      // restored with the wrong engine.
      throw new InvariantException(
          "the provider of " + name + " made an engine named " + engine.name());
    }
    return engine;
  }

  public static EngineChoice from(Environment in) {
    return from(in, ServiceLoader.load(StoreEngineProvider.class));
  }

  /**
   * Chooses among the built-in engines and {@code providers}, which may load its providers lazily.
   */
  static EngineChoice from(Environment in, Iterable<StoreEngineProvider> providers) {
    Map<String, Function<Environment, StoreEngineProvider.Maker>> engines = new LinkedHashMap<>();
    engines.put(DEFAULT_ENGINE, EngineChoice::rocksDb);
    engines.put("lmdb", _ -> (keepHistory, clock, _) -> lmdb(keepHistory, clock));
    try {
      for (StoreEngineProvider provider : providers) {
        String name = provider.name().toLowerCase(Locale.ROOT);
        if (engines.putIfAbsent(
                name, environment -> provider.read(new EngineVariables(environment)))
            != null) {
          String given = "two engines are named \"" + name + "\", one of them by ";
          in.problem(
              VARIABLE, given + provider.getClass().getName(), "a unique name for each engine");
        }
      }
    } catch (ServiceConfigurationError | LinkageError e) {
      // Report this even if the chosen engine has loaded, because the class path is broken.
      String reason = e.getCause() == null ? e.toString() : e + ": " + e.getCause();
      in.problem(
          VARIABLE,
          "cannot load the storage engines: " + reason,
          "compatible jars on the class path");
    }
    SettingType<String> names = SettingType.oneOf(engines.keySet().toArray(String[]::new));
    String about = "storage engine";
    String chosen = in.optional(VARIABLE, names, DEFAULT_ENGINE, about);
    return new EngineChoice(chosen, Objects.requireNonNull(engines.get(chosen)).apply(in));
  }

  /** Gives a third-party engine access to the server's environment variables. */
  private record EngineVariables(Environment in) implements EngineSettings {
    @Override
    public <T> T optional(String name, String expected, T absent, Function<String, T> parser) {
      return in.optional(
              upper(name),
              SettingType.nonSecret(expected, absent, parser),
              "engine-specific setting")
          .orElse(absent);
    }

    @Override
    public <T> T required(String name, String expected, T placeholder, Function<String, T> parser) {
      return in.required(
          upper(name),
          SettingType.nonSecret(expected, placeholder, parser),
          "engine-specific setting");
    }

    @Override
    public void problem(String name, String given, String expected) {
      in.problem(upper(name), given, expected);
    }

    private static String upper(String name) {
      return name.toUpperCase(Locale.ROOT);
    }
  }
}
