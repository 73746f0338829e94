package network.wcn.app.oracle.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.incentive.AdmissionRules;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.NetworkKey;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.OperatorRegistry;
import network.wcn.domain.incentive.OracleQuorum;
import network.wcn.domain.incentive.RegisteredOperator;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.open.Exit;
import network.wcn.domain.open.Progress;
import network.wcn.domain.open.Roster;
import network.wcn.domain.open.Standing;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.incentive.IncentiveRefusedException;
import network.wcn.port.metrics.Metrics;
import network.wcn.wire.onchain.OnChainData;
import network.wcn.wire.onchain.OperatorDataCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** For which candidates an oracle vouches. The probation is a minute, so two rounds are enough. */
class ExaminerTest {
  private static final ClusterKey KEY = new ClusterKey(Bytes.fromHex("05".repeat(32)));
  private static final AdmissionRules RULES =
      new AdmissionRules(Duration.ofMinutes(1), Duration.ofDays(1), 1, 0);
  private static final long APPLIED_AT = 1_000;
  private static final long PROBATION_END = APPLIED_AT + 60;
  private static final Standing CANDIDATE = standing(7, APPLIED_AT, node(70), node(71));

  private Standing member = standing(1, 0, node(10), node(11));
  private final List<IncentiveCall> sent = new ArrayList<>();
  private final Set<NodeEndpoint> called = ConcurrentHashMap.newKeySet();
  private volatile Function<NodeEndpoint, Optional<OperatorId>> answers =
      _ -> Optional.of(TestCluster.OWNER);
  private final Examiner examiner =
      new Examiner(
          call -> {
            if (sent.contains(call)) {
              throw new IncentiveRefusedException(IncentiveError.UNCHANGED_STATE.with());
            }
            sent.add(call);
            return new CallReceipt("0x", 0);
          },
          new OnChainData(KEY),
          node -> {
            called.add(node);
            return answers.apply(node);
          },
          Metrics.none());

  private static NodeEndpoint node(int number) {
    return node(number, "203.0.113." + number);
  }

  private static NodeEndpoint node(int number, String address) {
    PeerId peer = PeerId.ofEd25519(Bytes.fromHex("%02x".formatted(number).repeat(32)));
    return new NodeEndpoint(peer, Ipv4Address.parse(address), Optional.empty(), 1, 2);
  }

  private static Standing standing(int id, long appliedAt, NodeEndpoint... nodes) {
    OperatorId address = TestCluster.operator(id);
    Bytes data =
        new OperatorDataCodec(KEY)
            .encode(new NodeOperator(address, "name", List.of(nodes), List.of()));
    return new Standing(
        new OperatorEntry(address, data),
        id,
        address,
        BigInteger.TEN,
        false,
        10_000,
        Exit.NONE,
        0,
        appliedAt,
        List.of());
  }

  /** Operator 7 has the key of node 70 as its network key, and so on. */
  private static RegisteredOperator registered(int id) {
    var key = new NetworkKey(node(10 * id).peerId().publicKey().orElseThrow());
    return new RegisteredOperator(
        id, TestCluster.operator(id), TestCluster.operator(id), key, 0, 1, 0);
  }

  private void rounds(int count, long now, Standing... candidates) {
    var roster =
        new Roster(
            now,
            TestCluster.view().contract(),
            RULES,
            new Progress(0, 0, 0, new Epoch(0), 0),
            List.of(member),
            List.of(candidates),
            BigInteger.ONE,
            OracleQuorum.ONE,
            false);
    var registry =
        new OperatorRegistry(
            IntStream.range(1, 10).mapToObj(ExaminerTest::registered).toList(), Set.of());
    for (int i = 0; i < count; i++) {
      examiner.examine(roster, registry);
    }
  }

  private void assertVouchedForTheCandidate() {
    assertEquals(List.of(new OpenCall.Vouch(CANDIDATE.address(), CANDIDATE.id())), sent);
  }

  @Test
  void itVouchesOnceWhenTheProbationHasEnded() {
    rounds(5, PROBATION_END - 1, CANDIDATE);
    assertEquals(List.of(), sent);

    rounds(3, PROBATION_END, CANDIDATE);
    assertVouchedForTheCandidate();
  }

  @Test
  void aVouchThatAReorganisationUndidIsSentAgain() {
    rounds(2, PROBATION_END, CANDIDATE);
    assertVouchedForTheCandidate();
    sent.clear();

    rounds(1, PROBATION_END, CANDIDATE);

    assertVouchedForTheCandidate();
  }

  @Test
  void aProbationThatItDidNotWatchDoesNotCount() {
    rounds(1, PROBATION_END, CANDIDATE);

    assertEquals(List.of(), sent);
  }

  @Test
  void eachRoundWithASilentNodeTakesNineteenGoodOnes() {
    answers = node -> Optional.of(TestCluster.OWNER).filter(_ -> !node.equals(node(71)));
    rounds(1, PROBATION_END, CANDIDATE);
    answers = _ -> Optional.of(TestCluster.OWNER);
    rounds(18, PROBATION_END, CANDIDATE);
    assertEquals(List.of(), sent);

    rounds(1, PROBATION_END, CANDIDATE);
    assertVouchedForTheCandidate();
  }

  @Test
  void roundsInWhichNoMemberAnswersCostNothing() {
    answers = _ -> Optional.empty();
    rounds(10, PROBATION_END, CANDIDATE);
    answers = _ -> Optional.of(TestCluster.OWNER);
    rounds(2, PROBATION_END, CANDIDATE);

    assertVouchedForTheCandidate();
  }

  @Test
  void nodesOfAnotherNetworkDoNotPass() {
    answers =
        node -> Optional.of(node.equals(node(10)) ? TestCluster.OWNER : TestCluster.operator(9));

    rounds(5, PROBATION_END, CANDIDATE);

    assertEquals(List.of(), sent);
  }

  @Test
  void nodesOfAMemberOrOfAnEarlierCandidateDoNotPass() {
    Standing ofMember = standing(8, APPLIED_AT, node(80), node(10));
    Standing ofCandidate = standing(9, APPLIED_AT, node(70), node(71));

    rounds(5, PROBATION_END, CANDIDATE, ofMember, ofCandidate);

    assertVouchedForTheCandidate();
  }

  @Test
  void aMemberCannotKeepACandidateOutByListingTheNodeThatSignedItsApplication() {
    member = standing(1, 0, node(10), node(11), node(70));

    rounds(5, PROBATION_END, CANDIDATE);

    assertVouchedForTheCandidate();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"127.0.0.1", "10.1.2.3", "172.31.0.1", "169.254.0.9", "224.0.0.1", "0.0.0.0"})
  void aCandidateCannotHaveAnAddressCalledThatIsNotPublic(String address) {
    rounds(5, PROBATION_END, standing(8, APPLIED_AT, node(80), node(81, address)));

    assertEquals(Set.of(), called);
    assertEquals(List.of(), sent);
  }
}
