package network.wcn.app.oracle.service;

import java.util.Optional;
import java.util.function.Predicate;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.PenaltyRules;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.incentive.PenaltyReader;
import network.wcn.port.incentive.PerformanceReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the suspensions that follow when an epoch becomes final. Not safe for use by several
 * threads.
 */
final class Suspender {
  private static final Logger log = LoggerFactory.getLogger(Suspender.class);

  private final IncentiveContracts contracts;
  private final PerformanceReader chain;
  private Optional<Epoch> checked = Optional.empty();

  Suspender(IncentiveContracts contracts) {
    this.contracts = contracts;
    this.chain = contracts.performance().orElseThrow();
  }

  /** Suspends those whose withheld epochs end with the newest report, once that is final. */
  void suspendDue() {
    Epoch newest = chain.nextEpoch().plus(-1);
    if (checked.equals(Optional.of(newest)) || !isFinal(newest)) {
      return;
    }
    chain.penalties().ifPresent(penalties -> suspendAfter(newest, penalties));
    checked = Optional.of(newest);
  }

  private void suspendAfter(Epoch last, PenaltyReader penalties) {
    PenaltyRules rules = penalties.rules(last);
    for (RegisteredOperator operator : chain.registry().active()) {
      long id = operator.id();
      Predicate<Epoch> isWithheldForGood =
          epoch -> penalties.penalty(epoch, id).isWithheld() && isFinal(epoch);
      if (penalties.suspension(id).refusal(last, rules, isWithheldForGood).isEmpty()) {
        CallReceipt receipt = contracts.submit(new IncentiveCall.Suspend(id, last));
        log.atWarn()
            .addKeyValue("operator", id)
            .addKeyValue("transaction", receipt.transaction())
            .log("An operator is suspended for failed audits");
      }
    }
  }

  private boolean isFinal(Epoch epoch) {
    long reviewEnd = chain.claimableAt(epoch);
    return reviewEnd != 0 && contracts.now() >= reviewEnd;
  }
}
