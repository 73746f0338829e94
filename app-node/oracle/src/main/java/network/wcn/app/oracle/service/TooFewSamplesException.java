package network.wcn.app.oracle.service;

import network.wcn.domain.incentive.Epoch;

/** The oracles have observed too little of an epoch to say what the operators have earned. */
public final class TooFewSamplesException extends RuntimeException {
  private static final long serialVersionUID = 1;

  TooFewSamplesException(Epoch epoch, int observedPercent) {
    super(
        ("only %d %% of epoch %s was observed. To pay by those samples, run wcn oracle submit with"
                + " ORACLE_MIN_OBSERVED_PERCENT=%1$d. To pay nothing, the owner runs wcn admin"
                + " incentives close-epoch")
            .formatted(observedPercent, epoch));
  }
}
