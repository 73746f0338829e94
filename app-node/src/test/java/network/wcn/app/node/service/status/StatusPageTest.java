package network.wcn.app.node.service.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.node.service.release.ReleaseMonitor;
import network.wcn.app.node.service.transfer.MigrationProgress;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.SlotMask;
import network.wcn.domain.release.Release;
import network.wcn.domain.replica.ReplicaPhase;
import network.wcn.domain.transfer.MigrationStatus;
import network.wcn.domain.transfer.TransferSchedule;
import network.wcn.port.metrics.Metrics;
import org.junit.jupiter.api.Test;

class StatusPageTest {
  private static final int OWN = 2;

  private final TestNetwork network = new TestNetwork();
  private final AtomicLong nanos = new AtomicLong();
  private final MaintenanceReminder maintenance =
      new MaintenanceReminder(network::view, nanos::get, Metrics.none());

  private JsonNode page(MigrationProgress progress) throws IOException {
    StatusPage page =
        new StatusPage(
            TestNetwork.peer(OWN, 0),
            _ -> OptionalInt.of(OWN),
            network::view,
            () -> progress,
            () -> ReplicaPhase.COMPLETE,
            maintenance,
            new ReleaseMonitor(new Release(0, 7, 0), network::view));
    return new ObjectMapper().readTree(page.reply().body().toUtf8());
  }

  @Test
  void withoutAMigrationItTellsWhoTheNodeIsAndWhatItSees() throws IOException {
    JsonNode page = page(MigrationProgress.NONE);

    assertEquals("operator 2", page.get("operator").get("name").asText());
    assertEquals("0", page.get("keyspace_version").asText());
    assertTrue(page.get("migration").isNull());
  }

  @Test
  void aPermitThatWasNotGivenBackIsShownWithItsAge() throws IOException {
    assertTrue(page(MigrationProgress.NONE).get("maintenance").isNull());

    network.cluster().apply(TestNetwork.operator(3), new ContractCall.SetMaintenance(true));
    maintenance.check();
    nanos.addAndGet(Duration.ofHours(3).toNanos());

    JsonNode permit = page(MigrationProgress.NONE).get("maintenance");
    assertEquals(TestNetwork.operator(3).toString(), permit.get("id").asText());
    assertEquals(10_800, permit.get("seconds").asInt());
  }

  @Test
  void duringAMigrationItTellsHowFarItIsAndWhoIsWaitedFor() throws IOException {
    network
        .cluster()
        .apply(TestNetwork.OWNER, new ContractCall.AddNodeOperator(TestNetwork.entry(5, "sixth")));
    network
        .cluster()
        .apply(
            TestNetwork.OWNER,
            new ContractCall.StartMigration(
                new KeyspaceSpec(SlotMask.of(List.of(0, 1, 2, 3, 4, 5)), 0)));
    MigrationStatus status =
        new MigrationStatus(
            MigrationStatus.Phase.PULLING,
            0,
            100,
            50,
            25,
            new TreeMap<>(
                Map.of(
                    0,
                    new TransferSchedule.SourceProgress(50, Optional.empty()),
                    1,
                    new TransferSchedule.SourceProgress(0, Optional.of("it is away")))),
            new TreeSet<>(),
            new TreeSet<>(),
            Optional.empty(),
            Optional.empty());

    JsonNode migration =
        page(new MigrationProgress(status, 40, 5_000, Duration.ofSeconds(10), Optional.empty()))
            .get("migration");

    assertEquals(6, migration.get("pulling_operators").size());
    JsonNode own = migration.get("own");
    assertEquals("pulling", own.get("phase").asText());
    assertEquals(500, own.get("bytes_per_second").asInt());
    assertEquals(20, own.get("seconds_left").asInt());
    assertEquals(1, own.get("waiting_for").size());
    assertEquals("operator 1", own.get("waiting_for").get(0).get("name").asText());
    assertEquals("it is away", own.get("waiting_for").get(0).get("problem").asText());
  }
}
