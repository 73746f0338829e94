package network.wcn.domain.transfer;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.membership.ContractView;

/** Evidence of which cluster view is current. */
public sealed interface ViewEvidence {
  /**
   * Returns whether the operator in {@code slot} has the same shards today as in {@code ownView}.
   */
  boolean confirms(ContractView ownView, int slot);

  /** Returns a view that no reorganisation will undo, if one is known. */
  Optional<ContractView> safe();

  /** The view in a current block, or according to the voters. */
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
      long others = ownView.operatorSlots().stream().filter(Optional::isPresent).count() - 1;
      long agreeing =
          views.stream()
              .map(view -> Assignment.of(view, slot))
              .filter(Assignment.of(ownView, slot)::equals)
              .count();
      return agreeing > others / 2;
    }
  }
}
