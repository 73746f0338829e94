package network.wcn.adapter.evm;

import java.net.URI;
import java.util.List;
import network.wcn.domain.identity.OperatorId;
import network.wcn.harness.Extended;
import network.wcn.tck.chain.DevelopmentChain;
import org.junit.jupiter.api.AutoClose;

/** Runs the suite on anvil. {@link GethPoolIT} runs it on geth. */
@Extended
class StuckTransactionsIT extends StuckTransactionSuite {
  @AutoClose private static final TestChain chain = TestChain.start();

  @Override
  URI fundAndStopMining(OperatorId account) {
    DevelopmentChain.fund(chain.process().port(), List.of(account));
    chain.rpc("evm_setAutomine", false);
    return chain.process().httpUrl();
  }

  @Override
  void resumeMining() {
    chain.rpc("evm_setAutomine", true);
    chain.rpc("evm_mine");
  }
}
