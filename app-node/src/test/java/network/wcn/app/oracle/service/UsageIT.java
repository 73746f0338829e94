package network.wcn.app.oracle.service;

import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.MetricsMethod;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.incentive.Usage;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.harness.Extended;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.json.MetricsJson;
import network.wcn.wire.storage.StorageCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An oracle with nothing but a client's key asks real operators what they have served. */
@Timeout(120)
@Extended
class UsageIT {
  private static final Ticker TICKER = Ticker.system();
  private static final int WRITES = 40;

  @TempDir private Path directory;

  @Test
  void aDatabaseCountsItsWritesUntilItRestartsAndABorrowedNodeSaysNothing()
      throws IOException, InterruptedException {
    try (LocalNetwork network = new LocalNetwork(directory, 1, WallClock.system());
        RpcTransport transport = LocalNetwork.transport(LocalNetwork.CLIENT)) {
      NodeEndpoint lent = network.view().nodes(0).getFirst();
      network.list(3, network.view().nodes(0));
      ClusterView view = network.view();
      ListedNodes nodes = new ListedNodes(transport, Optional.empty(), TICKER);
      await()
          .until(() -> {
            nodes.settleDisputes(view);
            return nodes.of(view, TestNetwork.operator(0)).contains(lent);
          });

      for (int i = 0; i < WRITES; i++) {
        call(network.database(0), StorageMethod.SET, write());
      }
      Usage before = awaitUsage(nodes, view, usage -> usage.writes() >= WRITES);
      // The node keeps a few records of its own there.
      assertThat(before.writes()).isLessThan(2 * WRITES);
      assertThat(before.storedBytes()).isPositive();
      assertThat(nodes.askUsage(view, TestNetwork.operator(3))).isEmpty();

      network.stop("db0");
      network.startDatabase(0, network.directoryOf(0));
      assertThat(awaitUsage(nodes, view, usage -> usage.run() != before.run()).writes())
          .isLessThan(WRITES);

      try (RpcLink link = transport.dial(nodes.target(lent, Api.METRICS), LocalNetwork.PATIENT)) {
        assertThat(link.awaitOpen(TestNetwork.soon())).isTrue();
        assertThatThrownBy(() ->
                call(link, MetricsMethod.GET_METRICS, MetricsJson.REQUEST.encode(MetricsJson.NODE)))
            .as("a client reads no metrics")
            .isInstanceOf(LinkException.class);
        assertThatThrownBy(() -> call(link, MetricsMethod.GET_USAGE, Bytes.empty()))
            .as("a client learns no namespaces")
            .isInstanceOf(LinkException.class);
      }
    }
  }

  private static Usage awaitUsage(ListedNodes nodes, ClusterView view, Predicate<Usage> isWanted) {
    return await()
        .until(
            () -> nodes.askUsage(view, TestNetwork.operator(0)).filter(isWanted),
            Optional::isPresent)
        .orElseThrow();
  }

  private static void call(RpcLink link, RpcMethod method, Bytes request)
      throws InterruptedException {
    Bytes _ = link.callAndWait(method, request, TestNetwork.soon());
  }

  private static Bytes write() {
    WallClock clock = WallClock.system();
    return StorageCodec.encodeRequest(
        StorageRequest.ofClient(
            new Operation.Set(
                new Namespace(TestNetwork.operator(0), 0),
                Bytes.utf8("key"),
                Bytes.utf8("value"),
                new Expiration(clock.unixSeconds() + 600),
                new RecordVersion(clock.unixMicros()))));
  }
}
