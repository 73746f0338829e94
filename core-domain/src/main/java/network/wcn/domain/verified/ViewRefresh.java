package network.wcn.domain.verified;

import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.Backoff;
import network.wcn.domain.membership.ContractView;

/**
 * One attempt of a client to find a newer cluster view: which nodes it polls, and which result it
 * accepts.
 *
 * <p>The client polls the operators of its keyspace. Most of them may have left the network, so if
 * they do not agree, it polls its bootstrap nodes. From those it accepts only a later view, because
 * they are fewer and may lag. Each poll is one {@link ViewVote}.
 *
 * @see "docs/internals/threats.md#why-verified-namespaces-are-correct"
 */
public final class ViewRefresh {
  /**
   * Grows while refreshes find no change, because a Byzantine operator could trigger them
   * constantly.
   */
  private static final Backoff PAUSE = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2));

  private final Optional<ContractView> current;
  private Optional<Voters> next;
  private Optional<ContractView> agreed = Optional.empty();

  /** The nodes to poll. */
  public enum Voters {
    MEMBERS,
    BOOTSTRAP
  }

  /** Begins a search; {@code current} is empty while the client has no valid view. */
  public ViewRefresh(Optional<ContractView> current) {
    this.current = current;
    this.next = Optional.of(current.isPresent() ? Voters.MEMBERS : Voters.BOOTSTRAP);
  }

  /** Returns the pause after {@code unchanged} refreshes in a row have found nothing new. */
  public static Duration pauseAfter(int unchanged) {
    return PAUSE.after(unchanged + 1);
  }

  /** Returns the nodes to poll next, or empty once the refresh is finished. */
  public Optional<Voters> nextPoll() {
    return next;
  }

  /** Reports the view on which those voters have agreed, if any. */
  public void onPolled(Optional<ContractView> winner) {
    boolean wereMembers = next.orElseThrow() == Voters.MEMBERS;
    agreed = winner.filter(view -> wereMembers || isLater(view));
    next = Optional.of(Voters.BOOTSTRAP).filter(unused -> wereMembers && winner.isEmpty());
  }

  private boolean isLater(ContractView view) {
    return current.stream()
        .allMatch(currentView -> view.version().compareTo(currentView.version()) > 0);
  }

  /** Returns the view that replaces the current one, if there is another. */
  public Optional<ContractView> newView() {
    return agreed.filter(unused -> !agreed.equals(current));
  }
}
