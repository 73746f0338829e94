package network.wcn.adapter.evm.provider;

import static org.web3j.protocol.core.DefaultBlockParameterName.LATEST;
import static org.web3j.protocol.core.DefaultBlockParameterName.PENDING;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import network.wcn.adapter.evm.rpc.Hex;
import network.wcn.adapter.evm.rpc.JsonRpcException;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.DefaultBlockParameterNumber;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.methods.request.EthFilter;
import org.web3j.protocol.core.methods.request.Transaction;
import org.web3j.protocol.core.methods.response.EthBlock;
import org.web3j.protocol.core.methods.response.EthEstimateGas;
import org.web3j.protocol.core.methods.response.EthGasPrice;
import org.web3j.protocol.core.methods.response.EthGetBalance;
import org.web3j.protocol.core.methods.response.EthGetTransactionCount;
import org.web3j.protocol.core.methods.response.EthMaxPriorityFeePerGas;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * Builds all queries that this adapter sends to providers: web3j's requests, with results in our
 * types.
 */
public final class Queries {
  /**
   * Only builds requests, which {@link Providers} sends, so it has no service and starts no thread.
   */
  private static final Web3j ETH =
      Web3j.build(null, 0, Executors.newSingleThreadScheduledExecutor());

  /** A transaction in a block, which may have failed. */
  public record Outcome(boolean isSuccess, Receipt receipt) {}

  /** The input of a call or a gas estimate. An empty {@code to} creates a contract. */
  public record Call(Optional<OperatorId> from, Optional<OperatorId> to, Bytes data) {
    public static Call of(OperatorId contract, Bytes data) {
      return new Call(Optional.empty(), Optional.of(contract), data);
    }

    private Transaction request() {
      return Transaction.createEthCallTransaction(
          from.map(OperatorId::toString).orElse(null),
          to.map(OperatorId::toString).orElse(null),
          Hex.of(data));
    }
  }

  private Queries() {}

  static Query<Long> chainId() {
    return Query.of(ETH.ethChainId(), answer -> answer.getChainId().longValueExact());
  }

  public static Query<Long> blockNumber() {
    return Query.of(ETH.ethBlockNumber(), answer -> answer.getBlockNumber().longValueExact());
  }

  public static Query<Block> head() {
    return Query.of(ETH.ethGetBlockByNumber(LATEST, false), answer -> block(answer.getBlock()));
  }

  /** Queries the newest block that will not be reorganised. A {@code safe} block still can be. */
  public static Query<Optional<Block>> finalizedHead() {
    return Query.of(
        ETH.ethGetBlockByNumber(DefaultBlockParameterName.FINALIZED, false),
        answer -> Optional.ofNullable(answer.getBlock()).map(Queries::block));
  }

  /** Queries a block; the result is empty if the provider does not have it. */
  public static Query<Optional<Block>> block(long number) {
    return Query.of(
        ETH.ethGetBlockByNumber(at(number), false),
        answer -> Optional.ofNullable(answer.getBlock()).map(Queries::block));
  }

  private static Block block(EthBlock.Block block) {
    return new Block(
        block.getNumber().longValueExact(),
        Hex.bytes(block.getHash()),
        block.getTimestamp().longValueExact());
  }

  /** Queries a block for the hash of the account's transaction with this nonce. */
  public static Query<Optional<String>> transactionIn(
      long block, OperatorId from, BigInteger nonce) {
    return Query.of(
        ETH.ethGetBlockByNumber(at(block), true),
        answer ->
            answer.getBlock().getTransactions().stream()
                .map(EthBlock.TransactionObject.class::cast)
                .filter(each -> OperatorId.parse(each.getFrom()).equals(from))
                .filter(each -> each.getNonce().equals(nonce))
                .map(each -> Hex.of(Hex.bytes(each.getHash())))
                .findFirst());
  }

  public static Query<BigInteger> baseFee() {
    return Query.of(
        ETH.ethGetBlockByNumber(LATEST, false), answer -> answer.getBlock().getBaseFeePerGas());
  }

  public static Query<BigInteger> priorityFee() {
    return Query.of(
        ETH.ethMaxPriorityFeePerGas(), EthMaxPriorityFeePerGas::getMaxPriorityFeePerGas);
  }

  public static Query<BigInteger> gasPrice() {
    return Query.of(ETH.ethGasPrice(), EthGasPrice::getGasPrice);
  }

  public static Query<BigInteger> balance(OperatorId account) {
    return Query.of(ETH.ethGetBalance(account.toString(), LATEST), EthGetBalance::getBalance);
  }

  public static Query<Bytes> code(OperatorId address) {
    return Query.of(
        ETH.ethGetCode(address.toString(), LATEST), answer -> Hex.bytes(answer.getCode()));
  }

  /** Queries the account's next nonce, counting pending transactions. */
  public static Query<BigInteger> pendingNonce(OperatorId account) {
    return nonce(account, PENDING);
  }

  /** Queries the account's next nonce after a block, by default the newest. */
  public static Query<BigInteger> nonce(OperatorId account, OptionalLong block) {
    return nonce(account, at(block));
  }

  private static Query<BigInteger> nonce(OperatorId account, DefaultBlockParameter block) {
    return Query.of(
        ETH.ethGetTransactionCount(account.toString(), block),
        EthGetTransactionCount::getTransactionCount);
  }

  /** Returns alternative queries for a transaction in the pool. Neither method is standard. */
  public static List<Query<Optional<PooledTransaction>>> pooled(OperatorId from, BigInteger nonce) {
    return List.of(
        Query.ofJson("txpool_contentFrom", List.of(from.toString()))
            .map(pool -> PooledTransaction.read(pool.findPath(nonce.toString()))),
        Query.ofJson("eth_getTransactionBySenderAndNonce", List.of(from.toString(), Hex.of(nonce)))
            .map(PooledTransaction::read));
  }

  /** Runs a call on the state after a block, by default the newest. A revert causes no failover. */
  public static Query<Bytes> call(Call call, OptionalLong block) {
    return Query.of(ETH.ethCall(call.request(), at(block)), answer -> Hex.bytes(answer.getValue()))
        .acceptingErrors(JsonRpcException::isRevert);
  }

  /**
   * Estimates gas on the state after a block. A revert or an invalid transaction causes no
   * failover.
   */
  public static Query<BigInteger> estimateGas(Call call, long block) {
    // web3j's own method cannot name the block.
    List<Object> parameters = List.of(call.request(), at(block));
    return Query.of(
            new Request<>("eth_estimateGas", parameters, null, EthEstimateGas.class),
            EthEstimateGas::getAmountUsed)
        .acceptingErrors(error -> error.isRevert() || error.isInvalidTransaction());
  }

  /** Submits a signed transaction. An error about the transaction itself causes no failover. */
  public static Query<Bytes> send(Bytes signed) {
    return Query.of(
            ETH.ethSendRawTransaction(Hex.of(signed)),
            answer -> Hex.bytes(answer.getTransactionHash()))
        .acceptingErrors(error -> error.isPoolConflict() || error.isInvalidTransaction());
  }

  /**
   * Queries a transaction's outcome; the result is empty while the provider knows no block with it.
   * The error that the provider is still indexing causes no failover.
   */
  public static Query<Optional<Outcome>> outcome(String hash) {
    return Query.of(
            ETH.ethGetTransactionReceipt(hash),
            answer ->
                answer.getTransactionReceipt().filter(Queries::isInBlock).map(Queries::outcome))
        .acceptingErrors(JsonRpcException::isIndexing);
  }

  /**
   * Returns whether the receipt's block exists. With Flashblocks (preconfirmations), a receipt
   * comes before its block, and has a block hash of zeros until then.
   */
  private static boolean isInBlock(TransactionReceipt receipt) {
    return receipt.getBlockNumberRaw() != null
        && receipt.getBlockHash() != null
        && !receipt.getBlockHash().matches("0x0*");
  }

  /** Like {@link #outcome(String)}, but searches the receipts of a whole block. */
  public static Query<Optional<Outcome>> outcomeIn(long block, String hash) {
    return Query.of(
        ETH.ethGetBlockReceipts(at(block)),
        answer ->
            answer.getBlockReceipts().orElse(List.of()).stream()
                .filter(receipt -> hash.equalsIgnoreCase(receipt.getTransactionHash()))
                .map(Queries::outcome)
                .findFirst());
  }

  private static Outcome outcome(TransactionReceipt receipt) {
    return new Outcome(
        receipt.getStatus() != null && receipt.isStatusOK(),
        new Receipt(
            Hex.of(Hex.bytes(receipt.getTransactionHash())),
            receipt.getBlockNumber().longValueExact(),
            receipt.getGasUsed().longValueExact(),
            Optional.ofNullable(receipt.getContractAddress()).map(OperatorId::parse),
            logs(receipt.getLogs())));
  }

  /**
   * Searches the blocks {@code from} to {@code to}. The error that the range is too large causes no
   * failover.
   */
  static Query<List<EventLog>> logs(OperatorId contract, long from, long to) {
    return Query.of(
            ETH.ethGetLogs(new EthFilter(at(from), at(to), contract.toString())),
            answer -> logs(answer.getLogs().stream().map(Log.class::cast).toList()))
        .acceptingErrors(JsonRpcException::isRangeTooLarge);
  }

  private static List<EventLog> logs(List<Log> logs) {
    return logs.stream()
        .filter(log -> !log.isRemoved())
        .map(log ->
            new EventLog(
                OperatorId.parse(log.getAddress()),
                log.getTopics().stream().map(Hex::bytes).toList(),
                Hex.bytes(log.getData()),
                log.getBlockNumber().longValueExact()))
        .toList();
  }

  private static DefaultBlockParameter at(long block) {
    return new DefaultBlockParameterNumber(block);
  }

  private static DefaultBlockParameter at(OptionalLong block) {
    return block.isPresent() ? at(block.getAsLong()) : LATEST;
  }
}
