package network.wcn.domain.verified;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.membership.ContractView;

/**
 * Finds the view that more than half of some voters tell, and at least two. So one liar cannot make
 * a client count quorums among nodes of its own choice.
 *
 * <p>The voters are a client's bootstrap nodes at first, and then the operators of the keyspace.
 *
 * @param <V> what names a voter; compared by {@code equals}
 */
public final class ViewVote<V> {
  private static final int MIN_VOTES = 2;

  private final int required;
  private final Map<V, ContractView> told = new HashMap<>();

  /** Begins a vote among so many voters, whether they answer or not. */
  public ViewVote(int voters) {
    this.required = Math.max(MIN_VOTES, voters / 2 + 1);
  }

  /** Counts a voter's answer in place of its earlier one, and returns the view if it has won. */
  public Optional<ContractView> add(V voter, ContractView view) {
    told.put(voter, view);
    return Optional.of(view).filter(_ -> Collections.frequency(told.values(), view) >= required);
  }
}
