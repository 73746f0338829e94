package network.wcn.client.acceptance;

import java.time.Duration;
import java.time.Instant;
import network.wcn.client.RecordsSuite;
import network.wcn.client.WcnClient;
import network.wcn.domain.identity.Namespace;
import network.wcn.harness.Extended;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the suite of the in-memory network against real nodes and databases. */
@ExtendWith(SharedNetwork.Resolver.class)
@Extended
class RealNetworkIT extends RecordsSuite {
  private final SharedNetwork network;
  private final WcnClient client;

  RealNetworkIT(SharedNetwork network) {
    this.network = network;
    this.client =
        WcnClient.builder()
            .secretKey(network.clientKey())
            .bootstrap(network.node())
            .connectTimeout(Duration.ofSeconds(30))
            .operationTimeout(Duration.ofSeconds(30))
            .connect();
  }

  @AfterEach
  void closeClient() {
    client.close();
  }

  @Override
  protected WcnClient client() {
    return client;
  }

  @Override
  protected Namespace namespace() {
    return network.namespace();
  }

  @Override
  protected Instant now() {
    return Instant.now();
  }

  @Override
  protected void letTimePass() {
    // It passes by itself, while the test reads again.
  }
}
