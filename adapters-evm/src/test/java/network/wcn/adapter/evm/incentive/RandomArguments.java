package network.wcn.adapter.evm.incentive;

import com.esaulpaugh.headlong.abi.ABIType;
import com.esaulpaugh.headlong.abi.AddressType;
import com.esaulpaugh.headlong.abi.ArrayType;
import com.esaulpaugh.headlong.abi.Tuple;
import com.esaulpaugh.headlong.abi.TupleType;
import com.esaulpaugh.headlong.abi.UnitType;
import java.lang.reflect.Array;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.Role;
import network.wcn.domain.incentive.Tokens;

/**
 * Makes arguments for any function from the types and names of its parameters. Values come from
 * small pools, so that calls often concern the same accounts, operators and epochs.
 */
final class RandomArguments {
  static final int PARTIES = 10;

  private final IncentiveChain chain;
  private final Random random;

  RandomArguments(IncentiveChain chain, Random random) {
    this.chain = chain;
    this.random = random;
  }

  Bytes call(ContractFunction function) {
    return call(function, Map.of());
  }

  /** Takes the arguments that {@code given} has by their names, and draws the others. */
  Bytes call(ContractFunction function, Map<String, Object> given) {
    Object[] arguments = new Object[function.parameters().size()];
    for (int i = 0; i < arguments.length; i++) {
      String name = function.parameters().get(i);
      arguments[i] = given.getOrDefault(name, value(function.abi().getInputs().get(i), name));
    }
    return Bytes.wrap(function.abi().encodeCall(Abi.tuple(arguments)).array());
  }

  <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  int party() {
    return random.nextInt(PARTIES);
  }

  private Object value(ABIType<?> type, String name) {
    return switch (type) {
      case TupleType<?> tuple ->
          Tuple.from(
              IntStream.range(0, tuple.size()).mapToObj(i -> value(tuple.get(i), "")).toArray());
      case ArrayType<?, ?, ?> array when array.isString() -> "text";
      case ArrayType<?, ?, ?> _ when name.equals("role") ->
          oneOf(List.of(Role.values())).id().toArray();
      case ArrayType<?, ?, ?> array -> array(array, name);
      case AddressType _ -> Abi.addresses(List.of(address(name)))[0];
      case UnitType<?> unit ->
          unit.decode(Abi.encode("(uint256)", number(name).and(unit.maxValue())).toArray());
      default -> (byte) random.nextInt();
    };
  }

  private Object array(ArrayType<?, ?, ?> type, String name) {
    int length = type.getLength() < 0 ? random.nextInt(1, 3) : type.getLength();
    Object array = Array.newInstance(type.clazz().getComponentType(), length);
    for (int i = 0; i < length; i++) {
      Array.set(array, i, value(type.getElementType(), name));
    }
    return array;
  }

  private OperatorId address(String name) {
    return switch (random.nextInt(12)) {
      case 0 -> OperatorId.ZERO;
      case 1 -> chain.address(oneOf(List.of(IncentiveContract.values())));
      default ->
          name.matches("operator.*|clusterAddress")
              ? OpenChain.operator(party())
              : OpenChain.owner(party());
    };
  }

  private BigInteger number(String name) {
    if (random.nextInt(12) == 0) {
      return oneOf(
          List.of(BigInteger.ZERO, BigInteger.ONE.shiftLeft(256).subtract(BigInteger.ONE)));
    }
    return switch (name) {
      case "amount" -> Tokens.wei(oneOf(List.of(1, 1_000, 100_000)));
      case "duration" -> Abi.big(oneOf(List.of(4, 52, 104)) * Epoch.WEEK_SECONDS);
      case "unlockTime" ->
          Abi.big(chain.now() + oneOf(List.of(1, 2, 90, 104)) * Epoch.WEEK_SECONDS);
      case "time" -> Abi.big(chain.now() - random.nextInt(3) * Epoch.WEEK_SECONDS);
      case "epoch", "epochs", "firstEpoch", "lastEpoch" ->
          Abi.big(Epoch.at(chain.now()).number() - random.nextInt(1, 3));
      default -> Abi.big(random.nextInt(PARTIES));
    };
  }
}
