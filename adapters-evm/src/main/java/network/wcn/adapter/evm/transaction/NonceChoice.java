package network.wcn.adapter.evm.transaction;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.provider.PooledTransaction;
import network.wcn.adapter.evm.provider.Providers;
import network.wcn.adapter.evm.provider.Queries;
import network.wcn.adapter.evm.provider.UnsignedTransaction;
import network.wcn.domain.identity.OperatorId;
import network.wcn.port.cluster.ChainException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the nonce of an account's next transaction.
 *
 * <p>A chain mines an account's transactions in nonce order, so a transaction whose fee has become
 * too low blocks all later ones. Pending transactions first get time to be mined. A stuck
 * transaction is replaced if wcn sent it. Otherwise it is only named in an error, because it may be
 * a payment.
 *
 * <p>If the process that sent a replaced transaction is still running, that process retries its
 * call.
 */
final class NonceChoice {
  private static final Logger log = LoggerFactory.getLogger(NonceChoice.class);
  private static final UnsignedTransaction.Fees UNKNOWN_FEES =
      new UnsignedTransaction.Fees(BigInteger.ZERO, BigInteger.ZERO);

  /** A nonce, with the fees of the transaction that is to be replaced there. */
  record Choice(BigInteger nonce, Optional<UnsignedTransaction.Fees> replacedFees) {}

  private final Providers providers;
  private final OperatorId account;
  private final EvmSettings settings;
  private final LongSupplier newestBlock;
  private final TransactionJournal journal;

  NonceChoice(
      Providers providers,
      OperatorId account,
      EvmSettings settings,
      LongSupplier newestBlock,
      TransactionJournal journal) {
    this.providers = providers;
    this.account = account;
    this.settings = settings;
    this.newestBlock = newestBlock;
    this.journal = journal;
  }

  /**
   * Returns the nonce for a call, once the transactions that are pending now are mined or stuck.
   *
   * @throws ChainException if a transaction that is not ours is still pending after the transaction
   *     timeout
   */
  Choice next(Queries.Call call) {
    BigInteger pendingNonce = providers.ask(Queries.pendingNonce(account));
    BigInteger nonce = firstUnminedNonce();
    if (!isPooled(nonce, pendingNonce)) {
      return new Choice(nonce, knownFees(nonce));
    }
    do {
      Optional<UnsignedTransaction.Fees> stuckFees = awaitOrFindReplaceable(nonce, call);
      if (stuckFees.isPresent()) {
        log.atWarn().addKeyValue("nonce", nonce).log("Replacing a stuck transaction");
        return new Choice(nonce, stuckFees);
      }
      nonce = nonce.add(BigInteger.ONE);
    } while (nonce.compareTo(pendingNonce) < 0);
    return new Choice(
        firstUnminedNonce().max(providers.ask(Queries.pendingNonce(account))), Optional.empty());
  }

  /**
   * Waits for the pending transaction with this nonce. Returns empty once it is mined or dropped.
   * If it is stuck and may be replaced, returns its fees.
   */
  private Optional<UnsignedTransaction.Fees> awaitOrFindReplaceable(
      BigInteger nonce, Queries.Call call) {
    if (isGoneWithin(settings.feeBumpAfter(), nonce)) {
      return Optional.empty();
    }
    Optional<PooledTransaction> pooled = findInPool(nonce, providers.count());
    Optional<UnsignedTransaction.Fees> replaceableFees =
        pooled.isEmpty()
            ? knownFees(nonce)
            : pooled
                .filter(found -> isReplacementAllowed(nonce) || found.isReplaceableBy(call))
                .map(PooledTransaction::fees);
    if (replaceableFees.isPresent()) {
      return replaceableFees;
    }
    String obstacle = blockedMessage(account, nonce, pooled);
    log.warn("Waiting, because {}", obstacle);
    if (isGoneWithin(settings.transactionTimeout().minus(settings.feeBumpAfter()), nonce)) {
      return Optional.empty();
    }
    throw new ChainException(obstacle);
  }

  /** Returns the message that says which transaction blocks an account, and what to do. */
  static String blockedMessage(
      OperatorId account, BigInteger nonce, Optional<PooledTransaction> pooled) {
    return "an earlier transaction of %s with nonce %d is still pending, and %s. Speed it up or cancel it where it was sent, or replace it by running a command of this account with %s=%d"
        .formatted(
            account,
            nonce,
            pooled
                .map(found -> "it is not marked as sent by wcn: " + found.hash())
                .orElse("no provider shows whether wcn sent it"),
            EvmSettings.REPLACE_NONCE,
            nonce);
  }

  private Optional<UnsignedTransaction.Fees> knownFees(BigInteger nonce) {
    return journal
        .feesAt(nonce)
        .or(() -> Optional.of(UNKNOWN_FEES).filter(_ -> isReplacementAllowed(nonce)));
  }

  /** Returns whether the user allows replacing any transaction with this nonce. */
  private boolean isReplacementAllowed(BigInteger nonce) {
    return settings.replaceNonce().equals(OptionalLong.of(nonce.longValue()));
  }

  private Optional<PooledTransaction> findInPool(BigInteger nonce, int maxProviders) {
    return providers.probe(Queries.pooled(account, nonce), maxProviders);
  }

  private boolean isGoneWithin(Duration time, BigInteger nonce) {
    long deadlineNanos = System.nanoTime() + time.toNanos();
    for (int round = 1; isPending(nonce); round++) {
      if (System.nanoTime() - deadlineNanos >= 0) {
        return false;
      }
      PendingTransaction.sleep(PendingTransaction.PAUSES.after(round));
    }
    return true;
  }

  private boolean isPending(BigInteger nonce) {
    return firstUnminedNonce().compareTo(nonce) <= 0
        && isPooled(nonce, providers.ask(Queries.pendingNonce(account)));
  }

  /**
   * Returns whether the pool has a transaction with this nonce. The pending nonce alone is not
   * enough: some clients leave out transactions whose fee is below the base fee.
   */
  private boolean isPooled(BigInteger nonce, BigInteger pendingNonce) {
    return nonce.compareTo(pendingNonce) < 0 || findInPool(nonce, 1).isPresent();
  }

  private BigInteger firstUnminedNonce() {
    return nextAfter(newestBlock.getAsLong());
  }

  /** Returns the first nonce that the chain had not used by the end of {@code block}. */
  BigInteger nextAfter(long block) {
    return providers.ask(Queries.nonce(account, OptionalLong.of(block)));
  }
}
