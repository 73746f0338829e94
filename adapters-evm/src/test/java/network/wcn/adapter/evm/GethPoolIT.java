package network.wcn.adapter.evm;

import java.net.URI;
import network.wcn.domain.identity.OperatorId;
import network.wcn.harness.Extended;
import org.junit.jupiter.api.condition.EnabledIf;

/** Runs the suite on a geth whose blocks demand a higher tip than its pool. */
@Extended
@EnabledIf(
    value = "network.wcn.adapter.evm.Geth#isWanted",
    disabledReason = "needs --long and geth")
class GethPoolIT extends StuckTransactionSuite {
  // At the high tip, funding a new account costs more than geth's default fee cap.
  private final Geth geth =
      opened(new Geth("--dev.period=1", "--miner.gasprice=" + Geth.HIGH_TIP, "--rpc.txfeecap=0"));

  @Override
  URI fundAndStopMining(OperatorId account) {
    geth.fund(account);
    return geth.url();
  }

  @Override
  void resumeMining() {
    geth.mineAnyTip();
  }
}
