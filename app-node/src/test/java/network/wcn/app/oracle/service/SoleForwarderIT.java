package network.wcn.app.oracle.service;

import static network.wcn.app.oracle.service.ForwardedAudits.call;
import static network.wcn.app.oracle.service.ForwardedAudits.proxy;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.oracle.settings.AuditSettings;
import network.wcn.app.oracle.settings.ProbeSettings;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.harness.Extended;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.storage.DirectCodec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An oracle audits five operators, of which four take no direct calls, like the reference. */
@Timeout(180)
@Extended
class SoleForwarderIT {
  private static final int FORWARDER = 0;
  private static final OperatorId VICTIM = TestNetwork.operator(3);
  private static final Namespace GRANTED = new Namespace(TestNetwork.operator(1), 0);

  @AutoClose private final RpcTransport transport = LocalNetwork.transport(LocalNetwork.CLIENT);
  private volatile boolean ignoresCallsForVictim;

  @Test
  void aSilentForwarderCostsAnotherOperatorNoUptime(@TempDir Path directory)
      throws IOException, InterruptedException {
    try (LocalNetwork network = new LocalNetwork(directory, 5, WallClock.system());
        Auditor auditor = newAuditor()) {
      ClusterView view = network.view();
      await().until(() -> auditor.round(view, GRANTED, 0).audits().containsKey(VICTIM));
      assertThat(auditor.round(view, GRANTED, 0).latencyMicros()).containsKey(VICTIM);

      ignoresCallsForVictim = true;

      assertThat(auditor.round(view, GRANTED, 0).latencyMicros()).containsKey(VICTIM);
    }
  }

  private Auditor newAuditor() {
    return new Auditor(
        withOneForwarder(),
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

  private RpcTransport withOneForwarder() {
    return proxy(
        RpcTransport.class,
        (_, method, arguments) -> {
          Object result = call(transport, method, arguments);
          return result instanceof RpcLink link && link.target().api() == Api.DIRECT
              ? directLink(link)
              : result;
        });
  }

  private RpcLink directLink(RpcLink real) {
    boolean isForwarder = real.target().peer().equals(LocalNetwork.nodeKey(FORWARDER).peerId());
    return proxy(
        RpcLink.class,
        (_, method, arguments) -> {
          if (!isForwarder && Set.of("isOpen", "awaitOpen").contains(method.getName())) {
            return false;
          }
          if (method.getName().equals("callAndWait")
              && isIgnored((RpcMethod) arguments[0], (Bytes) arguments[1])) {
            await().until(() -> ((Deadline) arguments[2]).hasPassed(Ticker.system()));
            throw new LinkException(LinkException.Kind.TIMEOUT, "no answer");
          }
          return call(real, method, arguments);
        });
  }

  private boolean isIgnored(RpcMethod method, Bytes request) {
    return ignoresCallsForVictim
        && method.equals(StorageMethod.SET)
        && DirectCodec.decodeRequest(method, request).replica().equals(VICTIM);
  }
}
