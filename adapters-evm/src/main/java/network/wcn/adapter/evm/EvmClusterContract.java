package network.wcn.adapter.evm;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import network.wcn.adapter.evm.abi.ContractAbi;
import network.wcn.adapter.evm.abi.RefusalAbi;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.provider.Providers;
import network.wcn.adapter.evm.provider.Receipt;
import network.wcn.adapter.evm.rpc.RevertException;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.adapter.evm.transaction.LowBalanceWarning;
import network.wcn.adapter.evm.transaction.PlannedTransaction;
import network.wcn.adapter.evm.transaction.TransactionCost;
import network.wcn.adapter.evm.transaction.TransactionSender;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.cluster.ClusterContract.EventListener;
import network.wcn.port.cluster.ClusterContract.Subscription;
import network.wcn.port.cluster.ContractRefusedException;
import network.wcn.port.metrics.Metrics;

/**
 * Lets nodes and commands read and change the cluster's smart contract on an EVM blockchain.
 *
 * <p>The chain is reached through several providers, which may fail, lag, or reply incorrectly. The
 * contract's version is authoritative; logs and notifications are only hints. Within this process,
 * calls signed by one key are sent one at a time. If another process takes a call's nonce, the call
 * is retried with a new one.
 *
 * @see "docs/internals/contract.md#the-view"
 */
public final class EvmClusterContract implements ClusterContract {
  private final EvmSettings settings;
  private final OperatorId contract;
  private final Optional<ChainSigner> signer;
  private final Metrics metrics;
  private final Providers chain;
  private final ChainReader reader;
  private final SafeViewReader safeReader;
  private final Optional<TransactionSender> sender;
  private final Optional<LowBalanceWarning> balance;
  private final Set<EvmSubscription> subscriptions = ConcurrentHashMap.newKeySet();

  /**
   * Makes a connection; nothing is sent yet.
   *
   * @param contract the proxy's address
   * @param signer signs calls; without it the connection only reads
   */
  public EvmClusterContract(
      EvmSettings settings, OperatorId contract, Optional<ChainSigner> signer, Metrics metrics) {
    this(settings, contract, signer, Optional.empty(), metrics);
  }

  /**
   * Makes a connection with its own rule for {@link #safeView}.
   *
   * @param finalityBlocks how many later blocks make a block final; if empty, the chain's {@code
   *     finalized} block decides
   */
  public EvmClusterContract(
      EvmSettings settings,
      OperatorId contract,
      Optional<ChainSigner> signer,
      Optional<Integer> finalityBlocks,
      Metrics metrics) {
    this.settings = settings;
    this.contract = contract;
    this.signer = signer;
    this.metrics = metrics;
    this.chain =
        new Providers(
            settings,
            Optional.of(contract),
            () -> subscriptions.forEach(EvmSubscription::hint),
            metrics);
    this.reader = new ChainReader(chain, contract, metrics);
    this.safeReader = new SafeViewReader(chain, contract, finalityBlocks);
    this.sender = signer.map(key -> new TransactionSender(chain, key, settings, metrics));
    this.balance = sender.map(account -> new LowBalanceWarning(account, metrics));
  }

  /** Reads the view of a contract once, over a shared connection. */
  public static ContractView viewAt(EvmConnection chain, OperatorId address) {
    try {
      return ContractAbi.decodeView(chain.call(address, ContractAbi.getView()));
    } catch (RevertException reverted) {
      throw new ChainException(
          "the contract at " + address + " is not a cluster contract", reverted);
    }
  }

  @Override
  public ContractView view() {
    return reader.view();
  }

  /**
   * A development chain mines only for a transaction, so its last blocks would never be finalized.
   */
  @Override
  public ContractView safeView() {
    return Providers.isDevelopmentChain(chain.chainId()) ? view() : safeReader.read();
  }

  /** A development chain is no exception, because any provider can claim to be one. */
  @Override
  public boolean trustsOneProvider() {
    return true;
  }

  @Override
  public ContractView settledView() {
    BigInteger _ = version(); // Fails if the provider has stalled.
    return sender.map(account -> reader.viewAt(account.settledBlock())).orElseGet(this::view);
  }

  @Override
  public BigInteger version() {
    return reader.version();
  }

  @Override
  public Subscription subscribe(EventListener listener) {
    EvmSubscription subscription =
        new EvmSubscription(reader, listener, settings, metrics, subscriptions::remove);
    subscriptions.add(subscription);
    subscription.start();
    if (chain.isClosed()) {
      subscription.close();
    }
    return subscription;
  }

  @Override
  public Optional<OperatorId> signer() {
    return signer.map(ChainSigner::account);
  }

  /** Returns the chain's ID. */
  public long chainId() {
    return chain.chainId();
  }

  /**
   * Estimates the cost of calls by {@link #signer()}; nothing is sent. Each call is simulated on
   * the current state, so none may depend on an earlier one.
   *
   * @throws ContractRefusedException if a rule of the contract forbids one
   * @throws IllegalStateException if there is no signer
   */
  public TransactionCost cost(List<ContractCall> calls) {
    OperatorId account =
        signer().orElseThrow(() -> new IllegalStateException("this connection has no signing key"));
    List<PlannedTransaction> plan =
        calls.stream()
            .map(call -> PlannedTransaction.call(contract, ContractAbi.encode(call)))
            .toList();
    return RefusalAbi.translating(() -> TransactionCost.estimate(chain, account, plan));
  }

  @Override
  public CallReceipt submit(ContractCall call) {
    return send(call, Optional.empty());
  }

  @Override
  public CallReceipt submit(ContractCall call, Consumer<ContractView> precondition) {
    return send(call, Optional.of(block -> precondition.accept(reader.viewAt(block))));
  }

  private CallReceipt send(ContractCall call, Optional<LongConsumer> precondition) {
    TransactionSender account =
        sender.orElseThrow(
            () -> new IllegalStateException("this connection has no key to sign " + call));
    Receipt receipt =
        RefusalAbi.translating(
            () -> account.submit(Optional.of(contract), ContractAbi.encode(call), precondition));
    subscriptions.forEach(EvmSubscription::hint);
    return new CallReceipt(receipt.transaction(), receipt.gasUsed());
  }

  @Override
  public void close() {
    chain.close();
    balance.ifPresent(LowBalanceWarning::close);
    subscriptions.forEach(EvmSubscription::close);
  }
}
