package network.wcn.app.oracle.service;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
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
  /**
   * Each epoch costs one contract call per operator, so older epochs are left to the CLI command.
   */
  private static final int MAX_AGE_EPOCHS = 8;

  private static final Logger log = LoggerFactory.getLogger(Suspender.class);

  private final IncentiveContracts contracts;
  private final PerformanceReader chain;
  private List<Epoch> checked = List.of();

  Suspender(IncentiveContracts contracts) {
    this.contracts = contracts;
    this.chain = contracts.performance().orElseThrow();
  }

  /**
   * Suspends the operators with enough final epochs whose rewards were withheld. Checks every
   * recent epoch, not only the newest, because several reports may arrive at once and a voided one
   * can be replaced at any time.
   */
  void suspendDue() {
    long next = chain.nextEpoch().number();
    List<Epoch> finals =
        LongStream.range(Math.max(chain.firstEpoch().number(), next - MAX_AGE_EPOCHS), next)
            .mapToObj(Epoch::new)
            .filter(epoch -> checked.contains(epoch) || isFinal(epoch))
            .toList();
    if (!checked.containsAll(finals)) {
      finals.forEach(this::suspendAfter);
      checked = finals;
    }
  }

  private void suspendAfter(Epoch last) {
    PenaltyReader penalties = chain.penalties();
    PenaltyRules rules = penalties.rules(last);
    if (rules.suspendAfter() == 0) {
      return;
    }
    for (RegisteredOperator operator : chain.registry().active()) {
      long id = operator.id();
      Predicate<Epoch> isWithheldForGood =
          epoch -> penalties.penalty(epoch, id).isWithheld() && isFinal(epoch);
      if (isWithheldForGood.test(last)
          && penalties.suspension(id).refusal(last, rules, isWithheldForGood).isEmpty()) {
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
