package network.wcn.devnet;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.cli.Main;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.harness.Extended;
import network.wcn.tck.process.CommandRun;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that no client fails and no acknowledged value is lost while servers of a real network are
 * killed and changed. All tests share a network, which takes a while to start, and each leaves all
 * servers running.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Extended
class DevnetIT {
  private static final Duration TTL = Duration.ofHours(1);
  private static final Bytes MAP = Bytes.utf8("map");
  private static final int FIELDS = 120;

  @TempDir static Path directory; // set by JUnit

  private final Map<String, String> acknowledged = new TreeMap<>();
  private TestDevnet network;

  /** Holds the map and the acknowledged values, and nothing else. */
  private Namespace checkedNamespace;

  @BeforeAll
  void start() {
    System.setProperty(ServerCommand.EVENT_LOOPS_PROPERTY, "2"); // As on operators' machines.
    network = new TestDevnet(directory, "--compatible");
    checkedNamespace = network.file().clientNamespaces().get(1);
    try (WcnClient client = network.connect()) {
      Records records = client.namespace(checkedNamespace);
      for (int i = 0; i < FIELDS; i++) {
        records.hset(MAP, Bytes.utf8("field-" + i), Bytes.utf8("v" + i), TTL);
      }
      write(records, 60);
    }
  }

  @AfterAll
  void stop() {
    System.clearProperty(ServerCommand.EVENT_LOOPS_PROPERTY);
    network.close();
  }

  /** Starts servers at the same time, which the command does not. */
  private void start(String... servers) {
    network.devnet().start(Stream.of(servers).map(ServerName::parse).toList());
  }

  /** In compatible mode, a read with two replicas down needs the other three to be equal. */
  private void awaitCatchUp() {
    for (int number = 1; number <= network.file().operators().size(); number++) {
      CommandRun _ = network.operator(number, "status", "--wait");
    }
  }

  private void write(Records records, int count) {
    for (int i = 0; i < count; i++) {
      String key = "key-" + acknowledged.size();
      String value = "value-" + acknowledged.size();
      records.set(Bytes.utf8(key), Bytes.utf8(value), TTL);
      acknowledged.put(key, value);
    }
  }

  private void assertEverythingIsThere(Records records, String when) {
    acknowledged.forEach((key, value) ->
        assertEquals(
            Optional.of(value),
            records.get(Bytes.utf8(key)).map(LiveRecord::value).map(Bytes::toUtf8),
            key + " " + when));
    assertEquals(FIELDS, records.hcard(MAP), "fields " + when);
    Map<String, String> fields = new TreeMap<>();
    records
        .scan(MAP)
        .forEach(entry -> fields.put(entry.field().toUtf8(), entry.record().value().toUtf8()));
    assertEquals(FIELDS, fields.size(), "scanned fields " + when);
  }

  @Test
  void aDatabaseThatLostItsDataCopiesItFromTheOthers() throws Exception {
    try (WcnClient client = network.connect()) {
      Records records = client.namespace(checkedNamespace);
      network.devnet("kill", "3/db");
      DevnetFile.Server database = network.file().operators().get(2).database();
      Path data = Path.of(database.dir()).resolve("data");
      Files.move(data, data.resolveSibling("lost"));
      write(records, 20);
      network.devnet("start", "3/db");
      assertEverythingIsThere(records, "while a database is refilled");

      await("shards are still missing")
          .atMost(Duration.ofMinutes(10))
          .until(() -> !isMissingSomething(database));

      assertEquals(acknowledged.size() + FIELDS, liveRecords(data));
      network.devnet("refill", "--json", "3/db");
    }
  }

  private static boolean isMissingSomething(DevnetFile.Server database) {
    return Devnet.page(database.metricsPort(), "/metrics")
        .filter(page -> page.body().toUtf8().contains("wcn_db_missing_shards 0"))
        .isEmpty();
  }

  private int liveRecords(Path data) {
    CommandRun inspected =
        CommandRun.of(Main::commandLine, "", "db", "inspect", "--json", "--dir=" + data);
    return inspected.json().get("namespaces").get(checkedNamespace.toString()).get("live").asInt();
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void acknowledgedValuesSurviveKilledDatabasesAndNodes() {
    try (WcnClient client = network.connect()) {
      Records records = client.namespace(checkedNamespace);
      awaitCatchUp();
      try (ClientLoad load = new ClientLoad(network.records(client))) {
        network.devnet("kill", "1/db");
        network.devnet("kill", "2/db");
        assertEverythingIsThere(records, "while two databases are down");
        write(records, 20);
        start("1/db", "2/db");
        load.assertNoFailure();
      }

      assertEverythingIsThere(records, "after the databases came back");
      awaitCatchUp();
      network.devnet("kill", "3/db");
      network.devnet("kill", "4/db");
      assertEverythingIsThere(records, "while only one of three was up all the time");
      start("3/db", "4/db");
      awaitCatchUp();

      String[] nodes = {"4/node-1", "4/node-2", "5/node-1", "5/node-2"};
      try (ClientLoad load = new ClientLoad(network.records(client))) {
        for (String node : nodes) {
          network.devnet("kill", node);
        }
        assertEverythingIsThere(records, "while two operators have no node");
        CommandRun bench = network.tried("bench", "--callers", "1", "--duration", "1");
        assertEquals(ExitStatus.DONE, bench.status(), bench::told);
        write(records, 20);
        load.assertNoFailure();
      }
      start(nodes);
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void nothingThatOperatorsAndTheOwnerDoFailsAClient() {
    try (WcnClient client = network.connect();
        ClientLoad load = new ClientLoad(network.records(client))) {
      new ChainDay(network, network.records(client), load).run();
    }
  }

  @Tag("stateless-nodes")
  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void everythingIsThereAfterARestart() {
    JsonNode stopped = network.devnet("stop", "--json").json();
    assertEquals(0, stopped.get("forced").asInt(), "processes that had to be forced");
    assertEquals(List.of(), network.processes(), "processes that are left, anvil among them");

    network.devnet("--detach");
    try (WcnClient client = network.connect()) {
      assertEverythingIsThere(client.namespace(checkedNamespace), "after a restart of everything");
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void noSecretAndNoContentIsLogged() throws Exception {
    try (WcnClient client = network.connect()) {
      assertErrorsTellNoContent(client.namespace(checkedNamespace));
    }
    List<String> stored = new ArrayList<>(acknowledged.keySet());
    stored.addAll(acknowledged.values());
    LoggedSecrets.assertNone(network.file(), stored);
  }

  @Test
  void recordsOfTheShortestLifeAndOfTheLargestSizeBehave() {
    try (WcnClient client = network.connect()) {
      Records records = network.records(client);
      RecordLimits.assertExpiredRecordsDoNotComeBack(records);
      RecordLimits.assertAMailboxIsReadPastExpiredMessages(records, 200);
    }
    // With retries, each slow attempt would start another transfer on the same two cores.
    try (WcnClient client = network.clientBuilder().maxRetries(0).connect()) {
      RecordLimits.assertTheLargestRecordIsStored(network.records(client));
    }
  }

  private static void assertErrorsTellNoContent(Records records) {
    OperationException refusal =
        assertThrows(
            OperationException.class,
            () ->
                records.set(Bytes.utf8("some key"), Bytes.utf8("some value"), Duration.ofDays(40)));
    assertFalse(refusal.toString().contains("some "), refusal::toString);
  }

  @Test
  void theCommandLineEncryptsAPrivateNamespaceAndStillReadsPlainValues(@TempDir Path keys)
      throws Exception {
    SecretKey key = SecretKey.random();
    Path file = Files.writeString(keys.resolve("namespace"), key.secretText());
    String encrypted = "--private-namespace=" + file;
    String plain = "--namespace-key=" + key.secretText();

    network.owner("client", "set", "new", "for us only", "--ttl=1d", encrypted);
    network.owner("client", "set", "old", "for all", "--ttl=1d", plain);
    assertThat(network.tried("client", "set", "lasting", "value").err())
        .contains("at most 30 days; pass --ttl");

    assertEquals("for us only\n", network.owner("client", "get", "new", encrypted).out());
    assertEquals("for all\n", network.owner("client", "get", "old", plain).out());
    String stored = network.owner("client", "get", "new", plain).out();
    assertTrue(stored.startsWith("hex:") && !stored.contains(Bytes.utf8("for us").toHex()), stored);

    String next =
        "--secret-file=" + Files.writeString(keys.resolve("next"), SecretKey.random().secretText());
    network.owner(
        "client", "hset", "box", "a", "1", "--ttl=1d", encrypted, "--encryption-mode=reference");
    network.owner("client", "hset", "box", "b", "2", "--ttl=1d", encrypted, next);
    assertEquals(
        "a\t1\nb\t2\n",
        network
            .owner(
                "client",
                "hscan",
                "box",
                encrypted,
                next,
                "--secret-file=" + file,
                "--encryption-mode=standard")
            .out());
    assertEquals(
        "b\t2\n",
        network.owner("client", "hscan", "box", encrypted, next, "--skip-unreadable").out());
  }

  @Test
  void aLockIsTakenListedAndFreedFromAShell() {
    String version =
        network
            .owner("client", "set", "shell-lock", "mine", "--ttl=1d", "--if-absent")
            .out()
            .strip();

    assertEquals(
        ExitStatus.CONFLICT,
        network.tried("client", "set", "shell-lock", "yours", "--ttl=1d", "--if-absent").status());
    assertEquals("shell-lock\trecord\n", network.owner("client", "keys", "--prefix=shell-").out());
    assertEquals(
        "OK\n", network.owner("client", "del", "shell-lock", "--if-version=" + version).out());
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void serversAreSwitchedToTheProgramsOfTheReference(@TempDir Path programs) throws Exception {
    ReferenceStandIns.writeTo(programs);
    List<String> servers = List.of("4/node-2", "4/db");
    network.owner("client", "set", "before-switch", "kept", "--ttl=1d");

    for (String server : servers) {
      network.devnet("switch", server, "--to", "reference", "--reference", programs.toString());

      assertEquals(1, Files.readAllLines(directory.resolve(server).resolve("starts")).size());
    }
    assertEquals("kept\n", network.owner("client", "get", "before-switch").out());
    servers.forEach(server -> network.devnet("switch", server, "--to", "java"));
  }
}
