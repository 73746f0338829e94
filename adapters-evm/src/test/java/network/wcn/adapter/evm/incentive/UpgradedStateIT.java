package network.wcn.adapter.evm.incentive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import network.wcn.adapter.evm.rpc.RevertException;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.open.Holders;
import network.wcn.domain.open.Roster;
import network.wcn.harness.Extended;
import network.wcn.harness.Seeds;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Upgrades every proxy of a released network that has a random history. */
@Extended
@EnabledIfSystemProperty(named = "wcn.long", matches = "true")
class UpgradedStateIT {
  private static final int READS_PER_FUNCTION = 20;

  /** The rules behind these have changed, and the test checks them separately. */
  private static final Set<String> CHANGED = Set.of("VERSION", "exitSince", "getHolders");

  private record Read(ContractFunction function, Bytes data) {}

  @ParameterizedTest
  @EnumSource
  void everyViewAnswersAsBeforeAndThePromisesHoldFromThenOn(ReleasedCode release) {
    long seed = Seeds.first(1);
    System.out.println("Seed " + seed);
    try (OpenChain open = RandomSequence.newNetwork(release::creationCode)) {
      CheckedNetwork _ = new RandomSequence(open, seed).run(1);
      // Within an epoch, the releases differ in which owner's weight counts.
      open.chain.moveTo(Epoch.at(open.chain.now()).end());
      Roster roster = open.network.roster();
      Holders holders = open.holders(roster);
      Map<Read, Bytes> answers = readAll(open, seed);

      upgrade(open);

      assertThat(open.network.roster()).isEqualTo(roster);
      answers.forEach(
          (read, before) -> assertThat(answer(open, read)).as("%s", read).contains(before));
      Holders upgraded = open.network.holders(roster);
      assertThat(upgraded.unproven()).isSubsetOf(holders.unproven());
      assertThat(upgraded.awaitsReport()).isEqualTo(holders.awaitsReport());
      Map<OperatorId, Long> exitSince = upgraded.exitSince();
      holders
          .exitSince()
          .forEach((member, before) ->
              assertThat(exitSince.get(member)).isBetween(before, before + Epoch.WEEK_SECONDS));
      // A governor is replaced instead of upgraded, which GovernanceCommandsIT tests.
      assertThat(new RandomSequence(open, seed + 3).run(1).violations().keySet())
          .isSubsetOf(Invariant.OUTCOME_CAN_BE_ANSWERED, Invariant.EXECUTION_NEEDS_A_VOTE);
    }
  }

  private static void upgrade(OpenChain open) {
    IncentiveChain chain = open.chain;
    for (IncentiveContract contract :
        new Governance(chain.connection, chain.contracts).ownContracts()) {
      OperatorId code = IncentiveChain.deployment(chain.connection).deployCode(contract);
      chain.send(open.timelock, new IncentiveCall.Upgrade(contract, code));
      assertThat(chain.reader(contract).readLong("VERSION()")).isEqualTo(Governance.VERSION);
    }
  }

  private static Map<Read, Bytes> readAll(OpenChain open, long seed) {
    var arguments = new RandomArguments(open.chain, new Random(seed));
    Map<Read, Bytes> answers = new LinkedHashMap<>();
    ContractFunction.allOf(open).stream()
        .filter(function -> function.isView() && !CHANGED.contains(function.name()))
        .flatMap(function ->
            Stream.generate(() -> new Read(function, arguments.call(function)))
                .limit(READS_PER_FUNCTION))
        .distinct()
        .forEach(read -> answer(open, read).ifPresent(answer -> answers.put(read, answer)));
    return answers;
  }

  private static Optional<Bytes> answer(OpenChain open, Read read) {
    try {
      return Optional.of(open.chain.connection.call(read.function().address(), read.data()));
    } catch (RevertException _) {
      return Optional.empty();
    }
  }
}
