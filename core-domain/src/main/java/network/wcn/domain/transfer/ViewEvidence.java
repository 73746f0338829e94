package network.wcn.domain.transfer;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.OperatorEntry;

/** Evidence of which cluster view is current. */
public sealed interface ViewEvidence {
  /**
   * Returns whether the operator in {@code slot} has the same shards today as in {@code ownView}.
   */
  boolean confirms(ContractView ownView, int slot);

  /** Returns a view that no reorganisation will undo, if one is known. */
  Optional<ContractView> safe();

  /** The current view according to a quorum of voters or providers. */
  record FromChain(ContractView current, Optional<ContractView> safe) implements ViewEvidence {
    /** Creates the evidence of a chain whose newest block is final. */
    public FromChain(ContractView current) {
      this(current, Optional.of(current));
    }

    @Override
    public boolean confirms(ContractView ownView, int slot) {
      return Assignment.of(ownView, slot).equals(Assignment.of(current, slot));
    }
  }

  /**
   * The view in a current block of one provider, which may be false. Together with the other
   * operators that agree, it must make a majority of all operators.
   *
   * @param others one view from each other operator that answered
   */
  record FromProvider(ContractView current, List<ContractView> others, Optional<ContractView> safe)
      implements ViewEvidence {
    public FromProvider {
      others = List.copyOf(others);
    }

    @Override
    public boolean confirms(ContractView ownView, int slot) {
      // A view that lists no other operator must not confirm itself.
      return Assignment.of(ownView, slot).equals(Assignment.of(current, slot))
          && agreeingCount(others, ownView, slot) >= Math.max(1, operatorCount(ownView) / 2);
    }
  }

  /** One view from each other operator that answered. A majority of all the others must agree. */
  record FromOperators(List<ContractView> views, Optional<ContractView> safe)
      implements ViewEvidence {
    public FromOperators {
      views = List.copyOf(views);
    }

    /** Creates the evidence of a node that cannot read the chain at all. */
    public FromOperators(List<ContractView> views) {
      this(views, Optional.empty());
    }

    @Override
    public boolean confirms(ContractView ownView, int slot) {
      return agreeingCount(views, ownView, slot) > (operatorCount(ownView) - 1) / 2;
    }
  }

  private static long operatorCount(ContractView view) {
    return view.operatorSlots().stream().filter(Optional::isPresent).count();
  }

  private static long agreeingCount(List<ContractView> views, ContractView ownView, int slot) {
    // A false view could also change a placement, or move the operator to another slot.
    return views.stream()
        .filter(view -> view.settings().extra().equals(ownView.settings().extra()))
        .filter(view -> operatorAt(view, slot).equals(operatorAt(ownView, slot)))
        .map(view -> Assignment.of(view, slot))
        .filter(Assignment.of(ownView, slot)::equals)
        .count();
  }

  private static Optional<OperatorId> operatorAt(ContractView view, int slot) {
    return slot < view.operatorSlots().size()
        ? view.operatorSlots().get(slot).map(OperatorEntry::id)
        : Optional.empty();
  }
}
