package network.wcn.app.oracle.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.oracle.settings.AuditSettings;
import network.wcn.app.oracle.settings.ProbeSettings;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.harness.Extended;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An oracle that is a client and a node audits operators that take no direct calls. */
@Timeout(180)
@Extended
class ListedAsNodeIT {
  private static final int GRANTER = 0;
  private static final int OUT = 3;

  @AutoClose private final RpcTransport transport = LocalNetwork.transport(LocalNetwork.CLIENT);

  @Test
  void aDeadDatabaseIsDownWithoutAnyForwarder(@TempDir Path directory)
      throws IOException, InterruptedException {
    try (LocalNetwork network = new LocalNetwork(directory, 5, WallClock.system());
        Auditor auditor = newAuditor()) {
      List<NodeEndpoint> nodes = new ArrayList<>(network.view().nodes(GRANTER));
      nodes.add(
          new NodeEndpoint(
              LocalNetwork.CLIENT.peerId(),
              Ipv4Address.parse("127.0.0.1"),
              Optional.empty(),
              0,
              0));
      network.list(GRANTER, nodes);
      ClusterView view = network.view();
      Set<OperatorId> up;
      do {
        up = upInRound(auditor, view);
      } while (up.size() < 5);

      network.stop("db" + OUT);

      do {
        up = upInRound(auditor, view);
        assertThat(up).doesNotContain(TestNetwork.operator(OUT));
      } while (up.size() < 4);
    }
  }

  private static Set<OperatorId> upInRound(Auditor auditor, ClusterView view)
      throws InterruptedException {
    Namespace granted = new Namespace(TestNetwork.operator(GRANTER), 0);
    return auditor.round(view, granted, 0).latencyMicros().keySet();
  }

  private Auditor newAuditor() {
    return new Auditor(
        withoutDirectCalls(),
        new ListedNodes(transport, Optional.empty(), Ticker.system()),
        new ProbeSettings(
            LocalNetwork.CLIENT,
            TestNetwork.OWNER,
            LocalNetwork.CLUSTER_KEY,
            Optional.empty(),
            Duration.ofSeconds(8),
            0,
            false,
            new AuditSettings(1, Duration.ofSeconds(1))),
        WallClock.system(),
        Ticker.system(),
        () -> false,
        Metrics.none());
  }

  /** As with nodes of the reference, direct links never open. */
  private RpcTransport withoutDirectCalls() {
    return ForwardedAudits.proxy(
        RpcTransport.class,
        (_, method, arguments) -> {
          Object result = ForwardedAudits.call(transport, method, arguments);
          return arguments[0] instanceof LinkTarget target && target.api() == Api.DIRECT
              ? neverOpen((RpcLink) result)
              : result;
        });
  }

  private static RpcLink neverOpen(RpcLink real) {
    return ForwardedAudits.proxy(
        RpcLink.class,
        (_, method, arguments) ->
            Set.of("isOpen", "awaitOpen").contains(method.getName())
                ? false
                : ForwardedAudits.call(real, method, arguments));
  }
}
