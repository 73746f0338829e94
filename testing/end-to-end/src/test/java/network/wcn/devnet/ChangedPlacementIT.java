package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that no client fails while a network goes from five uniform replicas to three placed ones,
 * loses a region, and goes back.
 *
 * <p>Takes some minutes on two cores, so it runs only with {@code -Dwcn.long=true}.
 */
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class ChangedPlacementIT {
  private static final int KEYS = 200;
  private static final List<String> REGIONS = List.of("eu", "us", "ap", "eu", "us");
  private static final List<Integer> EUROPE = List.of(1, 4);

  @TempDir private Path directory = Path.of("");

  @Test
  void strategyAndReplicasChangeWhileClientsWork() {
    try (TestDevnet network = new TestDevnet(directory, "--chain", "raft");
        WcnClient client = network.connect()) {
      network.shortenWaits();
      for (int number = 1; number <= REGIONS.size(); number++) {
        CommandRun _ =
            network.operator(
                number, "operator", "label", "--region", REGIONS.get(number - 1), "--yes");
      }
      Records records = network.records(client);
      // Europe misses these, so without Asia they are read from what the migration has left in
      // America.
      EUROPE.forEach(number -> network.devnet().kill(ServerName.database(number)));
      TestDevnet.write(records, KEYS);
      EUROPE.forEach(number -> network.devnet().start(ServerName.database(number)));

      try (ClientLoad load = new ClientLoad(records)) {
        migrate(network, "--replicas", "3", "--clients-upgraded");
        assertEquals(3, network.view().at("/placement/replicas").asInt());
        load.assertNoFailure();

        serversOf(3).forEach(network.devnet()::kill);
        assertAllAreRead(records);
        serversOf(3).forEach(network.devnet()::start);
        load.assertNoFailure();

        migrate(network, "--strategy", "uniform");
        assertFalse(network.view().has("placement"));
        load.assertNoFailure();
      }
      assertAllAreRead(records);
    }
  }

  private static Stream<ServerName> serversOf(int number) {
    return Stream.of(
        ServerName.database(number), ServerName.node(number, 1), ServerName.node(number, 2));
  }

  private static void migrate(TestDevnet network, String... options) {
    CommandRun _ =
        network.owner(
            Stream.concat(
                    Stream.of("admin", "migration", "start", "--yes", "--wait"), Stream.of(options))
                .toArray(String[]::new));
    network.awaitEveryNode();
  }

  private static void assertAllAreRead(Records records) {
    for (int i = 0; i < KEYS; i++) {
      assertEquals(
          Optional.of(Bytes.utf8("value-" + i)),
          records.get(Bytes.utf8("key-" + i)).map(record -> record.value()));
    }
  }
}
