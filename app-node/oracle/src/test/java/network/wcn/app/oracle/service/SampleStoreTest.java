package network.wcn.app.oracle.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import network.wcn.app.base.disk.DiskCalls;
import network.wcn.domain.Bytes;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.domain.incentive.OperatorUptime;
import network.wcn.domain.incentive.Usage;
import network.wcn.harness.Directories;
import network.wcn.port.storage.engine.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SampleStoreTest {
  private static final Epoch EPOCH = new Epoch(2870);
  private static final Map<Long, OptionalLong> DOWN = Map.of(1L, OptionalLong.empty());

  @TempDir Path directory;

  @Test
  void samplesOutliveTheOracleAndAUnitCountsOnce() {
    new SampleStore(directory).record(EPOCH.end() - 15, DOWN, Map.of());
    new SampleStore(directory).record(EPOCH.end() - 1, Map.of(1L, OptionalLong.of(500)), Map.of());
    new SampleStore(directory).record(EPOCH.end(), DOWN, Map.of());

    var uptime = new OperatorUptime(EPOCH, 1, List.of(new SampleStore(directory).samples(EPOCH)));

    assertThat(uptime.outages())
        .containsExactly(new OperatorUptime.Outage(EPOCH.end() - 15, EPOCH.end()));
  }

  @Test
  void usageAndVerdictsShareAnHourAndLoseNothingOfEachOther() {
    SampleStore store = new SampleStore(directory);
    store.recordUsage(EPOCH.start(), Map.of(1L, new Usage(9, 10, 0, 0)));
    store.record(EPOCH.start(), DOWN, Map.of());
    store.recordUsage(EPOCH.start() + 60, Map.of(1L, new Usage(9, 25, 0, 0)));

    EpochSamples samples = new SampleStore(directory).samples(EPOCH);

    assertThat(samples.hour(0, 1).verdicts()).startsWith("DN");
    assertThat(samples.usage(0, 1).readings())
        .map(reading -> reading.usage().reads())
        .containsExactly(10L, 25L);
  }

  /** The fixture was written by the oracle of 0.3.0. */
  @Test
  void aDirectoryFromBeforeAuditsOpensWholeAndTakesAudits() throws IOException {
    Epoch epoch = new Epoch(2870);
    Files.createDirectories(directory.resolve("samples/2870"));
    for (String file : List.of("samples/2870/0.txt", "samples/2870/1.txt")) {
      Files.copy(Path.of("src/test/resources/oracle-0.3.0", file), directory.resolve(file));
    }
    SampleStore store = new SampleStore(directory);

    store.record(
        epoch.startOfUnit(241), Map.of(2L, OptionalLong.of(1_200)), Map.of(2L, AuditTally.PASSED));

    EpochSamples samples = store.samples(epoch);
    var uptime = new OperatorUptime(epoch, 2, List.of(samples));
    assertThat(List.of(uptime.unitsObserved(), uptime.unitsDown())).containsExactly(5, 1);
    assertThat(samples.hour(0, 1).latencySumMicros()).isEqualTo(2_700);
    assertThat(samples.auditsOf(2)).isEqualTo(AuditTally.PASSED);
  }

  /** The fixture was written by the oracle of 0.4.0. */
  @Test
  void aDirectoryWithAuditsAndSignaturesOpensWhole() throws IOException {
    Directories.copy(Path.of("src/test/resources/oracle-0.4.0"), directory);
    SampleStore store = new SampleStore(directory);
    OperatorId rewards = OperatorId.parse("0x" + "ab".repeat(20));

    store.requireNetwork(10, rewards);
    EpochSamples samples = store.samples(EPOCH);

    assertThat(samples.hour(0, 2).verdicts()).startsWith("DUN");
    assertThat(samples.auditsOf(1)).isEqualTo(AuditTally.PASSED);
    assertThat(samples.usage(0, 1).readings()).hasSize(1);
    assertThat(store.evidence(Bytes.fromHex("11".repeat(32)))).isPresent();
    assertThat(store.signature(Bytes.fromHex("22".repeat(32)))).hasValue("33".repeat(65) + "\n");
    assertThatThrownBy(() -> store.requireNetwork(11, rewards)).hasMessageContaining("on chain 10");
    Files.delete(directory.resolve("samples/2870/0.txt"));
    assertThatThrownBy(() -> store.samples(EPOCH)).hasMessageContaining("0.txt");
  }

  @Test
  void aDirectoryBelongsToTheFirstNetworkThatUsesIt() {
    SampleStore store = new SampleStore(directory);
    store.record(EPOCH.start(), DOWN, Map.of());
    store.bind(10, TestCluster.OWNER);

    store.bind(10, TestCluster.OWNER);
    assertThatThrownBy(() -> store.bind(11, TestCluster.OWNER)).hasMessageContaining("on chain 10");
    assertThatThrownBy(() -> store.requireNetwork(10, TestCluster.operator(0)))
        .hasMessageContaining("Correct ORACLE_DIR");
  }

  @Test
  void aDamagedHourIsNamedAndNeverPassesForUptime() throws IOException {
    SampleStore store = new SampleStore(directory);
    store.record(EPOCH.start(), DOWN, Map.of());
    Path hour = Files.writeString(directory.resolve("samples/2870/0.txt"), "");

    assertThatThrownBy(() -> store.samples(EPOCH)).hasMessageContaining(hour + " is damaged");
  }

  @Test
  void aLostOrOlderHourIsNamedUntilItIsRestored() throws IOException {
    SampleStore store = new SampleStore(directory);
    Path hour = directory.resolve("samples/2870/0.txt");
    store.record(EPOCH.start(), DOWN, Map.of());
    String older = Files.readString(hour);
    store.record(EPOCH.start() + 15, DOWN, Map.of());
    String whole = Files.readString(hour);

    FileTree.remove(directory.resolve("samples"));
    assertThatThrownBy(() -> store.samples(EPOCH))
        .hasMessageContaining(hour + " is lost or an older copy: it has 0 of 2");

    Files.createDirectories(hour.resolveSibling(""));
    Files.writeString(hour, older);
    assertThatThrownBy(() -> store.samples(EPOCH)).hasMessageContaining("it has 1 of 2");

    Files.writeString(hour, whole);
    assertThat(store.samples(EPOCH).hour(0, 1).verdicts()).startsWith("DDN");
  }

  @Test
  void laterRoundsAreKeptAndHideNoLossUntilItIsAccepted() throws IOException {
    SampleStore store = new SampleStore(directory);
    store.record(EPOCH.start(), DOWN, Map.of());
    Files.delete(directory.resolve("samples/2870/0.txt"));
    store.record(EPOCH.start() + 15, DOWN, Map.of());
    store.record(EPOCH.start() + 30, DOWN, Map.of());
    Path count = directory.resolve("rounds/2870/0");

    assertThatThrownBy(() -> store.samples(EPOCH)).hasMessageContaining("delete " + count);

    Files.delete(count);
    assertThat(store.samples(EPOCH).hour(0, 1).verdicts()).startsWith("NDDN");
  }

  @Test
  void aCrashBetweenTheSamplesAndTheirCountIsNoLoss() throws IOException {
    SampleStore store = new SampleStore(directory);
    store.record(EPOCH.start(), DOWN, Map.of());
    store.record(EPOCH.start() + 15, DOWN, Map.of());
    Path count = Files.writeString(directory.resolve("rounds/2870/0"), "1\n");

    assertThat(store.samples(EPOCH).hour(0, 1).verdicts()).startsWith("DDN");
    store.record(EPOCH.start() + 30, DOWN, Map.of());
    assertThat(count).hasContent("3");
  }

  @Test
  void writesAndReadsAreTimedSoThatAStalledDiskIsNoticed() {
    Set<String> calls = new HashSet<>();
    SampleStore store =
        new SampleStore(
            directory,
            new DiskCalls() {
              @Override
              public <T> T timed(String what, Supplier<T> call) {
                calls.add(what);
                return call.get();
              }
            });

    store.record(EPOCH.start(), DOWN, Map.of());
    var _ = store.samples(EPOCH);

    assertThat(calls).containsExactlyInAnyOrder("a write", "a read");
  }

  @Test
  void samplesAreNotPublishedWhileTheDiskIsStalled() {
    SampleStore store = new SampleStore(directory);
    OraclePages pages = new OraclePages(store, store::samples, () -> true);

    assertThat(pages.route("/v2/samples/2870").orElseThrow().get().status()).isEqualTo(503);
  }
}
