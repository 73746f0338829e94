package network.wcn.adapter.evm.incentive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.wcn.adapter.evm.abi.ContractArtifact;
import network.wcn.harness.Extended;
import network.wcn.harness.IfStakingChanged;
import network.wcn.harness.Seeds;
import network.wcn.tck.process.TestTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Tests each {@link Invariant} with random sequences of calls to every function. */
@Extended
@IfStakingChanged
class InvariantsIT {
  @Test
  void noSequenceOfCallsBreaksAPromise() {
    long first = Seeds.first(1);
    int count =
        Integer.getInteger("wcn.histories", TestTier.size(1, 3 * RandomSequence.THEME_COUNT));
    try (OpenChain open = RandomSequence.newNetwork(ContractArtifact::creationCode)) {
      for (long seed = first; seed < first + count; seed++) {
        assertThat(run(open, seed).violations()).as("seed %d", seed).isEmpty();
      }
    }
  }

  /** Shows that the sequences go deep enough. It tries seeds until nothing is missing. */
  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void theSequencesReachEveryPublicFunctionAndFindTheFaultsOfAnEarlierRelease() {
    Set<Invariant> unbroken =
        EnumSet.of(
            Invariant.WEIGHT_COUNTS_ONCE,
            Invariant.GROWTH_NEEDS_STAKE,
            Invariant.GRACE_IS_BOUNDED,
            Invariant.GRACE_IS_USABLE,
            Invariant.CANDIDATES_HAVE_A_WEEK,
            Invariant.OUTCOME_CAN_BE_ANSWERED);
    Set<Invariant> unchecked = EnumSet.allOf(Invariant.class);
    try (OpenChain open = RandomSequence.newNetwork(ReleasedCode.RELEASE_0_5_0::creationCode)) {
      Set<ContractFunction> neverAccepted = new HashSet<>(ContractFunction.allOf(open));
      neverAccepted.removeIf(function -> !Rights.isPublic(function));
      List<Set<?>> missing = List.of(unbroken, unchecked, neverAccepted);

      for (long seed = 0; !missing.stream().allMatch(Set::isEmpty); seed++) {
        assertThat(seed)
            .as("unbroken, unchecked, never accepted: %s", missing)
            .isLessThan(10L * RandomSequence.THEME_COUNT);
        CheckedNetwork network = run(open, seed);
        unbroken.removeAll(network.violations().keySet());
        unchecked.removeAll(network.checked());
        neverAccepted.removeAll(network.accepted());
      }
    }
  }

  private static CheckedNetwork run(OpenChain open, long seed) {
    open.chain.reset();
    CheckedNetwork network = new RandomSequence(open, seed).run(TestTier.size(1, 2));
    System.out.println("Seed " + seed + " breaks " + network.violations().keySet());
    return network;
  }
}
