package network.wcn.app.oracle.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import network.wcn.app.node.service.LocalNetwork;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.app.oracle.settings.AuditSettings;
import network.wcn.app.oracle.settings.ProbeSettings;
import network.wcn.client.ClientNode;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.client.WcnClientBuilder;
import network.wcn.domain.api.Api;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.audit.OracleAccess;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.AuthorizedClient;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.SlotMask;
import network.wcn.harness.Extended;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.tck.process.TestPorts;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.OperatorDataCodec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Four honest operators, a client and an oracle, against a member and a candidate that lie. */
@Timeout(180)
@Extended
class LiarsIT {
  private static final int HONEST = 4;
  private static final int MEMBER = 4;
  private static final int CANDIDATE = 5;

  private final int port = TestPorts.reserve(2);

  @AutoClose private LocalNetwork network;
  @AutoClose private ProtocolLiar member;
  @AutoClose private ProtocolLiar candidate;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    network =
        new LocalNetwork(
            directory,
            HONEST,
            WallClock.system(),
            NetworkSettings.DEFAULTS.withVerifiedNamespaces(true));
    network.list(MEMBER, nodes(MEMBER));
    network.call(
        TestNetwork.OWNER, new ContractCall.AddNodeOperator(entry(CANDIDATE, nodes(CANDIDATE), 0)));
    member = new ProtocolLiar(LocalNetwork.nodeKey(MEMBER), port, network.view().contract());
    candidate =
        new ProtocolLiar(LocalNetwork.nodeKey(CANDIDATE), port + 1, network.view().contract());
  }

  private List<NodeEndpoint> nodes(int liar) {
    int own = port + liar - MEMBER;
    return Collections.nCopies(
        2,
        new NodeEndpoint(
            LocalNetwork.nodeKey(liar).peerId(),
            Ipv4Address.parse("127.0.0.1"),
            Optional.empty(),
            own,
            own));
  }

  private static OperatorEntry entry(int slot, List<NodeEndpoint> nodes, int namespace) {
    var operator =
        new NodeOperator(
            TestNetwork.operator(slot),
            "liar",
            nodes,
            List.of(AuthorizedClient.of(LocalNetwork.CLIENT.peerId(), namespace)));
    return new OperatorEntry(
        operator.id(), new OperatorDataCodec(LocalNetwork.CLUSTER_KEY).encode(operator));
  }

  @Test
  void aClientConnectsPastATwoFacedNodeAndNoMessageTakesItsValue() throws InterruptedException {
    WcnClientBuilder builder =
        WcnClient.builder()
            .secretKey(LocalNetwork.CLIENT)
            .clusterKey(LocalNetwork.CLUSTER_KEY)
            .transport(hearingTheLiarFirst())
            .connectTimeout(Duration.ofSeconds(20))
            .operationTimeout(Duration.ofSeconds(20))
            .bootstrap(ClientNode.of(LocalNetwork.nodeKey(MEMBER).peerId(), "127.0.0.1", port));
    for (int slot = 0; slot < 2; slot++) {
      LinkTarget node = network.node(slot, Api.CLUSTER);
      builder.bootstrap(new ClientNode(Optional.empty(), node.peer(), node.address()));
    }
    try (WcnClient client = builder.connect()) {
      Records notes = client.verifiedNamespace(SecretKey.random());
      notes.set("greeting", "hello", Duration.ofHours(1));

      for (int slot = 0; slot < HONEST; slot++) {
        LinkTarget node = network.node(slot, Api.REPLICA);
        assertThat(member.slander(node, TestNetwork.operator(MEMBER), TestNetwork.operator(slot)))
            .isTrue();
        assertThat(
                candidate.slander(
                    node, TestNetwork.operator(CANDIDATE), TestNetwork.operator(slot)))
            .isTrue();
      }
      for (Api api : Api.values()) {
        member.callEveryMethod(network.node(0, api));
      }

      assertThat(notes.getString("greeting")).contains("hello");
    }
  }

  /**
   * No honest node can be followed before the client has polled, which it does in virtual threads.
   */
  private RpcTransport hearingTheLiarFirst() {
    RpcTransport real = LocalNetwork.transport(LocalNetwork.CLIENT);
    AtomicBoolean hasPolled = new AtomicBoolean();
    return (RpcTransport)
        Proxy.newProxyInstance(
            RpcTransport.class.getClassLoader(),
            new Class<?>[] {RpcTransport.class},
            (_, method, arguments) -> {
              if (arguments != null
                  && arguments[0] instanceof LinkTarget target
                  && target.api() == Api.CLUSTER) {
                boolean isLiar = target.address().getPort() == port;
                if (Thread.currentThread().isVirtual()) {
                  hasPolled.set(true);
                } else if (!isLiar && !hasPolled.get()) {
                  throw new LinkException(LinkException.Kind.TIMEOUT, "further away");
                }
              }
              return method.invoke(real, arguments);
            });
  }

  @Test
  void auditsGoOnThroughAnEndlessMigrationAndAListOfClientsThatKeepsChanging()
      throws InterruptedException {
    network.call(
        TestNetwork.OWNER,
        new ContractCall.StartMigration(
            new KeyspaceSpec(SlotMask.of(List.of(0, 1, 2, 3, CANDIDATE)), KeyspaceSpec.UNIFORM)));
    var settings =
        new ProbeSettings(
            LocalNetwork.CLIENT,
            TestNetwork.OWNER,
            LocalNetwork.CLUSTER_KEY,
            Optional.empty(),
            Duration.ofSeconds(4),
            0,
            false,
            new AuditSettings(3, Duration.ofSeconds(1)));
    List<OperatorId> honest = IntStream.range(0, HONEST).mapToObj(TestNetwork::operator).toList();
    Map<OperatorId, AuditTally> audits = new HashMap<>();

    try (RpcTransport transport = LocalNetwork.transport(LocalNetwork.CLIENT);
        Auditor auditor =
            new Auditor(
                transport,
                new ListedNodes(transport, Optional.empty(), Ticker.system()),
                settings,
                WallClock.system(),
                Ticker.system(),
                () -> false,
                Metrics.none())) {
      OracleAccess access = OracleAccess.startingAt(LocalNetwork.CLIENT.peerId(), 0);
      for (int round = 0; !audits.keySet().containsAll(honest); round++) {
        OperatorEntry changed = entry(0, network.view().nodes(0), round % 2);
        network.call(
            changed.id(), new ContractCall.UpdateNodeOperatorData(changed.id(), changed.data()));
        access =
            access.after(
                new ContractEvent.NodeOperatorUpdated(0, changed, network.view().version()), round);
        auditor
            .round(network.view(), access.namespace(network.view()).orElseThrow(), 0)
            .audits()
            .forEach((operator, tally) -> audits.merge(operator, tally, AuditTally::plus));
      }
    }

    assertThat(honest)
        .allMatch(operator -> audits.getOrDefault(operator, AuditTally.NONE).counted() == 0);
    IntStream.range(0, HONEST).forEach(slot -> assertThat(network.reasons("db" + slot)).isEmpty());
  }
}
