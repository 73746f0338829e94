package network.wcn.app.oracle.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.oracle.settings.AuditSettings;
import network.wcn.app.oracle.settings.ProbeSettings;
import network.wcn.domain.api.Api;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An oracle with nothing but a client's key audits five real operators. */
@Timeout(180)
class AuditorIT {
  private static final int OUT = 0;
  private static final int FORWARDED = 1;
  private static final Namespace NAMESPACE = new Namespace(TestNetwork.operator(0), 0);
  private static final ProbeSettings SETTINGS =
      new ProbeSettings(
          LocalNetwork.CLIENT,
          TestNetwork.OWNER,
          LocalNetwork.CLUSTER_KEY,
          Optional.empty(),
          Duration.ofSeconds(12),
          0,
          false,
          new AuditSettings(5, Duration.ofSeconds(1)));

  private final Map<OperatorId, AuditTally> audits = new HashMap<>();

  @TempDir private Path directory;

  @Test
  void anOutageAndTheWritesMissedInItCostUptimeAndNoAudit()
      throws IOException, InterruptedException {
    Ticker ticker = Ticker.system();
    try (LocalNetwork network = new LocalNetwork(directory, 5, WallClock.system());
        RpcTransport real = LocalNetwork.transport(LocalNetwork.CLIENT);
        Auditor auditor =
            new Auditor(
                withoutDirectCallsTo(FORWARDED, real),
                new ListedNodes(real, Optional.empty(), ticker),
                SETTINGS,
                WallClock.system(),
                ticker)) {
      ClusterView view = network.view();
      assertThat(Auditor.namespaceOf(LocalNetwork.CLIENT.peerId(), view)).contains(NAMESPACE);
      auditUntilAllHaveAnswered(auditor, view);

      network.stop("db" + OUT);
      Set<OperatorId> up;
      do {
        up = round(auditor, view).latencyMicros().keySet();
        assertThat(up).doesNotContain(TestNetwork.operator(OUT));
      } while (up.size() < 4);
      network.startDatabase(OUT, network.directoryOf(OUT));

      auditUntilAllHaveAnswered(auditor, view);
    }
  }

  private void auditUntilAllHaveAnswered(Auditor auditor, ClusterView view)
      throws InterruptedException {
    audits.clear();
    while (audits.values().stream().filter(tally -> tally.answered() >= 10).count() < 5) {
      Sampler.Round _ = round(auditor, view);
    }
  }

  private Sampler.Round round(Auditor auditor, ClusterView view) throws InterruptedException {
    Sampler.Round round = auditor.round(view, NAMESPACE, 0);
    assertThat(round.audits().values()).allMatch(tally -> tally.failed() == 0);
    round.audits().forEach((operator, tally) -> audits.merge(operator, tally, AuditTally::plus));
    return round;
  }

  /**
   * Like a node of the reference, that operator's cannot be called directly: its link goes to a
   * closed port.
   */
  private static RpcTransport withoutDirectCallsTo(int slot, RpcTransport real) {
    var closed =
        new LinkTarget(
            LocalNetwork.nodeKey(slot).peerId(),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.reserve()),
            Api.DIRECT);
    return (RpcTransport)
        Proxy.newProxyInstance(
            RpcTransport.class.getClassLoader(),
            new Class<?>[] {RpcTransport.class},
            (_, method, arguments) ->
                arguments[0] instanceof LinkTarget(var peer, _, var api)
                        && peer.equals(LocalNetwork.nodeKey(slot).peerId())
                        && api == Api.DIRECT
                    ? method.invoke(real, closed, arguments[1])
                    : method.invoke(real, arguments));
  }
}
