package network.wcn.app.db.wiring.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import network.wcn.adapter.lmdb.LmdbStoreEngine;
import network.wcn.adapter.rocksdb.RocksStoreEngine;
import network.wcn.app.base.environment.ConfigurationException;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.db.settings.StorageSettings;
import network.wcn.domain.InvariantException;
import network.wcn.port.backup.EngineSettings;
import network.wcn.port.backup.StoreEngine;
import network.wcn.port.backup.StoreEngineProvider;
import network.wcn.port.metrics.Metrics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EngineChoiceTest {
  private static final String PROVIDER = BorrowedEngineProvider.class.getName();

  private static Map<String, String> variables(String... pairs) {
    Map<String, String> variables = new HashMap<>(Map.of("ROCKSDB_DIR", "/var/lib/wcn"));
    for (int i = 0; i < pairs.length; i += 2) {
      variables.put(pairs[i], pairs[i + 1]);
    }
    return variables;
  }

  private static StoreEngine engine(boolean keepHistory, String... pairs) {
    Environment in = new Environment(variables(pairs));
    return in.finish(EngineChoice.from(in)).engine(keepHistory, () -> 0, Metrics.none());
  }

  private static List<String> problems(
      Iterable<StoreEngineProvider> found, Map<String, String> variables) {
    Environment in = new Environment(variables);
    EngineChoice chosen = EngineChoice.from(in, found);
    return assertThrows(ConfigurationException.class, () -> in.finish(chosen)).problems().stream()
        .map(Object::toString)
        .toList();
  }

  /** A provider whose engine has the settings and the name of the borrowed one. */
  private static final class Alias implements StoreEngineProvider {
    private final String name;

    Alias(String name) {
      this.name = name;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public Maker read(EngineSettings settings) {
      settings.required("alias_size", "bytes", 1, Integer::valueOf);
      settings.problem("alias_kind", "does not suit the size", "another");
      return new BorrowedEngineProvider().read(settings);
    }
  }

  @Tag("rocksdb")
  @Test
  void builtInEnginesAreChosenByName() {
    assertInstanceOf(RocksStoreEngine.class, engine(false));
    assertInstanceOf(RocksStoreEngine.class, engine(false, "STORAGE_BACKEND", "rocksdb"));
    assertInstanceOf(LmdbStoreEngine.class, engine(false, "STORAGE_BACKEND", "LMDB"));
  }

  @Test
  void anEngineOfTheClassPathIsChosenByNameAndReadsItsOwnSettings() {
    BorrowedEngineProvider.Borrowed usual =
        assertInstanceOf(
            BorrowedEngineProvider.Borrowed.class,
            engine(false, "STORAGE_BACKEND", "Borrowed", "borrowed_readers", "7"));
    assertEquals(7, usual.settings().readers());
    assertTrue(usual.settings().sweepRowsPerSecond() > 0);

    BorrowedEngineProvider.Borrowed keeping =
        assertInstanceOf(
            BorrowedEngineProvider.Borrowed.class, engine(true, "STORAGE_BACKEND", "borrowed"));
    assertEquals(64, keeping.settings().readers());
    assertEquals(0, keeping.settings().sweepRowsPerSecond());
  }

  @Test
  void wrongSettingsOfAnEngineAreReportedWithAllOthers() {
    Map<String, String> variables =
        variables("STORAGE_BACKEND", "borrowed", "BORROWED_READERS", "0");
    variables.remove("ROCKSDB_DIR");
    Environment in = new Environment(variables);
    StorageSettings storage = StorageSettings.from(in);

    ConfigurationException problems =
        assertThrows(ConfigurationException.class, () -> in.finish(storage));
    assertEquals(
        """
        the configuration is invalid:
          BORROWED_READERS: is "0"; expected an integer, at least 1
          ROCKSDB_DIR: is not set; expected a path\
        """,
        problems.getMessage());
  }

  @Test
  void settingsThatAreMissingOrDoNotFitAreReported() {
    assertEquals(
        List.of(
            "ALIAS_SIZE: is not set; expected bytes",
            "ALIAS_KIND: does not suit the size; expected another"),
        problems(List.of(new Alias("alias")), variables("STORAGE_BACKEND", "alias")));
  }

  @Test
  void settingsOfAnEngineThatIsNotChosenDoNotMatter() {
    assertInstanceOf(RocksStoreEngine.class, engine(false, "BORROWED_READERS", "0"));
  }

  @Test
  void anUnknownNameIsRefusedWithTheKnownOnes() {
    assertEquals(
        List.of("STORAGE_BACKEND: is \"leveldb\"; expected one of rocksdb, lmdb, borrowed"),
        problems(List.of(new BorrowedEngineProvider()), variables("STORAGE_BACKEND", "leveldb")));
    assertEquals(
        List.of("STORAGE_BACKEND: is \"borrowed\"; expected one of rocksdb, lmdb"),
        problems(List.of(), variables("STORAGE_BACKEND", "borrowed")));
  }

  @Test
  void everyEngineHasItsOwnName() {
    assertEquals(
        List.of(
            "STORAGE_BACKEND: two engines are named \"borrowed\", one of them by "
                + PROVIDER
                + "; expected a unique name for each engine"),
        problems(List.of(new BorrowedEngineProvider(), new BorrowedEngineProvider()), variables()));
    assertEquals(
        List.of(
            "STORAGE_BACKEND: two engines are named \"rocksdb\", one of them by "
                + Alias.class.getName()
                + "; expected a unique name for each engine"),
        problems(List.of(new Alias("RocksDB")), variables()));
  }

  @Test
  void aProviderThatCannotBeMadeIsReported() {
    Iterable<StoreEngineProvider> broken =
        () -> {
          throw new ServiceConfigurationError("Provider a.B not found");
        };

    assertEquals(
        List.of(
            "STORAGE_BACKEND: cannot load the storage engines:"
                + " java.util.ServiceConfigurationError: Provider a.B not found; expected"
                + " compatible jars on the class path"),
        problems(broken, variables()));
  }

  @Test
  void anEngineUnderAnotherNameThanItsProvidersIsABug() {
    EngineChoice alias =
        EngineChoice.from(
            new Environment(variables("STORAGE_BACKEND", "alias")), List.of(new Alias("alias")));

    assertThrows(InvariantException.class, () -> alias.engine(false, () -> 0, Metrics.none()));
  }
}
