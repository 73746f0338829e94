package network.wcn.adapter.evm.incentive;

import com.esaulpaugh.headlong.abi.Tuple;
import com.esaulpaugh.headlong.abi.TupleType;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.util.function.Function;
import network.wcn.adapter.evm.EvmConnection;
import network.wcn.adapter.evm.rpc.RevertException;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.port.cluster.ChainException;

/** Calls the functions of one contract without transactions, and decodes their answers. */
final class ContractReader {
  private static final String UPGRADE_ADVICE =
      ". If it is from an earlier release, run wcn admin incentives upgrade, or in an open network"
          + " wcn governance propose upgrade";

  private final EvmConnection chain;
  private final OperatorId address;

  ContractReader(EvmConnection chain, OperatorId address) {
    this.chain = chain;
    this.address = address;
  }

  OperatorId address() {
    return address;
  }

  BigInteger readBigInteger(String signature, Object... arguments) {
    return read("(uint256)", answer -> answer.<BigInteger>get(0), signature, arguments);
  }

  long readLong(String signature, Object... arguments) {
    return read("(uint256)", answer -> Abi.number(answer, 0), signature, arguments);
  }

  boolean readBoolean(String signature, Object... arguments) {
    return read("(bool)", answer -> answer.<Boolean>get(0), signature, arguments);
  }

  /**
   * Returns whether the contract implements a function. Only for telling our contracts from
   * WalletConnect's, and for what an upgrade of older contracts has to read.
   */
  boolean supports(String signature, Object... arguments) {
    try {
      return !chain.call(address, Abi.call(signature, arguments)).isEmpty();
    } catch (RevertException _) {
      return false;
    }
  }

  OperatorId readAddress(String signature, Object... arguments) {
    return read("(address)", answer -> Abi.account(answer, 0), signature, arguments);
  }

  /** Returns the address to which the contract pays an account's rewards. */
  OperatorId recipient(OperatorId account) {
    OperatorId named = readAddress("recipient(address)", account);
    return named.isZero() ? account : named;
  }

  /** Calls a function that returns an address, and returns a reader for the contract there. */
  ContractReader follow(String signature) {
    return new ContractReader(chain, readAddress(signature));
  }

  /** Simulates a transaction of {@code sender}, and returns the number that it would return. */
  BigInteger preview(OperatorId sender, String signature, Object... arguments) {
    try {
      Bytes answer = chain.callAs(sender, address, Abi.call(signature, arguments));
      return decode(answer, "(uint256)", tuple -> tuple.<BigInteger>get(0), signature);
    } catch (RevertException reverted) {
      throw Abi.toException(reverted);
    }
  }

  /**
   * Calls a function, decodes its result as {@code types}, and converts that with {@code convert}.
   */
  <T> T read(String types, Function<Tuple, T> convert, String signature, Object... arguments) {
    try {
      return decode(chain.call(address, Abi.call(signature, arguments)), types, convert, signature);
    } catch (RevertException reverted) {
      throw new ChainException(noAnswerTo(signature) + UPGRADE_ADVICE, reverted);
    }
  }

  private <T> T decode(Bytes answer, String types, Function<Tuple, T> convert, String signature) {
    if (answer.isEmpty()) {
      throw new ChainException(
          "there is no contract at " + address + " on chain " + chain.chainId());
    }
    try {
      return convert.apply(TupleType.parse(types).decode(answer.toArray()));
    } catch (IllegalArgumentException | ArithmeticException | BufferUnderflowException e) {
      throw new ChainException(noAnswerTo(signature), e);
    }
  }

  private String noAnswerTo(String signature) {
    return "the contract at "
        + address
        + " is not the expected one: it has no answer to "
        + signature;
  }
}
