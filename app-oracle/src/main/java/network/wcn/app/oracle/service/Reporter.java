package network.wcn.app.oracle.service;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.app.oracle.rewards.OracleClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.incentive.AcceptedReport;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochReport;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.domain.incentive.OperatorUptime;
import network.wcn.domain.incentive.ReportRules;
import network.wcn.domain.incentive.UtcTime;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.incentive.IncentiveRefusedException;
import network.wcn.port.incentive.PerformanceReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes reports and sends them, each once and in order.
 *
 * <p>It remembers nothing: the chain says which epoch is next. If the oracle dies between sending
 * and the receipt, the next attempt finds the report accepted, or sends it again, and the contract
 * takes only one first revision. The samples behind a report are on disk before it is sent, so they
 * are there for whichever attempt wins.
 */
public final class Reporter {
  /** So long after an epoch's end a report waits for other oracles; half the day is left then. */
  private static final long PEER_WAIT_SECONDS = Epoch.FINALIZATION_SECONDS / 2;

  private static final Logger log = LoggerFactory.getLogger(Reporter.class);

  private final IncentiveContracts contracts;
  private final PerformanceReader chain;
  private final SampleStore store;
  private final List<OracleClient> peers;

  public Reporter(IncentiveContracts contracts, SampleStore store, List<OracleClient> peers) {
    this.contracts = contracts;
    this.chain = contracts.performance().orElseThrow();
    this.store = store;
    this.peers = List.copyOf(peers);
  }

  /**
   * Returns the report that follows from these samples and from the chain's registry and
   * parameters.
   */
  public EpochReport compute(Epoch epoch, List<EpochSamples> oracles) {
    return OperatorUptime.report(
        epoch, chain.registry().eligible(epoch), oracles, chain.parameters(epoch));
  }

  /**
   * Returns this oracle's samples and those of its peers.
   *
   * @throws UncheckedIOException if a peer does not answer and there is still time to wait for it
   */
  private List<EpochSamples> collect(Epoch epoch) {
    List<EpochSamples> oracles = new ArrayList<>(List.of(store.samples(epoch)));
    for (OracleClient peer : peers) {
      try {
        oracles.add(peer.samples(epoch));
      } catch (IOException e) {
        if (contracts.now() < epoch.end() + PEER_WAIT_SECONDS) {
          throw new UncheckedIOException(
              e.getMessage()
                  + "; it is waited for until "
                  + UtcTime.text(epoch.end() + PEER_WAIT_SECONDS),
              e);
        }
        log.atWarn()
            .addKeyValue("reason", e.getMessage())
            .log("A report is made without another oracle");
      }
    }
    return oracles;
  }

  /**
   * Sends the reports of all epochs that ended by {@code time} and have none, oldest first.
   *
   * @return the epochs that have a report now and had none
   * @throws IncentiveRefusedException if a rule refuses one
   * @throws ChainException if the chain fails; a later call finds out what became of the report
   */
  public List<Epoch> submitEndedBy(long time) {
    List<Epoch> sent = new ArrayList<>();
    for (Epoch epoch = chain.nextEpoch(); epoch.end() <= time; epoch = epoch.plus(1)) {
      try {
        submit(epoch, 1);
      } catch (IncentiveRefusedException refused) {
        // An earlier attempt, or another oracle, may have been faster.
        if (chain.accepted(epoch).isEmpty()) {
          throw refused;
        }
      }
      sent.add(epoch);
    }
    return sent;
  }

  /**
   * Replaces the newest report by what the samples say now, and returns its epoch.
   *
   * @throws IncentiveRefusedException if there is none, or it is final
   */
  public Epoch replaceNewest() {
    return replace(chain.nextEpoch().plus(-1));
  }

  /**
   * Does the same for the newest report or a voided one. That never happens by itself: the same
   * samples would give the report that a guardian has just voided.
   */
  public Epoch replace(Epoch epoch) {
    AcceptedReport old =
        chain
            .accepted(epoch)
            .orElseThrow(() -> new IncentiveRefusedException(IncentiveError.NO_REPORT.with(epoch)));
    submit(epoch, old.revision() + 1);
    return epoch;
  }

  private void submit(Epoch epoch, long revision) {
    List<EpochSamples> oracles = collect(epoch);
    EpochReport report = compute(epoch, oracles);
    Epoch next = revision == 1 ? epoch : chain.nextEpoch();
    var rules =
        new ReportRules(
            next, revision - 1, chain.parameters(epoch), chain.registry().eligible(epoch));
    Optional<IncentiveRefusal> refusal =
        revision > 1 && chain.isVoided(epoch)
            ? rules.refusalAfterVoid(report, revision, revision - 1)
            : rules.refusal(report, revision, contracts.now());
    if (refusal.isPresent()) {
      throw new IncentiveRefusedException(refusal.get());
    }
    Bytes hash = chain.hash(report);
    store.keepEvidence(hash, oracles);
    CallReceipt receipt = contracts.submit(new IncentiveCall.SubmitReport(report, revision));
    log.atInfo()
        .addKeyValue("epoch", epoch.number())
        .addKeyValue("revision", revision)
        .addKeyValue("hash", hash.toHex())
        .addKeyValue("oracles", oracles.size())
        .addKeyValue("transaction", receipt.transaction())
        .log("A report was accepted");
  }

  /** Returns why an attempt failed, with what to do if it will not pass by itself. */
  public static String explain(RuntimeException failure) {
    boolean isEmpty =
        failure instanceof IncentiveRefusedException refused
            && refused.refusal().error() == IncentiveError.EMPTY_REPORT;
    return isEmpty
        ? "no operator was registered for all of the next epoch to report; the owner goes on with wcn admin incentives close-epoch"
        : String.valueOf(failure.getMessage());
  }
}
