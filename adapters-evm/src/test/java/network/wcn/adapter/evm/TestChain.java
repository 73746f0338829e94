package network.wcn.adapter.evm;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.wcn.adapter.evm.abi.EventAbi;
import network.wcn.adapter.evm.rpc.DirectRpc;
import network.wcn.adapter.evm.rpc.JsonRpc;
import network.wcn.adapter.evm.rpc.JsonRpcException;
import network.wcn.domain.Bytes;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.tck.chain.DevelopmentChain;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;

/** Runs a local blockchain for tests, and sends requests to it without the code under test. */
public final class TestChain implements AutoCloseable {
  static final Path ROOT = Path.of(System.getProperty("wcn.root", ".."));

  /** A whole block's worth, as a deployment of 256 operators needs it. */
  private static final long DEPLOYMENT_GAS = 30_000_000;

  /** Leaves room for several calls in a block. */
  private static final long CALL_GAS = 5_000_000;

  private final DevelopmentChain chain;
  private final JsonRpc rpc;

  private TestChain(DevelopmentChain chain) {
    this.chain = chain;
    this.rpc = new DirectRpc(chain.httpUrl());
  }

  static TestChain start(String... options) {
    return new TestChain(DevelopmentChain.start(ROOT, options));
  }

  /** What a call came to: the bytes it answered, or the bytes it was refused with. */
  record Answer(boolean isRevert, Bytes data) {
    static Answer ok(Bytes data) {
      return new Answer(false, data);
    }

    static Answer revert(Bytes data) {
      return new Answer(true, data);
    }
  }

  DevelopmentChain process() {
    return chain;
  }

  JsonNode rpc(String method, Object... parameters) {
    return rpc.call(method, parameters);
  }

  /** Calls without a transaction; {@code to} is absent for the creation of a contract. */
  Answer call(Optional<String> from, Optional<String> to, Bytes data) {
    Map<String, Object> call = new HashMap<>();
    from.ifPresent(account -> call.put("from", account));
    to.ifPresent(account -> call.put("to", account));
    call.put("data", hex(data));
    try {
      return Answer.ok(bytes(rpc("eth_call", call, "latest")));
    } catch (JsonRpcException e) {
      if (!e.isRevert()) {
        throw e;
      }
      return Answer.revert(e.revertData());
    }
  }

  Answer call(String to, Bytes data) {
    return call(Optional.empty(), Optional.of(to), data);
  }

  /** Hands a transaction of one of the chain's own accounts to it; answers the hash. */
  String send(String from, Optional<String> to, Bytes data) {
    Map<String, Object> transaction = new HashMap<>();
    transaction.put("from", from);
    to.ifPresent(account -> transaction.put("to", account));
    transaction.put("data", hex(data));
    transaction.put("gas", "0x" + Long.toHexString(to.isPresent() ? CALL_GAS : DEPLOYMENT_GAS));
    return rpc("eth_sendTransaction", transaction).asText();
  }

  void mineAt(long timestampSeconds) {
    rpc("evm_mine", timestampSeconds);
  }

  JsonNode receipt(String hash) {
    JsonNode receipt = rpc("eth_getTransactionReceipt", hash);
    if (receipt.isNull()) {
      throw new AssertionError("no receipt of " + hash);
    }
    return receipt;
  }

  public static Bytes bytes(JsonNode hex) {
    return Bytes.fromHex(hex.asText().substring(2));
  }

  static BigInteger number(JsonNode hex) {
    return Numeric.decodeQuantity(hex.asText());
  }

  static long small(JsonNode hex) {
    return number(hex).longValueExact();
  }

  /** Returns the cluster's event in an entry of a receipt's logs. */
  public static Optional<ContractEvent> event(JsonNode log, long timeSeconds) {
    return EventAbi.decode(
        log.path("topics").valueStream().map(TestChain::bytes).toList(),
        bytes(log.path("data")),
        () -> timeSeconds);
  }

  /** Returns the hash that names an event or error on chain. */
  public static Bytes keccak(String signature) {
    return Bytes.wrap(Hash.sha3(signature.getBytes(StandardCharsets.UTF_8)));
  }

  public static String hex(Bytes bytes) {
    return "0x" + bytes.toHex();
  }

  @Override
  public void close() {
    rpc.close();
    chain.close();
  }
}
