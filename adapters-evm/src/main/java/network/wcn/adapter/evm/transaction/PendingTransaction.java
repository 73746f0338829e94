package network.wcn.adapter.evm.transaction;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.provider.Providers;
import network.wcn.adapter.evm.provider.Queries;
import network.wcn.adapter.evm.provider.Queries.Outcome;
import network.wcn.adapter.evm.provider.UnsignedTransaction;
import network.wcn.adapter.evm.rpc.Hex;
import network.wcn.adapter.evm.rpc.JsonRpcException;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.adapter.evm.transaction.NonceSearch.Inclusion;
import network.wcn.domain.Backoff;
import network.wcn.domain.Bytes;
import network.wcn.port.cluster.CallNotSentException;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.metrics.Metrics;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.web3j.crypto.Hash;
import org.web3j.utils.Convert;

/**
 * Sends a transaction, and repeats it with a higher fee if needed, until a block contains it.
 *
 * <p>A provider may lose the transaction, and a reorganisation may drop it. All signed versions
 * share one nonce, so at most one of them takes effect. Each polling round finds one of these
 * states:
 *
 * <ul>
 *   <li><b>Pending</b>: the nonce is unused. The transaction is sent again from time to time.
 *   <li><b>Included</b>: a block has one of the versions. Its receipt is awaited.
 *   <li><b>Displaced</b>: a block has another transaction with the nonce, so this one can never be
 *       mined.
 * </ul>
 *
 * <p>A used nonce without a receipt does not prove that the transaction was displaced, because
 * receipts can be arbitrarily late. Only finding the other transaction in a block proves it.
 */
final class PendingTransaction {
  private static final Logger log = LoggerFactory.getLogger(PendingTransaction.class);
  private static final Duration MAX_PAUSE = Duration.ofSeconds(1);
  static final Backoff PAUSES = new Backoff(Duration.ofMillis(10), MAX_PAUSE);

  private final Providers providers;
  private final ChainSigner signer;
  private final EvmSettings settings;
  private final NonceSearch nonceSearch;
  private final TransactionJournal journal;
  private final Metrics.Counter feeBumps;

  /** The signed versions by hash, the latest last. */
  private final SequencedMap<String, Bytes> signedVersions = new LinkedHashMap<>();

  private UnsignedTransaction transaction;
  private long bumpAtNanos;
  private int sendCount;

  /** The fees of a stuck transaction with the same nonce, which this one may outbid. */
  private final Optional<UnsignedTransaction.Fees> replacedFees;

  /**
   * Whether an unknown transaction has the nonce in the pool. If so, the fee is not raised, because
   * that could replace the other transaction.
   */
  private boolean isBlockedByOtherTransaction;

  private boolean wasAccepted;

  /** How many rounds in a row have found the nonce used, and no receipt. */
  private int roundsWithoutReceipt;

  /** The transaction that has used the nonce, once it is found. */
  private Optional<Inclusion> inclusion = Optional.empty();

  private Optional<RuntimeException> lastFailure = Optional.empty();

  PendingTransaction(
      Providers providers,
      ChainSigner signer,
      EvmSettings settings,
      UnsignedTransaction transaction,
      Optional<UnsignedTransaction.Fees> replacedFees,
      TransactionJournal journal,
      Metrics.Counter feeBumps) {
    this.providers = providers;
    this.signer = signer;
    this.settings = settings;
    this.transaction = transaction;
    this.nonceSearch = new NonceSearch(providers, signer.account(), transaction.nonce());
    this.replacedFees = replacedFees;
    this.journal = journal;
    this.feeBumps = feeBumps;
  }

  /**
   * Sends, and waits for the receipt.
   *
   * @param fees supplies the current market fees
   * @return empty if the transaction was displaced
   * @throws CallNotSentException if it cannot be signed, or the first provider finds it invalid
   * @throws ChainException on a timeout; the transaction may still be mined later
   */
  Optional<Outcome> send(Supplier<UnsignedTransaction.Fees> fees) {
    sendFirst();
    long deadlineNanos = System.nanoTime() + settings.transactionTimeout().toNanos();
    for (int round = 1; System.nanoTime() - deadlineNanos < 0 && !providers.isClosed(); round++) {
      Duration pause = PAUSES.after(round);
      sleep(pause);
      try {
        Optional<Outcome> outcome = findOutcome();
        if (outcome.isPresent()) {
          if (isConfirmed(outcome.get().receipt().blockNumber())) {
            return outcome;
          }
        } else if (!nonceSearch.isUsed()) {
          onPending(fees, pause.equals(MAX_PAUSE));
        } else if (isDisplaced()) {
          return Optional.empty();
        }
      } catch (ChainException fault) {
        lastFailure = Optional.of(fault);
      }
    }
    if (isBlockedByOtherTransaction && ownInclusion().isEmpty()) {
      throw new ChainException(
          NonceChoice.blockedMessage(signer.account(), transaction.nonce(), Optional.empty()));
    }
    return Optional.of(outcomeAfterTimeout());
  }

  private void sendFirst() {
    try {
      if (isTooExpensive(transaction)) {
        throw new ChainException(
            "a unit of gas costs up to %s gwei, more than the limit of %d; wait, or raise %s"
                .formatted(
                    gwei(transaction).toPlainString(),
                    settings.maxGasPriceGwei(),
                    EvmSettings.MAX_GAS_PRICE));
      }
      sign(
          replacedFees
              .map(old -> transaction.withFees(old.bumped().atLeast(transaction.fees())))
              .filter(offer -> !isTooExpensive(offer))
              .orElse(transaction));
    } catch (ChainException fault) {
      throw CallNotSentException.before(fault);
    }
    try {
      sendLatest();
    } catch (JsonRpcException refused) {
      // The suppressed exceptions are failures of providers that were tried before. Those
      // may have accepted the transaction.
      if (!refused.isPoolConflict() && refused.getSuppressed().length == 0) {
        // Restore the stuck transaction's fees in the journal. Otherwise each retry would
        // outbid an offer that no pool has.
        replacedFees.map(transaction::withFees).ifPresent(journal::record);
        throw CallNotSentException.before(
            new ChainException(
                "the chain rejected a transaction from %s: %s"
                    .formatted(signer.account(), refused.getMessage()),
                refused));
      }
      lastFailure = Optional.of(refused);
    } catch (ChainException unknown) {
      log.warn("No provider confirmed that it accepted a transaction: {}", unknown.getMessage());
      lastFailure = Optional.of(unknown);
    }
  }

  /**
   * Sends the latest version. Starts with another provider each time, because a provider may accept
   * a transaction without broadcasting it.
   */
  private void sendLatest() {
    if (!isBlockedByOtherTransaction) {
      journal.record(transaction);
    }
    try {
      providers.askOnce(sendCount++, Queries.send(signedVersions.lastEntry().getValue()));
      wasAccepted = true;
      isBlockedByOtherTransaction = false;
    } catch (JsonRpcException refused) {
      // The pooled transaction with this nonce may be an earlier version of this one, or
      // the stuck transaction that it replaces.
      boolean mayBeOurs = wasAccepted || signedVersions.size() > 1 || replacedFees.isPresent();
      isBlockedByOtherTransaction |= refused.isReplacementRefused() && !mayBeOurs;
      if (!mayBeOurs && (isBlockedByOtherTransaction || refused.isInvalidTransaction())) {
        journal.clear();
      }
      throw refused;
    }
  }

  private void onPending(Supplier<UnsignedTransaction.Fees> fees, boolean isResendDue) {
    roundsWithoutReceipt = 0;
    inclusion = Optional.empty();
    boolean isBumpDue = !isBlockedByOtherTransaction && System.nanoTime() - bumpAtNanos >= 0;
    if (isBumpDue) {
      raiseFee(fees.get());
    }
    if (isBumpDue || isResendDue) {
      try {
        sendLatest();
      } catch (JsonRpcException refused) {
        // Expected: a provider or a block has this version or an earlier one.
        log.debug("A transaction is not accepted again", refused);
      }
    }
  }

  private void raiseFee(UnsignedTransaction.Fees marketFees) {
    UnsignedTransaction raised =
        transaction.withFees(transaction.fees().bumped().atLeast(marketFees));
    if (!isTooExpensive(raised)) {
      sign(raised);
      feeBumps.increment();
      log.atInfo().addKeyValue("nonce", transaction.nonce()).log("Raising the fee");
    }
  }

  private boolean isTooExpensive(UnsignedTransaction offer) {
    return gwei(offer).compareTo(BigDecimal.valueOf(settings.maxGasPriceGwei())) > 0;
  }

  private static BigDecimal gwei(UnsignedTransaction offer) {
    return Convert.fromWei(new BigDecimal(offer.fees().max()), Convert.Unit.GWEI);
  }

  private void sign(UnsignedTransaction next) {
    Bytes signed = signer.sign(next);
    transaction = next;
    signedVersions.put(Hex.of(Bytes.wrap(Hash.sha3(signed.toArray()))), signed);
    bumpAtNanos = System.nanoTime() + settings.feeBumpAfter().toNanos();
  }

  /**
   * Looks for a receipt of any version. Each round without a receipt starts with another provider,
   * because the first may lag.
   */
  private Optional<Outcome> findOutcome() {
    for (String hash : signedVersions.keySet()) {
      try {
        Optional<Outcome> outcome = providers.askFrom(roundsWithoutReceipt, Queries.outcome(hash));
        if (outcome.isPresent()) {
          return outcome;
        }
      } catch (JsonRpcException indexing) {
        lastFailure = Optional.of(indexing);
      }
    }
    return Optional.empty();
  }

  private boolean isConfirmed(long block) {
    return settings.confirmations() == 1
        || providers.ask(Queries.blockNumber()) - block + 1 >= settings.confirmations();
  }

  private boolean isDisplaced() {
    // Skip the search the first time: the block probably just arrived between the
    // requests for the receipt and the nonce.
    if (++roundsWithoutReceipt > 1 && ownInclusion().isEmpty()) {
      inclusion = nonceSearch.find();
    }
    return inclusion.isPresent()
        && ownInclusion().isEmpty()
        && isConfirmed(inclusion.get().block());
  }

  private Optional<Inclusion> ownInclusion() {
    return inclusion.filter(found -> signedVersions.containsKey(found.hash()));
  }

  /**
   * After the timeout, reads the outcome from the receipts of the whole block, or throws an
   * exception that says what is known.
   */
  private Outcome outcomeAfterTimeout() {
    String after = "after " + settings.transactionTimeout().toSeconds() + " s";
    String state = "has not been mined " + after + "; it may still be mined later";
    if (ownInclusion().isPresent()) {
      Inclusion included = ownInclusion().get();
      state =
          "is in block "
              + included.block()
              + ", but has no receipt "
              + after
              + "; do not repeat it";
      try {
        Optional<Outcome> outcome =
            providers.ask(Queries.outcomeIn(included.block(), included.hash()));
        if (outcome.isPresent() && isConfirmed(included.block())) {
          return outcome.get();
        }
      } catch (ChainException fault) {
        lastFailure = Optional.of(fault);
      }
    }
    ChainException timeout =
        new ChainException(
            "transaction %s of nonce %d %s%s"
                .formatted(
                    signedVersions.keySet(),
                    transaction.nonce(),
                    state,
                    lastFailure.map(e -> " (last error: " + e.getMessage() + ")").orElse("")));
    lastFailure.ifPresent(timeout::initCause);
    throw timeout;
  }

  static void sleep(Duration pause) {
    try {
      Thread.sleep(pause);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ChainException("interrupted while waiting for a transaction", e);
    }
  }
}
