package network.wcn.domain.membership;

import java.math.BigInteger;
import java.util.Collection;
import java.util.Optional;
import network.wcn.domain.membership.tracking.ChainHead;
import network.wcn.domain.membership.tracking.NewestVersion;

/**
 * Decides which view of the contract a node serves from, whatever providers and peers tell it.
 *
 * <ul>
 *   <li>A view with a greater version replaces the current one.
 *   <li>A smaller version comes from a provider that lags. It changes nothing and confirms nothing.
 *   <li>After a reorganisation, the next view of the chain replaces the current one even if its
 *       version is not greater: the changes after it were undone.
 *   <li>While the chain does not answer, a newer view counts if a majority of the operators tell
 *       exactly that view. Peers can never take a node back.
 *   <li>A view that breaks the network's rules is never served from; the last valid one stays.
 * </ul>
 *
 * <p>Example: a node has version 7. A provider tells 6, and the node keeps 7. Then block 100, which
 * made version 7, leaves the chain. The node reads 6 again and now takes it.
 *
 * <p>For one thread.
 *
 * @see ChainHead which provider is asked
 * @see NewestVersion
 */
public final class ViewSuccession {
  /** What a version or a view that was told means for the node. */
  public sealed interface Verdict {
    /** The current view is the newest. */
    record Confirmed() implements Verdict {}

    /** The chain has another view, which has to be read. */
    record Outdated() implements Verdict {}

    /** The source is behind {@code expected}, which the node has seen or heard of. */
    record Lagging(BigInteger told, BigInteger expected) implements Verdict {}

    /** The node serves from {@code view} from now on. */
    record Replaced(ClusterView view) implements Verdict {}

    /** The view cannot be served from. */
    record Invalid(String reason) implements Verdict {}
  }

  private final ClusterViewReader reader;
  private ClusterView current;

  /** The greatest version of a view or an event since the latest reorganisation. */
  private BigInteger expected;

  private boolean isReorganised;

  /** Begins with the view that the node has read at its start. */
  public ViewSuccession(ClusterViewReader reader, ClusterView first) {
    this.reader = reader;
    this.current = first;
    this.expected = first.version();
  }

  /** Returns the view to serve from. */
  public ClusterView current() {
    return current;
  }

  /** The chain has announced a change; returns whether the view has to be read for it. */
  public boolean onEvent(ContractEvent event) {
    expected = expected.max(event.version());
    return isReorganised || !current.includes(event);
  }

  /** Blocks have left the chain, perhaps with changes that the current view has. */
  public void onReorganisation() {
    isReorganised = true;
  }

  /** Judges the version that the chain tells. */
  public Verdict onVersion(BigInteger told) {
    if (isReorganised) {
      return new Verdict.Outdated();
    }
    if (told.compareTo(expected) < 0) {
      return new Verdict.Lagging(told, expected);
    }
    return told.equals(current.version()) ? new Verdict.Confirmed() : new Verdict.Outdated();
  }

  /** Judges the view that the chain tells, and takes it if it counts. */
  public Verdict onView(ContractView told) {
    if (isReorganised) {
      expected = told.version();
      Verdict verdict = told.equals(current.contract()) ? new Verdict.Confirmed() : replace(told);
      isReorganised = verdict instanceof Verdict.Invalid;
      return verdict;
    }
    return told.version().compareTo(current.version()) > 0
        ? replace(told)
        : onVersion(told.version());
  }

  /**
   * Judges the views that other operators tell, one each, and takes one if it counts.
   *
   * @return empty if no newer view has a majority
   */
  public Optional<Verdict> onPeerViews(Collection<ContractView> told) {
    return current.newerOf(told).map(this::replace);
  }

  private Verdict replace(ContractView next) {
    return switch (reader.read(next, current)) {
      case ViewUpdate.Accepted(ClusterView view) -> {
        current = view;
        expected = expected.max(view.version());
        yield new Verdict.Replaced(view);
      }
      case ViewUpdate.Rejected(String reason) -> new Verdict.Invalid(reason);
    };
  }
}
