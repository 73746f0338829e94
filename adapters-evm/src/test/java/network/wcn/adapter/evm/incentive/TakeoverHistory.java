package network.wcn.adapter.evm.incentive;

import static network.wcn.adapter.evm.incentive.IncentiveChain.ORACLE;
import static network.wcn.adapter.evm.incentive.OpenChain.operator;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.open.Exit;
import network.wcn.domain.open.Holders;
import network.wcn.domain.open.Roster;
import network.wcn.domain.open.Standing;
import network.wcn.domain.open.Step;

/**
 * Strangers crowd in, report copies that they have not made, and hold the permit. Founders are
 * often unable to send or have low scores. It keeps its own books: only founders hold data.
 */
final class TakeoverHistory {
  private final OpenChain open;
  private final SplittableRandom random;
  private final Set<OperatorId> founders;
  private final Set<OperatorId> silent = new HashSet<>();
  private int nextStranger = 100;

  TakeoverHistory(OpenChain open, long seed) {
    this.open = open;
    this.random = new SplittableRandom(seed);
    this.founders =
        Set.copyOf(OpenChain.operators(open.view(), open.view().newestKeyspace().operators()));
  }

  /** Returns the most strangers that had shards at once. */
  long run(int rounds) {
    long most = 0;
    for (int round = 0; round < rounds; round++) {
      if (random.nextInt(5) == 0) {
        int percent = List.of(0, 20, 100).get(random.nextInt(3));
        silent.clear();
        founders.stream()
            .sorted(Comparator.comparing(OperatorId::toString))
            .filter(_ -> random.nextInt(100) < percent)
            .forEach(silent::add);
      }
      round();
      ContractView view = open.view();
      most =
          Math.max(
              most,
              OpenChain.operators(view, view.keyspaceInForce().operators()).stream()
                  .filter(member -> !founders.contains(member))
                  .count());
      assertThat(most).as("members without data").isLessThanOrEqualTo(Holders.MINORITY);
    }
    return most;
  }

  private void round() {
    if (open.network.roster().candidates().size() < 3) {
      open.qualify(nextStranger, nextStranger + 1);
      nextStranger += 2;
    }
    open.network
        .roster()
        .dueReviews()
        .forEach(due -> open.chain.send(ORACLE, new OpenCall.Review(due.address())));
    Roster roster = open.network.roster();
    assertThat(roster.members())
        .filteredOn(member -> member.exit() == Exit.STALLED)
        .hasSizeLessThanOrEqualTo(Holders.MINORITY);
    Step step = open.nextStep(roster);
    assertThat(open.advance())
        .isEqualTo(step instanceof Step.Wait(var reason) ? Optional.of(reason) : Optional.empty());
    assertThat(open.chain.lastGasUsed()).isLessThan(OpenChain.MAX_STEP_GAS);
    open.complete(operator ->
        founders.contains(operator) ? !silent.contains(operator) : random.nextInt(8) != 0);
    open.settle();
    open.network.roster().members().stream()
        .map(Standing::address)
        .filter(member -> !founders.contains(member))
        .forEach(stranger -> open.maintain(stranger, random.nextInt(4) == 0));
    open.skip(OpenChain.RULES.deadline());
    // The strangers fail just too few audits to be removed for it.
    open.report(
        id -> id <= founders.size() && silent.contains(operator((int) id - 1)) ? 0 : Epoch.UNITS,
        id -> id <= founders.size() ? 0 : 4_000);
  }
}
