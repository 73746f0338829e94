package network.wcn.tck.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import network.wcn.engine.KeyValueEngine;
import network.wcn.engine.KeyValueStore;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.backup.StoreEngineProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs all storage suites on the engine of a provider. The engine reads its settings from the
 * test's environment variables.
 *
 * <pre>{@code
 * class AcmeEngineTest extends EngineProviderSuite {
 *   AcmeEngineTest() {
 *     super(AcmeEngineProvider.class);
 *   }
 * }
 * }</pre>
 */
public abstract class EngineProviderSuite {
  private final Class<? extends StoreEngineProvider> type;
  private final ProvidedEngine provided;

  protected EngineProviderSuite(Class<? extends StoreEngineProvider> provider) {
    this.type = provider;
    this.provided = new ProvidedEngine(ProvidedEngine.instantiate(provider));
  }

  private StoreEngine newEngine() {
    return provided.engine(new SettableClock(StoreEngineSuite.NOW));
  }

  @Test
  void aServerFindsTheEngineByItsName() {
    assertTrue(
        ServiceLoader.load(StoreEngineProvider.class).stream()
            .anyMatch(found -> found.type().equals(type)),
        "Add the line %s to META-INF/services/%s"
            .formatted(type.getName(), StoreEngineProvider.class.getName()));
    assertEquals(
        provided.provider().name(),
        newEngine().name(),
        "The engine must have the name of its provider");
  }

  @TestFactory
  Stream<DynamicTest> theKeyValueStoreKeepsItsContract(@TempDir Path directory) {
    if (!(newEngine() instanceof KeyValueEngine engine)) {
      return Stream.empty();
    }
    return KeyValueChecks.all().entrySet().stream()
        .map(check ->
            DynamicTest.dynamicTest(
                check.getKey(),
                () -> {
                  Path place = Files.createTempDirectory(directory, "store");
                  try (KeyValueStore store = engine.opener().open(place, /* readOnly= */ false)) {
                    check.getValue().accept(new KeyValueChecks(store));
                  }
                }));
  }

  @Nested
  class Merges extends MergeSuite {
    Merges() {
      super(provided);
    }
  }

  @Nested
  class Maps extends MapSuite {
    Maps() {
      super(provided);
    }
  }

  @Nested
  class Exports extends ExportSuite {
    Exports() {
      super(provided);
    }
  }

  @Nested
  class Lifetime extends LifecycleSuite {
    Lifetime() {
      super(provided);
    }
  }

  @Nested
  class Model extends ModelSuite {
    Model() {
      super(provided);
    }
  }

  @Nested
  class Crashes extends CrashSuite {
    Crashes() {
      super(provided, type);
    }
  }

  @Nested
  class Directories extends StoreEngineSuite {
    Directories() {
      super(newEngine());
    }

    @Override
    Class<?> classForChild() {
      return type;
    }
  }
}
