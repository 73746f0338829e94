package network.wcn.adapter.evm;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.adapter.evm.provider.Block;
import network.wcn.adapter.evm.provider.EventLog;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.provider.LogSearch;
import network.wcn.adapter.evm.provider.Providers;
import network.wcn.adapter.evm.provider.Queries;
import network.wcn.adapter.evm.provider.Receipt;
import network.wcn.adapter.evm.rpc.JsonRpcException;
import network.wcn.adapter.evm.rpc.RevertException;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.adapter.evm.transaction.PlannedTransaction;
import network.wcn.adapter.evm.transaction.TransactionCost;
import network.wcn.adapter.evm.transaction.TransactionSender;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.port.cluster.CallNotSentException;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.metrics.Metrics;

/**
 * Reads from and sends transactions to any contract of an EVM chain.
 *
 * <p>Safe for use by many threads. Methods block, and throw {@link ChainException} when no provider
 * answers.
 */
public final class EvmConnection implements AutoCloseable {
  private final Providers providers;
  private final LogSearch logs;
  private final Optional<ChainSigner> signer;
  private final Optional<TransactionSender> sender;

  /**
   * Creates the client without sending any request.
   *
   * @param signer signs transactions; without it the connection only reads
   */
  public EvmConnection(EvmSettings settings, Optional<ChainSigner> signer, Metrics metrics) {
    this.providers = new Providers(settings, metrics);
    this.logs = new LogSearch(providers);
    this.signer = signer;
    this.sender = signer.map(key -> new TransactionSender(providers, key, settings, metrics));
  }

  /** Returns the chain's ID. */
  public long chainId() {
    return providers.chainId();
  }

  /** Returns the account that signs, if there is one. */
  public Optional<OperatorId> account() {
    return signer.map(ChainSigner::account);
  }

  /** Returns the newest block. */
  public Block head() {
    return providers.ask(Queries.head());
  }

  /** Returns the block with this number. */
  public Block block(long number) {
    return providers.ask(Queries.block(number).map(Optional::orElseThrow));
  }

  /** Returns the code at an address; empty if there is no contract. */
  public Bytes code(OperatorId address) {
    return providers.ask(Queries.code(address));
  }

  /** Returns an account's balance, in wei. */
  public BigInteger balance(OperatorId account) {
    return providers.ask(Queries.balance(account));
  }

  /** Returns what a unit of gas costs now, in wei. */
  public BigInteger gasPrice() {
    return providers.ask(Queries.gasPrice());
  }

  /**
   * Calls a function without a transaction, as of the newest block.
   *
   * @throws RevertException if the contract reverts
   */
  public Bytes call(OperatorId contract, Bytes data) {
    return call(Queries.Call.of(contract, data), OptionalLong.empty());
  }

  /**
   * Calls a function without a transaction, as of the end of a block.
   *
   * @throws RevertException if the contract reverts
   */
  public Bytes call(OperatorId contract, Bytes data, long blockNumber) {
    return call(Queries.Call.of(contract, data), OptionalLong.of(blockNumber));
  }

  /**
   * Calls a function without a transaction, as if {@code sender} sent it. No key is needed.
   *
   * @throws RevertException if the contract reverts
   */
  public Bytes callAs(OperatorId sender, OperatorId contract, Bytes data) {
    return call(
        new Queries.Call(Optional.of(sender), Optional.of(contract), data), OptionalLong.empty());
  }

  /**
   * Runs creation code without a transaction, and returns what its constructor returns.
   *
   * @throws RevertException if the constructor reverts
   */
  public Bytes callConstructor(Bytes creationCode) {
    return call(
        new Queries.Call(Optional.empty(), Optional.empty(), creationCode), OptionalLong.empty());
  }

  private Bytes call(Queries.Call call, OptionalLong block) {
    try {
      return providers.ask(Queries.call(call, block));
    } catch (JsonRpcException reverted) {
      throw new RevertException(reverted);
    }
  }

  /** Returns a contract's events in the blocks {@code from} to {@code to}, both included. */
  public List<EventLog> logs(OperatorId contract, long from, long to) {
    return logs.all(contract, from, to);
  }

  /**
   * Returns the gas that a transaction of {@link #account()} would take; nothing is sent.
   *
   * @param to the recipient, or empty to create a contract
   * @throws RevertException if the contract reverts
   * @throws IllegalStateException if there is no signer
   */
  public BigInteger estimateGas(Optional<OperatorId> to, Bytes data) {
    return sender().gas(to, data);
  }

  /**
   * Returns what transactions of {@code from} would cost. No key is needed.
   *
   * @throws RevertException if a contract reverts
   */
  public TransactionCost cost(OperatorId from, List<PlannedTransaction> plan) {
    return TransactionCost.estimate(providers, from, plan);
  }

  /**
   * Sends a transaction and waits until it is part of the chain. It takes effect at most once.
   *
   * @throws RevertException if the contract reverts
   * @throws CallNotSentException if the chain or the signer failed before anything was sent
   * @throws ChainException if the chain does not answer: the transaction may or may not have been
   *     mined
   * @throws IllegalStateException if there is no signer
   */
  public Receipt send(OperatorId contract, Bytes data) {
    return sender().submit(Optional.of(contract), data);
  }

  /** Creates a contract from its creation code; otherwise like {@link #send}. */
  public Receipt create(Bytes creationCode) {
    return sender().submit(Optional.empty(), creationCode);
  }

  private TransactionSender sender() {
    return sender.orElseThrow(
        () -> new IllegalStateException("this connection has no signing key"));
  }

  @Override
  public void close() {
    providers.close();
  }
}
