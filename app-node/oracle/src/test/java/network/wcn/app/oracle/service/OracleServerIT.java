package network.wcn.app.oracle.service;

import static network.wcn.harness.Waiting.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import network.wcn.adapter.evm.EvmClusterContract;
import network.wcn.adapter.evm.EvmContractDeployment;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.app.base.http.HttpPage;
import network.wcn.app.base.http.Readiness;
import network.wcn.app.base.lifecycle.Lifecycle;
import network.wcn.app.oracle.settings.AuditSettings;
import network.wcn.app.oracle.settings.OracleSettings;
import network.wcn.app.oracle.settings.ProbeSettings;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.membership.AuthorizedClient;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.harness.Extended;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Ticker;
import network.wcn.tck.chain.DevelopmentChain;
import network.wcn.tck.process.TestPorts;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.OperatorDataCodec;
import network.wcn.wire.onchain.SettingsCodec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A running oracle follows a local chain. Its operators' nodes have no ports, so none is called.
 */
@Extended
class OracleServerIT {
  private static final ChainSigner OPERATOR = ChainSigner.of("02".repeat(32));
  private static final SecretKey ORACLE = SecretKey.random();

  @AutoClose private final DevelopmentChain process = ReporterIT.startChain();
  @AutoClose private final IncentiveContracts contracts = ReporterIT.deploy(process);
  private final EvmSettings chain =
      EvmSettings.of(List.of(process.httpUrl()), OptionalLong.empty(), Optional.empty());
  private final OperatorId cluster = deployCluster();
  private final int httpPort = TestPorts.reserve();

  @TempDir Path directory;

  @Test
  void anEntryThatAReorganisationReplacedIsNotKeptUnderItsVersion() {
    Readiness readiness = new Readiness();
    Lifecycle lifecycle = new Lifecycle(readiness, Ticker.system());
    try {
      oracle().start(lifecycle, readiness);
      String snapshot = DevelopmentChain.call(process.port(), "evm_snapshot", "");
      listClients(AuthorizedClient.of(ORACLE.peerId(), 0));
      await().until(this::isAuditing);

      String _ = DevelopmentChain.call(process.port(), "evm_revert", "\"" + snapshot + "\"");
      listClients();

      await().until(() -> !isAuditing());
    } finally {
      lifecycle.shutDown();
    }
  }

  private boolean isAuditing() throws IOException {
    return HttpPage.get(URI.create("http://127.0.0.1:" + httpPort + "/metrics"))
        .body()
        .toUtf8()
        .contains("\nwcn_oracle_auditing 1");
  }

  private void listClients(AuthorizedClient... clients) {
    OperatorEntry entry = entry(OPERATOR.account(), clients);
    try (var contract =
        new EvmClusterContract(chain, cluster, Optional.of(OPERATOR), Metrics.none())) {
      CallReceipt _ =
          contract.submit(new ContractCall.UpdateNodeOperatorData(entry.id(), entry.data()));
    }
  }

  private OperatorId deployCluster() {
    DevelopmentChain.fund(process.port(), List.of(OPERATOR.account()));
    List<OperatorEntry> operators =
        Stream.concat(
                Stream.of(OPERATOR.account()), Stream.of(1, 2, 3, 4).map(TestCluster::operator))
            .map(OracleServerIT::entry)
            .toList();
    return EvmContractDeployment.deploy(
        chain,
        OPERATOR,
        new Genesis(OPERATOR.account(), SettingsCodec.encode(NetworkSettings.DEFAULTS), operators));
  }

  private static OperatorEntry entry(OperatorId id, AuthorizedClient... clients) {
    var operator = new NodeOperator(id, "operator", List.of(node(), node()), List.of(clients));
    return new OperatorEntry(id, new OperatorDataCodec(TestCluster.KEY).encode(operator));
  }

  private static NodeEndpoint node() {
    return new NodeEndpoint(
        SecretKey.random().peerId(), Ipv4Address.parse("127.0.0.1"), Optional.empty(), 0, 0);
  }

  private OracleServer oracle() {
    return new OracleServer(
        new OracleSettings(
            List.of(process.httpUrl()),
            OptionalLong.empty(),
            Optional.empty(),
            Objects.requireNonNull(contracts.addresses().get(IncentiveContract.REWARDS)),
            Optional.empty(),
            Optional.empty(),
            directory,
            List.of(),
            List.of(),
            Duration.ofHours(1),
            ReporterIT.ANY_SHARE),
        new ProbeSettings(
            ORACLE,
            cluster,
            TestCluster.KEY,
            Optional.empty(),
            Duration.ofSeconds(1),
            httpPort,
            /* followsChainClock= */ true,
            new AuditSettings(1, Duration.ofMinutes(1))));
  }
}
