package network.wcn.app.oracle.service;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import network.wcn.app.rewards.OracleClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.incentive.AcceptedReport;
import network.wcn.domain.incentive.AuditedReport;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.EpochReport;
import network.wcn.domain.incentive.EpochSamples;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.IncentiveRefusal;
import network.wcn.domain.incentive.OperatorUptime;
import network.wcn.domain.incentive.OracleQuorum;
import network.wcn.domain.incentive.PenaltyRules;
import network.wcn.domain.incentive.ReportRules;
import network.wcn.domain.incentive.UtcTime;
import network.wcn.port.cluster.AccountSigner;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.incentive.IncentiveContracts;
import network.wcn.port.incentive.IncentiveRefusedException;
import network.wcn.port.incentive.PenaltyReader;
import network.wcn.port.incentive.PerformanceReader;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.incentive.SamplesCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes each epoch's report of operator uptime and audits, and submits it to the chain, exactly
 * once and in epoch order.
 *
 * <p>The reporter keeps no state: the chain says which epoch is next. If the oracle crashes between
 * submitting and the receipt, the next attempt either finds the report accepted or submits it
 * again, and the contract accepts only one first revision. A report's samples are written to disk
 * before it is submitted, so they are available whichever attempt succeeds.
 *
 * <p>If the contract requires several oracles, each computes the report from the same samples and
 * publishes its signature. The first to collect enough signatures submits the report.
 */
public final class Reporter {
  /**
   * How long after an epoch's end to wait for other oracles. This is half of the day in which the
   * report can still be replaced.
   */
  private static final long PEER_WAIT_SECONDS = Epoch.FINALIZATION_SECONDS / 2;

  private static final long FIRST_REVISION = 1;

  private static final Logger log = LoggerFactory.getLogger(Reporter.class);

  private final IncentiveContracts contracts;
  private final PerformanceReader chain;
  private final SampleStore store;
  private final List<OracleClient> peers;
  private final Keys keys;
  private final int minObservedPercent;

  /**
   * The keys that an oracle signs with, and the peers whose signatures it accepts.
   *
   * @param ofSamples signs the samples; empty for a command without the server's settings
   * @param ofReports signs reports; empty if the oracle's account can only send transactions
   * @param peerIds the accepted signers of peers' samples; if empty, any samples are accepted
   */
  public record Keys(
      Optional<SecretKey> ofSamples, Optional<AccountSigner> ofReports, List<PeerId> peerIds) {
    public static final Keys NONE = new Keys(Optional.empty(), Optional.empty(), List.of());
  }

  /**
   * Creates a reporter.
   *
   * @param minObservedPercent how much of an epoch the oracles must have observed for a report
   */
  public Reporter(
      IncentiveContracts contracts,
      SampleStore store,
      List<OracleClient> peers,
      Keys keys,
      int minObservedPercent) {
    this.minObservedPercent = minObservedPercent;
    this.keys = keys;
    this.contracts = contracts;
    this.chain = contracts.performance().orElseThrow();
    this.store = store;
    this.peers = List.copyOf(peers);
  }

  /**
   * Returns the report that follows from these samples and from the chain's registry and
   * parameters.
   */
  public AuditedReport compute(Epoch epoch, List<EpochSamples> samplesPerOracle) {
    PenaltyRules rules = chain.penalties().rules(epoch);
    return AuditedReport.of(
        epoch, chain.registry().eligible(epoch), samplesPerOracle, chain.parameters(epoch), rules);
  }

  /**
   * Like {@link #compute}, but uses the rules of earlier releases if that reproduces the report on
   * the chain.
   */
  public AuditedReport recompute(Epoch epoch, List<EpochSamples> samplesPerOracle) {
    AuditedReport report = compute(epoch, samplesPerOracle);
    List<List<Integer>> rates =
        List.of(report.failedAuditsBps(), report.earlierFailedAuditsBps(samplesPerOracle));
    Optional<Bytes> accepted = chain.accepted(epoch).map(AcceptedReport::hash);
    return OperatorUptime.earlierReports(
            epoch, chain.registry().eligible(epoch), samplesPerOracle, chain.parameters(epoch))
        .stream()
        .flatMap(uptime ->
            rates.stream().map(failed -> new AuditedReport(uptime, failed, report.accounts())))
        .filter(earlier -> accepted.equals(Optional.of(hash(earlier))))
        .findFirst()
        .orElse(report);
  }

  /** Returns the hash that the chain keeps of a report. */
  public Bytes hash(AuditedReport report) {
    return chain.penalties().hash(report);
  }

  /**
   * Returns this oracle's samples and those of its peers.
   *
   * @throws UncheckedIOException if a peer does not answer and there is still time to wait for it
   */
  private List<EpochSamples> collectSamples(Epoch epoch) {
    EpochSamples ownSamples = store.samples(epoch);
    List<EpochSamples> samplesPerOracle = new ArrayList<>();
    samplesPerOracle.add(
        keys.ofSamples
            .map(key -> SamplesCodec.sign(ownSamples, key, rewardsAddress(), contracts.now()))
            .orElse(ownSamples));
    Set<PeerId> remainingSigners = new HashSet<>(keys.peerIds);
    keys.ofSamples.ifPresent(key -> remainingSigners.remove(key.peerId()));
    for (OracleClient peer : peers) {
      try {
        EpochSamples samples = peer.samples(epoch);
        if (samplesPerOracle.stream().anyMatch(samples::repeats)) {
          log.atWarn()
              .log(
                  "ORACLE_PEER_URLS lists this oracle itself, or the same oracle twice; each oracle is counted once");
        } else {
          samplesPerOracle.add(verifySigner(samples, remainingSigners));
        }
      } catch (IOException e) {
        if (contracts.now() < epoch.end() + PEER_WAIT_SECONDS) {
          throw new UncheckedIOException(
              e.getMessage()
                  + "; waiting for it until "
                  + UtcTime.text(epoch.end() + PEER_WAIT_SECONDS),
              e);
        }
        log.atWarn()
            .addKeyValue("reason", e.getMessage())
            .log("Computing the report without the samples of an unavailable oracle");
      }
    }
    return samplesPerOracle;
  }

  /**
   * Checks the signature of a peer's samples. Removes the signer from {@code remainingSigners}, so
   * that no oracle votes twice.
   */
  private EpochSamples verifySigner(EpochSamples samples, Set<PeerId> remainingSigners)
      throws IOException {
    Optional<PeerId> signer = samples.signature().map(EpochSamples.Signature::oracle);
    if (signer.isPresent() && !samples.isSignedAsFinal(rewardsAddress())) {
      throw new IOException(
          "the samples of the oracle "
              + signer.get()
              + " are of another network, or were signed before the epoch's end");
    }
    if (!keys.peerIds.isEmpty() && (signer.isEmpty() || !remainingSigners.remove(signer.get()))) {
      throw new IOException(
          "a peer's samples are signed by "
              + signer.map(PeerId::toString).orElse("nobody")
              + ", which has voted already or is not in ORACLE_PEER_IDS");
    }
    return samples;
  }

  private OperatorId rewardsAddress() {
    return Objects.requireNonNull(contracts.addresses().get(IncentiveContract.REWARDS));
  }

  /**
   * Submits the missing reports of all epochs that ended by {@code time}, oldest first.
   *
   * @return the epochs that had no report before the call
   * @throws IncentiveRefusedException if a report is refused
   * @throws TooFewSamplesException if too little of an epoch was observed
   * @throws ChainException if the chain fails; a later call finds out whether the report was
   *     accepted
   */
  public List<Epoch> submitEndedBy(long time) {
    List<Epoch> sent = new ArrayList<>();
    for (Epoch epoch = chain.nextEpoch(); epoch.end() <= time; epoch = epoch.plus(1)) {
      try {
        submit(epoch, FIRST_REVISION);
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
   * Recomputes the newest report from the current samples, replaces it, and returns its epoch.
   *
   * @throws IncentiveRefusedException if there is no report, or it is final
   */
  public Epoch replaceNewest() {
    return replace(chain.nextEpoch().plus(-1));
  }

  /**
   * Recomputes and replaces the newest report or a voided one. This is never done automatically,
   * because the same samples would reproduce the report that a guardian has just voided.
   */
  public Epoch replace(Epoch epoch) {
    AcceptedReport old =
        chain
            .accepted(epoch)
            .orElseThrow(() -> new IncentiveRefusedException(IncentiveError.NO_REPORT.with(epoch)));
    submit(epoch, old.revision() + 1);
    return epoch;
  }

  /** Returns how much of the epoch was observed of the least observed operator, in percent. */
  public int observedPercent(Epoch epoch, List<EpochSamples> samplesPerOracle) {
    return OperatorUptime.observedPercent(
        epoch, chain.registry().eligible(epoch), samplesPerOracle);
  }

  private void submit(Epoch epoch, long revision) {
    List<EpochSamples> samplesPerOracle = collectSamples(epoch);
    AuditedReport audited = compute(epoch, samplesPerOracle);
    EpochReport report = audited.uptime();
    Epoch next = revision == FIRST_REVISION ? epoch : chain.nextEpoch();
    var rules =
        new ReportRules(
            next, revision - 1, chain.parameters(epoch), chain.registry().eligible(epoch));
    Optional<IncentiveRefusal> refusal =
        revision > FIRST_REVISION && chain.isVoided(epoch)
            ? rules.refusalAfterVoid(report, revision, revision - 1)
            : rules.refusal(report, revision, contracts.now());
    if (refusal.isPresent()) {
      throw new IncentiveRefusedException(refusal.get());
    }
    int observedPercent = observedPercent(epoch, samplesPerOracle);
    if (observedPercent < minObservedPercent) {
      throw new TooFewSamplesException(epoch, observedPercent);
    }
    Bytes hash = hash(audited);
    store.saveEvidence(hash, samplesPerOracle);
    // Also store the samples under the accounts' hash: different samples can yield the same
    // report with different accounts, and would overwrite the file above.
    store.saveEvidence(chain.penalties().accountsHash(audited), samplesPerOracle);
    CallReceipt receipt = contracts.submit(withSignatures(audited, revision));
    log.atInfo()
        .addKeyValue("epoch", epoch.number())
        .addKeyValue("revision", revision)
        .addKeyValue("hash", hash.toHex())
        .addKeyValue("oracles", samplesPerOracle.size())
        .addKeyValue("transaction", receipt.transaction())
        .log("A report was accepted");
  }

  /** Publishes this oracle's signature, and gets those of its peers, if the contract needs them. */
  private IncentiveCall withSignatures(AuditedReport report, long revision) {
    PenaltyReader reader = chain.penalties();
    if (reader.quorum().equals(OracleQuorum.ONE)) {
      return new IncentiveCall.SubmitAuditedReport(report, revision, List.of());
    }
    Bytes digest = reader.digest(report, revision);
    keys.ofReports.ifPresent(signer -> store.saveSignature(digest, signer.signDigest(digest)));
    return new IncentiveCall.SubmitAuditedReport(
        report, revision, peers.stream().flatMap(peer -> peer.signature(digest).stream()).toList());
  }

  /** Returns why an attempt failed, with advice if retrying alone will not help. */
  public static String explain(RuntimeException failure) {
    if (!(failure instanceof IncentiveRefusedException refused)) {
      return String.valueOf(failure.getMessage());
    }
    return switch (refused.refusal().error()) {
      case EMPTY_REPORT ->
          "no operator was registered for all of the next epoch to report; the owner must"
              + " skip it with wcn admin incentives close-epoch";
      case TOO_FEW_ORACLES ->
          failure.getMessage()
              + "; the oracles in ORACLE_PEER_URLS have to compute the same report, and the last of them sends it";
      default -> String.valueOf(failure.getMessage());
    };
  }
}
