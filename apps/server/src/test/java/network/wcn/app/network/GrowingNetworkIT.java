package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.wcn.app.network.health.PageReader;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.harness.Extended;
import network.wcn.port.storage.engine.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Follows a network from one machine, through new addresses, to the loss of all its disks. */
@Timeout(600)
@Extended
class GrowingNetworkIT {
  private static final Duration DAY = Duration.ofDays(1);
  private static final List<String> NAMES = List.of("kv1.test", "kv2.test", "kv3.test");

  /** Above those of {@code TestPorts}, whose blocks are too small for six machines. */
  private static final int BASE_PORT = 28_700;

  @TempDir private Path root;
  private int written;

  @Test
  void oneMachineGrowsUnderLoadMovesAndComesBackFromOneFile() throws IOException {
    Path net = root.resolve("net");
    NAMES.forEach(name -> TestNames.point(name, "127.0.0." + (1 + NAMES.indexOf(name))));
    assertThat(wcn("network init --host kv1.test --out %s --base-port %d", net, BASE_PORT).done())
        .contains("has no redundancy", "addressed by host name");
    FencedLocks locks;
    try (LocalMachines machines = new LocalMachines(net)) {
      machines.startAt("kv1.test", 1);
      assertThat(machines.network("status --wait").done()).contains("1 replica");
      locks = new FencedLocks(net.resolve("client.json"));
      try (WcnClient client = WcnClient.connect(net.resolve("client.json"))) {
        write(client.records(), 100);
        assertThat(machines.network("add kv2.test").err()).contains("add two or more at once");
        String _ = machines.network("add kv2.test kv3.test --no-wait").done();
        machines.startAt("kv2.test", 2);
        machines.startAt("kv3.test", 3);
        assertThat(underLoad(client, machines, "add kv2.test kv3.test"))
            .contains("3 replicas and 3 voters");

        machines.stopAll();
        NAMES.forEach(name -> machines.startAt(name, 11 + NAMES.indexOf(name)));
        String _ = machines.network("status --wait").done();
        assertThat(wcn("server --dir %s doctor", net.resolve("kv1.test")).out())
            .containsPattern("[12] of 2 can be reached");
        machines.stop("kv1.test");
        locks.assertIntact(net.resolve("client.json"));
        assertRecords(client.records());
        write(client.records(), 10);
        client.records().del("key " + --written);
      }
      backUp(machines);
    }
    assertRestored(locks, "127.0.0.21", 21);
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void sixMachinesAreBackedUpWithTwoDownAndComeBackAsFour() throws IOException {
    Path net = root.resolve("net");
    String _ = wcn("network init --host 127.0.0.1 --out %s --base-port %d", net, BASE_PORT).done();
    FencedLocks locks;
    try (LocalMachines machines = new LocalMachines(net)) {
      machines.start(1);
      String _ = machines.network("status --wait").done();
      try (WcnClient client = WcnClient.connect(net.resolve("client.json"))) {
        write(client.records(), 500);
        String add = "add 127.0.0.2 127.0.0.3 127.0.0.4 127.0.0.5 127.0.0.6";
        String _ = machines.network(add + " --no-wait").done();
        machines.start(2, 3, 4, 5, 6);
        assertThat(underLoad(client, machines, add)).contains("5 replicas and 5 voters");
      }
      locks = new FencedLocks(net.resolve("client.json"));
      machines.stop(1);
      machines.stop(2);
      backUp(machines);
    }
    assertRestored(locks, "127.0.0.2,127.0.0.3,127.0.0.8,127.0.0.9", 2, 3, 8, 9);
  }

  private String underLoad(WcnClient client, LocalMachines machines, String command) {
    CompletableFuture<Commands.Result> change =
        CompletableFuture.supplyAsync(() -> machines.network(command), PageReader.THREADS);
    while (!change.isDone()) {
      write(client.records(), 1);
      assertEquals(
          Optional.of("value " + written / 2), client.records().getString("key " + written / 2));
    }
    return change.join().done();
  }

  private void write(Records records, int count) {
    for (int end = written + count; written < end; written++) {
      records.set("key " + written, "value " + written, DAY);
    }
  }

  private void assertRecords(Records records) {
    for (int i = 0; i < written; i++) {
      assertEquals(Optional.of("value " + i), records.getString("key " + i));
    }
    assertEquals(Optional.empty(), records.getString("key " + written));
  }

  private void backUp(LocalMachines machines) throws IOException {
    String _ = machines.network("backup " + root.resolve("all.wcn")).done();
    Files.copy(root.resolve("net/owner/owner.key"), root.resolve("owner.key"));
  }

  private void assertRestored(FencedLocks locks, String hosts, int... numbers) throws IOException {
    FileTree.remove(root.resolve("net"));
    String _ =
        wcn(
                "network restore %1$s/all.wcn --key-file %1$s/owner.key --key-space none --grant client --out %1$s/again --host %2$s --base-port %3$d",
                root, hosts, BASE_PORT)
            .done();
    try (LocalMachines machines = new LocalMachines(root.resolve("again"))) {
      machines.start(numbers);
      String _ = machines.network("status --wait").done();
      locks.assertIntact(root.resolve("again/client.json"));
      try (WcnClient client = WcnClient.connect(root.resolve("again/client.json"))) {
        assertRecords(client.records());
      }
    }
  }
}
