package network.wcn.wire.onchain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.Labels;
import network.wcn.domain.membership.ContractMigration;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.SlotMask;
import network.wcn.domain.membership.key.ClusterKeyCheck;
import network.wcn.domain.membership.key.ClusterKeyCheck.Verdict;
import org.junit.jupiter.api.Test;

/** Checks with real encryption how right and wrong cluster keys are told apart. Nothing is sent. */
class ClusterKeyCheckTest {
  private static final ClusterKey KEY = key(0);
  private static final int WRONG_KEYS = 100;

  /** Addresses with nothing in common, so that they tell nothing of the key. */
  private static NodeEndpoint scattered(int number) {
    return node(number, (20 + number) + ".1.2.3", Optional.empty());
  }

  private static ClusterKey key(int number) {
    return ClusterKey.parse("%064x".formatted(number));
  }

  private static PeerId peer(int number) {
    return PeerId.ofEd25519(key(number).secretBytes());
  }

  private static NodeEndpoint node(int number, String address, Optional<String> inner) {
    return new NodeEndpoint(
        peer(number), Ipv4Address.parse(address), inner.map(Ipv4Address::parse), 3010, 3011);
  }

  private static NodeOperator operator(int slot, IntFunction<NodeEndpoint> nodes) {
    OperatorId id = OperatorId.parse("%040x".formatted(slot + 1));
    List<NodeEndpoint> both = List.of(nodes.apply(2 * slot), nodes.apply(2 * slot + 1));
    return new NodeOperator(id, "operator", both, List.of());
  }

  /** Returns five operators; {@code checkKey} has the key of each one's check value, if any. */
  private static ContractView view(
      IntFunction<NodeEndpoint> nodes, IntFunction<Optional<ClusterKey>> checkKey) {
    List<Optional<OperatorEntry>> slots = new ArrayList<>();
    for (int slot = 0; slot < 5; slot++) {
      NodeOperator operator = operator(slot, nodes);
      Bytes data =
          checkKey
              .apply(slot)
              .map(key -> new OperatorDataCodec(key).encodeWithKeyCheck(operator, 4_096))
              .orElseGet(() -> new OperatorDataCodec(KEY).encode(operator));
      slots.add(Optional.of(new OperatorEntry(operator.id(), data)));
    }
    KeyspaceSpec keyspace = new KeyspaceSpec(SlotMask.EMPTY, 0);
    return new ContractView(
        OperatorId.ZERO,
        SettingsCodec.encode(NetworkSettings.DEFAULTS),
        slots,
        List.of(keyspace, keyspace),
        0,
        new ContractMigration(0, 0, 0, SlotMask.EMPTY),
        Optional.empty(),
        BigInteger.ONE);
  }

  private static ContractView withoutCheckValues(IntFunction<NodeEndpoint> nodes) {
    return view(nodes, _ -> Optional.empty());
  }

  private static Verdict verdictOn(ContractView view, ClusterKey key, Ipv4Address... known) {
    return ClusterKeyCheck.verdictOn(view, new OnChainData(key), Set.of(known));
  }

  private static Set<Verdict> ofWrongKeys(ContractView view, Ipv4Address... known) {
    return IntStream.rangeClosed(1, WRONG_KEYS)
        .mapToObj(number -> verdictOn(view, key(number), known))
        .collect(Collectors.toSet());
  }

  @Test
  void checkValuesDecide() {
    ContractView view = view(ClusterKeyCheckTest::scattered, _ -> Optional.of(KEY));

    assertEquals(Verdict.RIGHT, verdictOn(view, KEY));
    assertEquals(Set.of(Verdict.WRONG), ofWrongKeys(view));
  }

  @Test
  void oneKnownAddressConfirmsTheRightKeyOnly() {
    ContractView view = withoutCheckValues(ClusterKeyCheckTest::scattered);
    Ipv4Address known = scattered(3).address();

    assertEquals(Verdict.RIGHT, verdictOn(view, KEY, known));
    assertFalse(ofWrongKeys(view, known).contains(Verdict.RIGHT));
  }

  @Test
  void privateAddressesDecide() {
    ContractView view =
        withoutCheckValues(
            number -> node(number, (20 + number) + ".1.2.3", Optional.of("10." + number + ".0.1")));

    assertEquals(Verdict.RIGHT, verdictOn(view, KEY));
    assertEquals(Set.of(Verdict.WRONG), ofWrongKeys(view));
  }

  @Test
  void neighbouringAddressesConfirmTheRightKeyOnlyAlsoBehindATunnel() {
    ContractView view =
        withoutCheckValues(number -> node(number, "203.0.113." + number, Optional.empty()));

    assertEquals(Verdict.RIGHT, verdictOn(view, KEY, Ipv4Address.parse("127.0.0.1")));
    assertFalse(ofWrongKeys(view).contains(Verdict.RIGHT));
  }

  @Test
  void nodesThatShareAPeerIdAndAnAddressConfirmNothing() {
    ContractView view = withoutCheckValues(number -> scattered(number / 2));

    assertEquals(Verdict.UNKNOWN, verdictOn(view, KEY));
  }

  @Test
  void oneOperatorCannotMakeTheRightKeyLookWrong() {
    ContractView view =
        view(ClusterKeyCheckTest::scattered, slot -> Optional.of(key(9)).filter(_ -> slot == 0));

    assertEquals(Verdict.UNKNOWN, verdictOn(view, KEY));
  }

  @Test
  void anAddressThatIsNotListedDoesNotMakeTheRightKeyWrong() {
    ContractView view = withoutCheckValues(ClusterKeyCheckTest::scattered);

    assertEquals(Verdict.UNKNOWN, verdictOn(view, KEY, Ipv4Address.parse("203.0.113.9")));
  }

  @Test
  void operatorsInTheSameDataCentresConfirmTheRightKeyOnly() {
    ContractView view =
        withoutCheckValues(number ->
            node(
                number, (number % 2 == 0 ? "192.0.2." : "198.51.100.") + number, Optional.empty()));

    assertEquals(Verdict.RIGHT, verdictOn(view, KEY));
    assertFalse(ofWrongKeys(view).contains(Verdict.RIGHT));
  }

  @Test
  void onePairOfNeighboursAmongTenAddressesMayBeChance() {
    ContractView view =
        withoutCheckValues(
            number -> number == 9 ? node(9, "20.1.9.9", Optional.empty()) : scattered(number));

    assertEquals(Verdict.UNKNOWN, verdictOn(view, KEY));
  }

  @Test
  void aPublicAddressThatIsRepeatedAsThePrivateOneSaysNothing() {
    ContractView view =
        withoutCheckValues(number -> {
          String address = scattered(number).address().toString();
          return node(number, address, Optional.of(address));
        });

    assertEquals(Verdict.UNKNOWN, verdictOn(view, KEY));
  }

  @Test
  void aMinorityCannotMakeTheRightKeyWrong() {
    ContractView withOtherKey =
        view(ClusterKeyCheckTest::scattered, slot -> Optional.of(key(9)).filter(_ -> slot < 2));
    ContractView withOddAddresses =
        withoutCheckValues(number ->
            number == 0 || number == 2
                ? node(number, (240 + number) + ".0.0.1", Optional.empty())
                : scattered(number));

    assertEquals(Verdict.DISPUTED, verdictOn(withOtherKey, KEY));
    assertEquals(Verdict.DOUBTFUL, verdictOn(withOddAddresses, KEY));
    assertEquals(Verdict.RIGHT, verdictOn(withOtherKey, KEY, scattered(9).address()));
  }

  @Test
  void anOperatorsOwnDataDoesNotConfirmTheWrongKeyThatWroteIt() {
    ContractView view =
        view(ClusterKeyCheckTest::scattered, slot -> Optional.of(slot == 0 ? key(9) : KEY));

    assertEquals(Verdict.WRONG, verdictOn(view, key(9), scattered(0).address()));
  }

  @Test
  void aCheckValueChangesNothingElseAndIsLeftOutIfItDoesNotFit() {
    OperatorDataCodec codec = new OperatorDataCodec(KEY);
    for (Labels labels : List.of(Labels.NONE, new Labels("eu", "Acme"))) {
      NodeOperator operator = operator(0, ClusterKeyCheckTest::scattered).withLabels(labels);
      Bytes plain = codec.encode(operator);
      Bytes checked = codec.encodeWithKeyCheck(operator, plain.size() + 7);

      assertEquals(plain.concat(Bytes.fromHex("ff4b3120e267f1")), checked);
      assertEquals(operator, codec.decode(operator.id(), checked));
      assertEquals(plain, codec.encodeWithKeyCheck(operator, plain.size() + 6));
    }
  }
}
