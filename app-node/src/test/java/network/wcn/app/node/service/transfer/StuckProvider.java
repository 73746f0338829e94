package network.wcn.app.node.service.transfer;

import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;

/**
 * A provider of operator 0 that always shows the same view.
 *
 * @param newestVersion its answer when a node checks whether that view is current
 */
record StuckProvider(ContractView view, Supplier<BigInteger> newestVersion)
    implements ClusterContract {
  @Override
  public BigInteger version() {
    return newestVersion.get();
  }

  @Override
  public boolean trustsOneProvider() {
    return true;
  }

  @Override
  public Subscription subscribe(EventListener listener) {
    return () -> {};
  }

  @Override
  public Optional<OperatorId> signer() {
    return Optional.of(TestNetwork.operator(0));
  }

  @Override
  public CallReceipt submit(ContractCall call) {
    throw new ChainException("the provider is syncing");
  }

  @Override
  public void close() {}
}
