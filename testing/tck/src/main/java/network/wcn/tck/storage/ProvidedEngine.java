package network.wcn.tck.storage;

import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.port.backup.EngineSettings;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.backup.StoreEngineProvider;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.time.WallClock;

/**
 * Creates the engine of a provider as a server does, with settings from the environment and without
 * background GC.
 */
record ProvidedEngine(StoreEngineProvider provider) implements StoreFactory, EngineSettings {
  /** Calls the constructor without parameters, as a child process must. */
  static <T> T instantiate(Class<T> type) {
    try {
      Constructor<T> constructor = type.getDeclaredConstructor();
      constructor.setAccessible(true);
      return constructor.newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(
          type + " needs a working constructor without parameters", e);
    }
  }

  StoreEngine engine(WallClock clock) {
    return provider.read(this).make(/* keepHistory= */ true, clock, Metrics.none());
  }

  @Override
  public RecordStore open(Path directory, WallClock clock) {
    return engine(clock).open(directory);
  }

  @Override
  public <T> T optional(String name, String expected, T absent, Function<String, T> parser) {
    return variable(name).map(parser).orElse(absent);
  }

  @Override
  public <T> T required(String name, String expected, T placeholder, Function<String, T> parser) {
    return variable(name)
        .map(parser)
        .orElseThrow(() ->
            new IllegalStateException("set the environment variable " + name + " to " + expected));
  }

  @Override
  public void problem(String name, String given, String expected) {
    throw new IllegalStateException(name + ": " + given + "; expected " + expected);
  }

  private static Optional<String> variable(String name) {
    return Optional.ofNullable(System.getenv(name.toUpperCase(Locale.ROOT)));
  }
}
