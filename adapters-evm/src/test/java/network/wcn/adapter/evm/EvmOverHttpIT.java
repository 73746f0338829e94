package network.wcn.adapter.evm;

import network.wcn.domain.membership.Genesis;
import network.wcn.harness.Extended;
import network.wcn.tck.chain.DevelopmentChain;
import network.wcn.tck.cluster.ClusterContractSuite;
import network.wcn.tck.cluster.Deployment;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Runs the tests of {@link ClusterContractSuite} on a local blockchain, reached over HTTP. */
@Tag("view-on-chain")
@Extended
class EvmOverHttpIT extends ClusterContractSuite {
  private static DevelopmentChain chain;

  @BeforeAll
  static void startChain() {
    chain = DevelopmentChain.start(TestChain.ROOT);
  }

  @AfterAll
  static void stopChain() {
    chain.close();
  }

  /** Returns how the chain is reached. */
  String scheme() {
    return "http";
  }

  @Override
  protected Deployment deploy(Genesis genesis) {
    return new EvmDeployment(chain, scheme(), genesis);
  }
}
