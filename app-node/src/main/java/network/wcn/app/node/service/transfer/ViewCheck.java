package network.wcn.app.node.service.transfer;

import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.transfer.ViewEvidence;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the chain which view is current, and the other operators unless a quorum has answered. */
final class ViewCheck {
  private static final Logger log = LoggerFactory.getLogger(ViewCheck.class);

  private final ClusterContract contract;
  private final Supplier<Collection<ContractView>> otherOperators;

  ViewCheck(ClusterContract contract, Supplier<Collection<ContractView>> otherOperators) {
    this.contract = contract;
    this.otherOperators = otherOperators;
  }

  /** Blocks until the replies have arrived or timed out. */
  ViewEvidence gather() {
    try {
      // Unlike view(), version() fails if the provider has stopped following the chain.
      BigInteger version = contract.version();
      ContractView view = contract.view();
      if (view.version().compareTo(version) >= 0) {
        return contract.trustsOneProvider()
            ? new ViewEvidence.FromProvider(view, List.copyOf(otherOperators.get()), safeView())
            : new ViewEvidence.FromChain(view, safeView());
      }
    } catch (ChainException e) {
      log.atDebug()
          .setCause(e)
          .log("The chain cannot confirm the view; asking the other operators");
    }
    // A final block stays final, so an idle chain or a stalled provider can still show one.
    Optional<ContractView> safe = safeView();
    return new ViewEvidence.FromOperators(List.copyOf(otherOperators.get()), safe);
  }

  private Optional<ContractView> safeView() {
    try {
      return Optional.of(contract.safeView());
    } catch (ChainException e) {
      log.atInfo()
          .addKeyValue("reason", e.getMessage())
          .log("The view in a finalized block is not known yet");
      return Optional.empty();
    }
  }
}
