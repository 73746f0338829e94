package network.wcn.adapter.evm.incentive;

import static network.wcn.adapter.evm.incentive.IncentiveChain.ORACLE;
import static network.wcn.adapter.evm.incentive.OpenChain.operator;
import static network.wcn.adapter.evm.incentive.OpenChain.owner;
import static org.assertj.core.api.Assertions.assertThat;

import com.esaulpaugh.headlong.abi.ABIType;
import com.esaulpaugh.headlong.abi.ArrayType;
import com.esaulpaugh.headlong.abi.Function;
import com.esaulpaugh.headlong.abi.Tuple;
import com.esaulpaugh.headlong.abi.TupleType;
import java.lang.reflect.Array;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.open.Exit;
import network.wcn.domain.open.Holders;
import network.wcn.domain.open.Roster;
import network.wcn.domain.open.Standing;
import network.wcn.harness.Extended;
import network.wcn.harness.IfStakingChanged;
import network.wcn.harness.Seeds;
import network.wcn.tck.process.TestTier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What strangers try against the members of an open network. */
@Extended
@IfStakingChanged
class StrangersIT {
  @AutoClose private static final OpenChain open = new OpenChain(8);
  private static final IncentiveChain chain = open.chain;

  @BeforeEach
  void reset() {
    chain.reset();
  }

  @Test
  void theDataKeepsAMajorityOfItsHolders() {
    long first = Seeds.first(1);
    long most = 0;
    for (long seed = first; seed < first + (TestTier.isLong() ? 20 : 1); seed++) {
      chain.reset();
      System.out.println("Seed " + seed);
      most = Math.max(most, new TakeoverHistory(open, seed).run(40));
    }
    assertThat(most).as("strangers got as far as they may").isEqualTo(Holders.MINORITY);
  }

  @Test
  void aCandidatesFalseReportStallsNoFounder() {
    open.qualify(10);
    assertThat(open.advance()).isEmpty();
    open.complete(operator(10)::equals);
    open.skip(OpenChain.RULES.deadline());

    assertThat(open.advance()).isEmpty();

    assertThat(open.network.roster().members())
        .hasSize(8)
        .allMatch(member -> member.exit() == Exit.NONE);
  }

  @Test
  void aNewcomerIsProvenByTheFinalReportOfItsFirstWholeEpoch() {
    open.qualify(10);
    migrate();
    chain.moveTo(IncentiveChain.FIRST.plus(1).end());
    open.report(_ -> Epoch.UNITS, _ -> 0);
    assertThat(open.network.holders(open.network.roster()).unproven())
        .containsExactly(operator(10));

    open.skip(Duration.ofDays(1));

    assertThat(open.network.holders(open.network.roster()).unproven()).isEmpty();
  }

  @Test
  void aWeekThatIsBadForEverybodyUndoesNoProof() {
    open.qualify(10);
    migrate();
    reportAsDown(0, 2);

    reportAsDown(Integer.MAX_VALUE, 1);

    assertThat(open.network.holders(open.network.roster()).unproven()).isEmpty();
  }

  @Test
  void membersWithALowScoreGoAfterTheirGraceAndOneForEachReport() {
    reportAsDown(3, 2);
    assertThat(open.advance()).contains(IncentiveError.NOTHING_TO_DO.with());
    open.skip(OpenChain.RULES.probation());
    migrate();
    assertThat(open.advance()).contains(IncentiveError.NOTHING_TO_DO.with());

    reportAsDown(3, 1);
    migrate();

    assertThat(open.network.roster().members()).hasSize(6);
  }

  @Test
  void whenHalfOfTheMembersHaveALowScoreNoneGoes() {
    reportAsDown(4, 2);
    open.skip(OpenChain.RULES.probation());

    assertThat(open.advance()).contains(IncentiveError.NOTHING_TO_DO.with());
  }

  @Test
  void aMemberWhoseStakeIsEnoughAgainStaysWithoutAReview() {
    chain.send(owner(0), new OpenCall.SetCommission(0));
    chain.send(owner(1), new OpenCall.Back(owner(0)));
    open.skip(Duration.ofDays(7));
    chain.send(ORACLE, new OpenCall.Review(operator(1)));

    chain.send(owner(1), new OpenCall.Back(OperatorId.ZERO));
    open.skip(Duration.ofDays(7));

    assertThat(open.advance()).contains(IncentiveError.REVIEW_DUE.with(operator(1)));
  }

  @Test
  void aTransferFreesAStakeOnlyInTheNextEpoch() {
    open.stake(10);
    chain.send(owner(10), open.application(10));

    for (int party : List.of(0, 10)) {
      chain.send(owner(party), open.transfer(open.standing(party).id(), 20 + party));

      assertThat(chain.attempt(owner(party), open.application(party, 11)))
          .contains(IncentiveError.WEIGHT_IN_USE.with(IncentiveChain.FIRST.end()));
    }
    assertThat(open.network.roster().dueReviews()).isEmpty();
  }

  @Test
  void aStakeThatIsPassedOnGainsNoSecondMemberAndRestartsNoGrace() {
    long id = open.standing(0).id();
    chain.send(owner(0), open.transfer(id, 20));
    reviewInNextEpoch();
    chain.send(owner(20), open.transfer(id, 0));
    assertThat(open.network.roster().dueReviews()).as("while the stake is lent").isEmpty();
    chain.send(owner(0), open.transfer(id, 20));
    chain.send(owner(0), open.application(0, 10));
    open.skip(OpenChain.RULES.probation());
    chain.send(ORACLE, new OpenCall.Vouch(operator(10), open.standing(10).id()));

    assertThat(open.advance()).contains(IncentiveError.MEMBER_LACKS_STAKE.with(operator(0)));
    reviewInNextEpoch();
    migrate();
    migrate();

    assertThat(open.network.roster().members())
        .extracting(Standing::address)
        .contains(operator(10))
        .doesNotContain(operator(0));
  }

  @Test
  void aMemberThatFindsANewBackerInItsGraceStays() {
    loseStakeAndFindABacker();

    chain.moveTo(Epoch.at(chain.now()).end() - 1);
    assertThat(open.advance()).contains(IncentiveError.NOTHING_TO_DO.with());
    reviewInNextEpoch();

    assertThat(open.standing(0).exit()).isEqualTo(Exit.NONE);
  }

  @ParameterizedTest
  @CsvSource({"12, true", "13, false"})
  void graceThatWasUsedComesBackAfterThirteenWeeks(int weeksWithStake, boolean isRemoved) {
    loseStakeAndFindABacker();
    reviewInNextEpoch();
    open.skip(Duration.ofDays(7L * (weeksWithStake - 1)));

    chain.send(owner(10), new OpenCall.Back(OperatorId.ZERO));
    reviewInNextEpoch();

    assertThat(open.advance().isEmpty()).isEqualTo(isRemoved);
  }

  private static void loseStakeAndFindABacker() {
    open.stake(10);
    chain.send(owner(0), open.transfer(open.standing(0).id(), 20));
    chain.send(owner(20), new OpenCall.SetCommission(0));
    reviewInNextEpoch();
    assertThat(open.standing(0).exit()).isEqualTo(Exit.STAKE);
    open.skip(Duration.ofHours(1));
    chain.send(owner(10), new OpenCall.Back(owner(20)));
  }

  private static void reviewInNextEpoch() {
    chain.moveTo(Epoch.at(chain.now()).end());
    review();
  }

  @Test
  void aCandidateHasAWeekToPassAfterAPause() {
    open.stake(10);
    chain.send(owner(10), open.application(10));
    chain.send(OpenChain.GUARDIAN, new IncentiveCall.SetPaused(IncentiveContract.ADMISSION, true));
    open.skip(Duration.ofDays(20));
    chain.send(open.timelock, new IncentiveCall.SetPaused(IncentiveContract.ADMISSION, false));
    var review = new OpenCall.Review(operator(10));

    open.skip(Roster.GRACE.minusSeconds(1));
    assertThat(chain.attempt(owner(99), review)).contains(IncentiveError.UNCHANGED_STATE.with());
    assertThat(open.network.roster().dueReviews()).isEmpty();
    open.skip(Duration.ofSeconds(1));

    assertThat(chain.attempt(owner(99), review)).isEmpty();
  }

  @Test
  void aStepCostsNoMoreForManyExpelledMembersAndTheirPermitEndsWithThem() {
    open.maintain(operator(7), true);
    for (int party : List.of(5, 6, 7, 7, 99)) {
      chain.send(open.timelock, new OpenCall.SetExpelled(operator(party), true));
    }
    assertThat(open.advance()).isEmpty();
    for (int party : List.of(5, 6, 7)) {
      Bytes grow =
          Abi.call(
              "updateNodeOperatorData(address,bytes)",
              operator(party),
              Bytes.utf8("z".repeat(4_096)));
      assertThat(chain.attempt(operator(party), open.cluster, grow)).isEmpty();
    }
    open.maintain(operator(7), true);
    open.complete(_ -> true);

    for (int left = 7; left >= 5; left--) {
      assertThat(open.advance()).isEmpty();
      assertThat(chain.lastGasUsed()).isLessThan(1_000_000);
      assertThat(open.network.roster().members()).hasSize(left);
    }
    assertThat(open.view().maintenance()).isEmpty();
  }

  @Test
  void theGuardianVoidsAWrongReport() {
    chain.moveTo(IncentiveChain.FIRST.end());
    open.report(_ -> 0, _ -> 0);

    assertThat(
            chain.attempt(OpenChain.GUARDIAN, new IncentiveCall.VoidReport(IncentiveChain.FIRST)))
        .isEmpty();
  }

  @Test
  void noFunctionLetsAnOperatorOrAStrangerHarmAnother() {
    List<Object> before = stateOfVictim();
    Set<String> accepted = new TreeSet<>();

    for (ContractFunction function : ContractFunction.allOf(open)) {
      boolean isOurs = !Set.of("TestToken", "TimelockController").contains(function.contract());
      if (isOurs && !function.isView() && callAgainstVictim(function.address(), function.abi())) {
        accepted.add(function.name());
      }
    }

    assertThat(stateOfVictim()).isEqualTo(before);
    assertThat(accepted)
        .as("each concerns only its sender")
        .containsExactly(
            "claimAsBacker",
            "claimMany",
            "setCommission",
            "setMaintenance",
            "setRecipient",
            "triggerUnlock");
  }

  private static List<Object> stateOfVictim() {
    return List.of(
        open.standing(0),
        open.view().owner(),
        open.view().newestKeyspace(),
        open.network.votingRules(),
        chain.staking.balance(chain.address(IncentiveContract.REWARDS)));
  }

  /** Returns whether any of the calls was accepted. */
  private static boolean callAgainstVictim(OperatorId contract, Function function) {
    boolean isAccepted = false;
    for (OperatorId sender : List.of(operator(7), owner(7), owner(99))) {
      for (OperatorId victim : List.of(operator(0), owner(0))) {
        Bytes call =
            Bytes.wrap(function.encodeCall((Tuple) argument(function.getInputs(), victim)).array());
        isAccepted |= chain.isAccepted(sender, contract, call);
      }
    }
    return isAccepted;
  }

  /** Every address is the victim's, and every number 1, which is its ID. */
  private static Object argument(ABIType<?> type, OperatorId victim) {
    return switch (type) {
      case TupleType<?> tuple ->
          Tuple.from(
              IntStream.range(0, tuple.size())
                  .mapToObj(i -> argument(tuple.get(i), victim))
                  .toArray());
      case ArrayType<?, ?, ?> array when array.isString() -> "x";
      case ArrayType<?, ?, ?> array ->
          Array.newInstance(
              array.clazz().getComponentType(),
              array.getLength() < 0 ? (array.clazz() == byte[].class ? 1 : 0) : array.getLength());
      default ->
          type.getCanonicalType().equals("address")
              ? Abi.addresses(List.of(victim))[0]
              : type.decode(Abi.encode("(uint256)", BigInteger.ONE).toArray());
    };
  }

  /** Lets epochs pass in which the first members are down, and records who has to go. */
  private static void reportAsDown(int members, int epochs) {
    chain.moveTo(Epoch.at(chain.now()).plus(epochs).start());
    open.report(id -> id <= members ? 0 : Epoch.UNITS, _ -> 0);
    open.skip(Duration.ofDays(1));
    review();
  }

  private static void review() {
    open.network
        .roster()
        .dueReviews()
        .forEach(due -> chain.send(ORACLE, new OpenCall.Review(due.address())));
  }

  private static void migrate() {
    assertThat(open.advance()).isEmpty();
    open.complete(_ -> true);
    open.settle();
    open.skip(Duration.ofMinutes(1));
  }
}
