package network.wcn.app.node.service;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.client.Change;
import network.wcn.client.ClientNode;
import network.wcn.client.NodeProbe;
import network.wcn.client.OperationException;
import network.wcn.client.RecordHandle;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.client.WcnClientBuilder;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.harness.Extended;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.time.WallClock;
import network.wcn.wire.onchain.ReleaseSettings;
import network.wcn.wire.onchain.SettingsCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Conditional writes, listing and long lifetimes, through the client, on real nodes and databases.
 */
@Extended
class CompareAndSetIT {
  private static final int STEPS = 60;

  private static WcnClient connect(LocalNetwork network, int slot) {
    return builderFor(network, slot).maxRetries(100).connect();
  }

  private static WcnClientBuilder builderFor(LocalNetwork network, int slot) {
    LinkTarget node = network.node(slot, Api.COORDINATOR);
    return WcnClient.builder()
        .secretKey(LocalNetwork.CLIENT)
        .bootstrap(new ClientNode(Optional.empty(), node.peer(), node.address()))
        .connectTimeout(Duration.ofMinutes(1))
        .operationTimeout(Duration.ofMinutes(1));
  }

  /** The counter is the length of the value. */
  private static int count(Records records) {
    return records
        .at("counter")
        .update(old ->
            new Change.Set(
                old.map(LiveRecord::value).orElse(Bytes.empty()).concat(Bytes.utf8("|")),
                Records.UNLIMITED))
        .after()
        .orElseThrow()
        .value()
        .size();
  }

  private static List<Integer> race(List<Records> rivals) {
    return IntStream.range(0, STEPS)
        .boxed()
        .gather(Gatherers.mapConcurrent(6, step -> count(rivals.get(step % 2))))
        .sorted()
        .toList();
  }

  @Test
  void aCounterAndAListingAreRightWhenOnlyOneOfTheQuorumHasSeenTheWrites(@TempDir Path directory)
      throws Exception {
    ContractSettings unlimitedAndNative =
        ReleaseSettings.appliedTo(
            SettingsCodec.encode(NetworkSettings.DEFAULTS.withMaxTtl(TimeToLive.UNLIMITED)),
            NetworkReleases.NONE.finalizing(ReleaseFence.OWN));
    try (LocalNetwork network =
            new LocalNetwork(directory, 5, WallClock.system(), unlimitedAndNative, "rocksdb");
        WcnClient one = connect(network, 2);
        WcnClient other = connect(network, 3);
        NodeProbe probe = NodeProbe.open()) {
      Records records = one.namespace(TestNetwork.NAMESPACE);
      List<Records> rivals = List.of(records, other.namespace(TestNetwork.NAMESPACE));
      rivals.forEach(rival -> await().until(() -> rival.maxTtl().equals(Records.UNLIMITED)));
      records.set("deleted", "v", Records.UNLIMITED);
      records.hmset(
          "map",
          IntStream.range(0, 70).boxed().collect(Collectors.toMap(i -> "f" + i, _ -> "v")),
          Records.UNLIMITED);
      network.stop("db0", "db1");
      records.del("deleted");
      records.set("missed", "v", Duration.ofDays(31));
      assertEquals(IntStream.rangeClosed(1, STEPS).boxed().toList(), race(rivals));

      IntStream.of(0, 1).forEach(slot -> network.startDatabase(slot, network.directoryOf(slot)));
      network.stop("db3", "db4");

      assertEquals(IntStream.rangeClosed(STEPS + 1, 2 * STEPS).boxed().toList(), race(rivals));
      assertEquals(
          List.of("counter", "map", "missed"),
          records.keys("").map(entry -> entry.key().toUtf8()).sorted().toList());
      assertEquals(Optional.of(Expiration.NEVER), records.getExp("counter"));
      for (int slot : List.of(2, 3)) {
        assertEquals(
            slot == 2,
            probe
                .features(network.view().nodes(slot).getFirst(), Duration.ofMinutes(1))
                .contains("release-" + BuildVersion.current().release()));
      }
    }
  }

  @Test
  void fullDisksRefuseOnlyTheConditionalWritesThatAddAValue(@TempDir Path directory)
      throws Exception {
    Bytes mine = Bytes.utf8("mine");
    Bytes theirs = Bytes.utf8("theirs");
    Duration hour = Duration.ofHours(1);
    try (LocalNetwork network = new LocalNetwork(directory, 3, WallClock.system());
        WcnClient patient = connect(network, 0);
        WcnClient hasty = builderFor(network, 0).maxRetries(0).connect()) {
      RecordHandle lock = patient.namespace(TestNetwork.NAMESPACE).at("lock");
      RecordVersion taken = lock.setIfAbsent(mine, hour).orElseThrow();
      for (int slot = 0; slot < 3; slot++) {
        network.fillDisk(slot);
      }

      assertEquals(Optional.empty(), lock.setIfAbsent(theirs, hour));
      RecordVersion renewed = lock.setIfVersion(taken, mine, hour.multipliedBy(2)).orElseThrow();
      OperationException refused =
          assertThrows(
              OperationException.class,
              () ->
                  hasty
                      .namespace(TestNetwork.NAMESPACE)
                      .at("lock")
                      .setIfVersion(renewed, theirs, hour));
      assertEquals(OperationException.Kind.INTERNAL, refused.kind());
      assertEquals(Optional.of(Refusal.diskFull()), refused.refusal());
      assertTrue(lock.delIfVersion(renewed));
      assertEquals(Optional.empty(), lock.get());
    }
  }
}
