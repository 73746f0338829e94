package network.wcn.app.network;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.client.ClientConfig;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.client.WcnClientBuilder;
import network.wcn.harness.Extended;
import network.wcn.tck.process.TestPorts;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sets limits by the owner's commands on three real machines. */
@Extended
@Timeout(600)
class QuotaIT {
  private static final Duration TTL = Duration.ofHours(1);
  private static final String VALUE = "v".repeat(1000);

  @TempDir private Path directory;

  private WcnClientBuilder client(String name) {
    return WcnClient.builder()
        .config(ClientConfig.read(new NetworkDirectory(directory).clientFile(name)));
  }

  @Test
  void aClientIsShownAndLimitedAndOthersAreNot() throws Exception {
    try (LocalMachines machines =
        new LocalMachines(directory, TestPorts.reserve(TestPorts.MAX_COUNT))) {
      machines.start(1, 2, 3);
      String _ = machines.network("status --wait").done();
      String _ = machines.network("grant shop").done();
      assertThat(machines.network("quota shop").done())
          .contains("no storage quota and no rate limit");
      assertThat(machines.network("quota shoop --rate 5").err())
          .contains("there is no client shoop");
      assertThat(machines.network("quota shop --storage 0").err()).contains("such as 500MB");
      Path savedView = directory.resolve("owner", NetworkDirectory.VIEW);
      byte[] withoutQuota = Files.readAllBytes(savedView);
      String _ = machines.network("quota shop --storage 1GB").done();
      assertThat(Files.readAllBytes(savedView))
          .as("what a restore uses")
          .isNotEqualTo(withoutQuota);
      try (WcnClient shop =
              await()
                  .ignoreExceptions()
                  .until(client("shop").directCalls(true)::connect, _ -> true);
          WcnClient other = client("client").connect()) {
        IntStream.range(0, 20)
            .forEach(key -> awaitSuccess(() -> shop.records().set("k" + key, VALUE, TTL)));
        await()
            .until(() ->
                machines.network("usage --json").json().at("/namespaces/0/records").asInt() == 20);
        assertThat(machines.network("usage").done()).containsPattern("shop +20 +20.. kB +1.0 GB");
        assertThat(machines.server(2, "node usage").done()).contains("shop");

        checkStorageQuota(machines, shop, other.records());
        checkRateLimit(machines, other.records());
      }
    }
  }

  private static void checkStorageQuota(LocalMachines machines, WcnClient client, Records other) {
    Records shop = client.records();
    String _ = machines.network("quota shop --storage 15kB").done();
    awaitFailure(
        () -> shop.set("k0", VALUE, TTL),
        OperationException.Kind.INVALID,
        "storage quota exceeded: shop");
    Records elsewhere = client.privateNamespace(SecretKey.random());
    awaitFailure(
        () -> elsewhere.set("k0", VALUE, TTL),
        OperationException.Kind.INVALID,
        "shop has a storage quota");
    other.set("k0", VALUE, TTL);
    assertThat(shop.getString("k1")).contains(VALUE);

    IntStream.range(0, 10).forEach(key -> shop.del("k" + key));
    awaitSuccess(() -> shop.set("k0", VALUE, TTL));
  }

  private void checkRateLimit(LocalMachines machines, Records other) {
    assertThat(machines.network("quota shop --rate 1").done()).contains("15.0 kB and a limit of 1");
    try (WcnClient impatient = client("shop").maxRetries(0).connect()) {
      Runnable burst = () -> IntStream.range(0, 30).forEach(_ -> impatient.records().del("none"));
      awaitFailure(burst, OperationException.Kind.THROTTLED, "rate limit exceeded: shop");
      IntStream.range(0, 30).forEach(_ -> other.del("none"));

      String _ = machines.network("quota shop --rate none").done();
      awaitSuccess(burst);
    }
  }

  private static void awaitFailure(
      Runnable operation, OperationException.Kind kind, String message) {
    await()
        .untilAsserted(() -> {
          OperationException failure = assertThrows(OperationException.class, operation::run);
          assertThat(failure).hasMessageContaining(message);
          assertEquals(kind, failure.kind());
        });
  }

  private static void awaitSuccess(Runnable operation) {
    await().ignoreExceptionsInstanceOf(OperationException.class).untilAsserted(operation::run);
  }
}
