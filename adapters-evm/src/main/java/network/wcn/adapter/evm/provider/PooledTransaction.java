package network.wcn.adapter.evm.provider;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.Optional;
import network.wcn.adapter.evm.rpc.Hex;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import org.web3j.utils.Numeric;

/** A transaction that waits for a block, as a provider's transaction pool shows it. */
public record PooledTransaction(
    String hash,
    Optional<OperatorId> to,
    Bytes data,
    BigInteger value,
    BigInteger gasLimit,
    UnsignedTransaction.Fees fees) {

  /**
   * The last digits of our gas limits, which mark a transaction as ours. The mark is free, and is
   * recognised across machines.
   */
  private static final long MARK = 7_193;

  private static final long MARK_MODULUS = 10_000;

  /** Returns the greatest gas limit up to {@code gas} that marks a transaction as ours. */
  public static long markGasLimit(long gas) {
    return gas - Math.floorMod(gas - MARK, MARK_MODULUS);
  }

  /** Reads a transaction object of JSON-RPC; empty if there is none, or it is in a block. */
  static Optional<PooledTransaction> read(JsonNode json) {
    if (!json.isObject() || json.hasNonNull("blockNumber")) {
      return Optional.empty();
    }
    boolean isLegacy = !json.hasNonNull("maxFeePerGas");
    return Optional.of(
        new PooledTransaction(
            Hex.of(Hex.bytes(json.path("hash").textValue())),
            Optional.ofNullable(json.path("to").textValue()).map(OperatorId::parse),
            Hex.bytes(json.path("input").textValue()),
            number(json, "value"),
            number(json, "gas"),
            new UnsignedTransaction.Fees(
                number(json, isLegacy ? "gasPrice" : "maxPriorityFeePerGas"),
                number(json, isLegacy ? "gasPrice" : "maxFeePerGas"))));
  }

  private static BigInteger number(JsonNode json, String field) {
    return Numeric.decodeQuantity(json.path(field).asText());
  }

  /**
   * Returns whether this transaction transfers no value, and has our mark or makes the same call,
   * as one sent from a wallet may.
   */
  public boolean isReplaceableBy(Queries.Call call) {
    boolean isSameCall = to.equals(call.to()) && data.equals(call.data());
    return value.signum() == 0 && (isSameCall || gasLimit.longValue() % MARK_MODULUS == MARK);
  }
}
