package network.wcn.adapter.evm.abi;

import com.esaulpaugh.headlong.abi.Address;
import com.esaulpaugh.headlong.abi.Function;
import com.esaulpaugh.headlong.abi.Tuple;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractMigration;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.SlotMask;
import network.wcn.wire.MalformedMessageException;

/**
 * Encodes calls to the cluster's smart contract and decodes its answers.
 *
 * @see "docs/internals/contract.md#the-view"
 */
public final class ContractAbi {
  static final String SETTINGS = "(uint16,uint8,bytes)";
  static final String OPERATOR = "(address,bytes)";
  static final String KEYSPACE = "(uint256,uint8)";

  private static final String MIGRATION = "(uint64,uint64,uint64,uint256)";
  private static final String VIEW =
      "(address,%s,uint128,uint64,%s[],%s[2],%s,address)"
          .formatted(SETTINGS, OPERATOR, KEYSPACE, MIGRATION);
  private static final Function GET_VIEW = new Function("getView()", "(" + VIEW + ")");
  private static final Function VERSION = new Function("version()", "(uint128)");

  private ContractAbi() {}

  /** Returns the calldata of a call of the function with this signature. */
  public static Bytes encode(String signature, Object... arguments) {
    return Bytes.wrap(new Function(signature).encodeCallWithArgs(arguments).array());
  }

  /** Returns the calldata of {@code call}. */
  public static Bytes encode(ContractCall call) {
    return switch (call) {
      case ContractCall.StartMigration(KeyspaceSpec target) ->
          encode(
              "startMigration(" + KEYSPACE + ")",
              Tuple.of(target.operators().bits(), target.replicationStrategy()));
      case ContractCall.ForceMigration(KeyspaceSpec target) ->
          encode(
              "forceMigration(" + KEYSPACE + ")",
              Tuple.of(target.operators().bits(), target.replicationStrategy()));
      case ContractCall.CompleteMigration(long id) ->
          encode("completeMigration(uint64)", unsigned(id));
      case ContractCall.AbortMigration(long id) -> encode("abortMigration(uint64)", unsigned(id));
      case ContractCall.AddNodeOperator(OperatorEntry operator) ->
          encode("addNodeOperator(" + OPERATOR + ")", tuple(operator));
      case ContractCall.UpdateNodeOperatorData(OperatorId id, Bytes data) ->
          encode("updateNodeOperatorData(address,bytes)", address(id), data.toArray());
      case ContractCall.RemoveNodeOperator(OperatorId id) ->
          encode("removeNodeOperator(address)", address(id));
      case ContractCall.SetMaintenance(boolean active) -> encode("setMaintenance(bool)", active);
      case ContractCall.UpdateSettings(ContractSettings settings) ->
          encode("updateSettings(" + SETTINGS + ")", tuple(settings));
      case ContractCall.TransferOwnership(OperatorId newOwner) ->
          encode("transferOwnership(address)", address(newOwner));
      case ContractCall.AcceptOwnership() -> encode("acceptOwnership()");
      case ContractCall.RenounceOwnership() -> encode("renounceOwnership()");
    };
  }

  /** Returns the calldata that a proxy's constructor passes to a new contract. */
  public static Bytes encode(Genesis genesis) {
    return encode(
        "initialize(" + SETTINGS + "," + OPERATOR + "[])",
        tuple(genesis.settings()),
        genesis.operators().stream().map(ContractAbi::tuple).toArray(Tuple[]::new));
  }

  /**
   * Returns the calldata that initializes a new proxy of the loader with settings but no operators.
   */
  public static Bytes beginLoading(ContractSettings settings) {
    return encode("begin(" + SETTINGS + ")", tuple(settings));
  }

  /** Returns the calldata that gives the loader the operators from {@code firstSlot} on. */
  public static Bytes load(int firstSlot, List<OperatorEntry> operators) {
    return encode(
        "load(uint8," + OPERATOR + "[])",
        firstSlot,
        operators.stream().map(ContractAbi::tuple).toArray(Tuple[]::new));
  }

  /** Returns the calldata that replaces the loader by the contract's code. */
  public static Bytes finishLoading(OperatorId implementation) {
    return encode("finish(address)", address(implementation));
  }

  public static Bytes getView() {
    return Bytes.wrap(GET_VIEW.selector());
  }

  public static Bytes version() {
    return Bytes.wrap(VERSION.selector());
  }

  /**
   * Reads the answer to getView().
   *
   * @throws MalformedMessageException if {@code answer} is not a view
   */
  public static ContractView decodeView(Bytes answer) {
    return checked(() -> view(GET_VIEW.decodeReturn(answer.unsafeArray(), 0)));
  }

  /**
   * Reads the answer to version().
   *
   * @throws MalformedMessageException if {@code answer} is not a version
   */
  public static BigInteger decodeVersion(Bytes answer) {
    return checked(() -> VERSION.decodeReturn(answer.unsafeArray(), 0));
  }

  /** Runs {@code decoding}, and reports the ABI library's exceptions as a malformed message. */
  static <T> T checked(Supplier<T> decoding) {
    try {
      return decoding.get();
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      throw new MalformedMessageException("the contract's ABI does not allow this answer", e);
    }
  }

  private static ContractView view(Tuple view) {
    OperatorId owner = operatorId(view.get(0));
    ContractSettings settings = settings(view.get(1));
    BigInteger version = view.get(2);
    long keyspaceVersion = unsigned(view.get(3));
    Tuple[] slots = view.get(4);
    Tuple[] keyspaces = view.get(5);
    Tuple migration = view.get(6);
    OperatorId maintenanceHolder = operatorId(view.get(7));
    return new ContractView(
        owner,
        settings,
        Arrays.stream(slots).map(ContractAbi::slot).toList(),
        Arrays.stream(keyspaces).map(ContractAbi::keyspace).toList(),
        keyspaceVersion,
        new ContractMigration(
            unsigned(migration.get(0)),
            unsigned(migration.get(1)),
            unsigned(migration.get(2)),
            new SlotMask(migration.get(3))),
        Optional.of(maintenanceHolder).filter(holder -> !holder.isZero()),
        version);
  }

  /** Reads a slot. It is empty if it has the zero address and no data. */
  private static Optional<OperatorEntry> slot(Tuple slot) {
    return Optional.of(operator(slot))
        .filter(entry -> !entry.id().isZero() || !entry.data().isEmpty());
  }

  static ContractSettings settings(Tuple settings) {
    return new ContractSettings(settings.get(0), settings.get(1), Bytes.wrap(settings.get(2)));
  }

  static KeyspaceSpec keyspace(Tuple keyspace) {
    return new KeyspaceSpec(new SlotMask(keyspace.get(0)), keyspace.get(1));
  }

  static List<OperatorEntry> operators(Tuple[] operators) {
    return Arrays.stream(operators).map(ContractAbi::operator).toList();
  }

  private static OperatorEntry operator(Tuple operator) {
    return new OperatorEntry(operatorId(operator.get(0)), Bytes.wrap(operator.get(1)));
  }

  static OperatorId operatorId(Address address) {
    return OperatorId.parse(address.toString());
  }

  static Address address(OperatorId id) {
    return Address.wrap(Address.toChecksumAddress(id.toString()));
  }

  private static Tuple tuple(OperatorEntry operator) {
    return Tuple.of(address(operator.id()), operator.data().toArray());
  }

  private static Tuple tuple(ContractSettings settings) {
    return Tuple.of(
        settings.maxOperatorDataBytes(), settings.minOperators(), settings.extra().toArray());
  }

  /** Returns the bits of an unsigned 64-bit number as a {@code long}. */
  static long unsigned(BigInteger number) {
    return number.longValue();
  }

  private static BigInteger unsigned(long number) {
    return new BigInteger(Long.toUnsignedString(number));
  }
}
