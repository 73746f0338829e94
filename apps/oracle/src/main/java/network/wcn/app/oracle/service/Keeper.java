package network.wcn.app.oracle.service;

import java.util.List;
import network.wcn.app.oracle.rewards.RosterText;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.open.Roster;
import network.wcn.domain.open.Standing;
import network.wcn.domain.open.Step;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.incentive.IncentiveRefusedException;
import network.wcn.port.incentive.OpenNetworkReader;
import network.wcn.port.metrics.Metrics;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the calls to an open network's admission contract that anybody may make, so that operators
 * come and go without anybody's attention.
 */
final class Keeper {
  private static final Logger log = LoggerFactory.getLogger(Keeper.class);

  private final IncentiveContracts contracts;
  private final Metrics metrics;

  Keeper(IncentiveContracts contracts, Metrics metrics) {
    this.contracts = contracts;
    this.metrics = metrics;
  }

  /** Reviews come first: a step may have to wait for them. */
  void keep(OpenNetworkReader network) {
    Roster roster = network.roster();
    List<Standing> reviews = roster.dueReviews();
    for (Standing operator : reviews) {
      send(new OpenCall.Review(operator.address()), "review", RosterText.review(roster, operator));
    }
    Step step = roster.nextStep(network.holders(roster));
    if (reviews.isEmpty() && !(step instanceof Step.Wait)) {
      send(new OpenCall.Advance(), "advance", RosterText.step(step));
    }
  }

  private void send(OpenCall call, String name, String effect) {
    try {
      CallReceipt receipt = contracts.submit(call);
      metrics.counter("wcn_oracle_admission_calls_total", "call", name).increment();
      log.atInfo()
          .addKeyValue("effect", effect)
          .addKeyValue("transaction", receipt.transaction())
          .log("The admission contract was called");
    } catch (IncentiveRefusedException refused) {
      // Somebody else was faster.
      log.atDebug().addKeyValue("reason", refused.getMessage()).log("A call was no longer due");
    }
  }
}
