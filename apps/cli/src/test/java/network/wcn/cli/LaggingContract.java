package network.wcn.cli;

import java.math.BigInteger;
import java.util.Optional;
import java.util.Queue;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ClusterContract;

/** Shows outdated views of a smart contract first, as a provider does that lags. */
record LaggingContract(ClusterContract chain, Queue<ContractView> outdated)
    implements ClusterContract {
  @Override
  public ContractView view() {
    ContractView old = outdated.poll();
    return old == null ? chain.view() : old;
  }

  @Override
  public BigInteger version() {
    return chain.version();
  }

  @Override
  public Subscription subscribe(EventListener listener) {
    return chain.subscribe(listener);
  }

  @Override
  public Optional<OperatorId> signer() {
    return chain.signer();
  }

  @Override
  public CallReceipt submit(ContractCall call) {
    return chain.submit(call);
  }

  @Override
  public void close() {
    chain.close();
  }
}
