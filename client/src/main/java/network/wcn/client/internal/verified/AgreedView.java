package network.wcn.client.internal.verified;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import network.wcn.client.ClientNode;
import network.wcn.client.OperationException;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.cluster.NodeSelection;
import network.wcn.client.internal.cluster.ViewPoll;
import network.wcn.client.internal.direct.DirectNetwork;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.verified.ViewRefresh;
import network.wcn.port.time.Deadline;

/**
 * Maintains the cluster view for verified namespaces. A view is accepted only by a majority vote,
 * never from a single node. The vote is repeated whenever there is a hint that the view has
 * changed. Thread-safe.
 *
 * @see "docs/internals/threats.md#why-verified-namespaces-are-correct"
 */
final class AgreedView implements AutoCloseable {
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(2);

  private final ViewPoll poll;
  private final List<ClientNode> bootstrap;
  private final NodeSelection selection;
  private final DirectNetwork network;
  private final Semaphore requests = new Semaphore(0);
  private final Thread thread =
      Thread.ofPlatform().daemon().name("wcn-client-agreed-view").unstarted(this::run);

  /** The nodes of the current view that may be asked. */
  private volatile List<ClientNode> nodes = List.of();

  /**
   * @param network follows each agreed view
   */
  AgreedView(
      ViewPoll poll, List<ClientNode> bootstrap, NodeSelection selection, DirectNetwork network) {
    this.poll = poll;
    this.bootstrap = bootstrap;
    this.selection = selection;
    this.network = network;
  }

  /**
   * Returns the view that most bootstrap nodes report, and starts following its changes. Blocks.
   *
   * @throws OperationException if they do not agree on a usable view
   */
  ClusterView start(Deadline deadline) throws InterruptedException {
    Optional<ContractView> agreed = poll.askBootstrap(bootstrap, deadline);
    if (agreed.isEmpty()) {
      throw Failures.of(
          OperationException.Kind.NO_NODE,
          "a verified namespace needs the same view from more than half of the %d bootstrap nodes"
              .formatted(bootstrap.size()));
    }
    follow(agreed.get());
    ClusterView view =
        network
            .view()
            .orElseThrow(() ->
                Failures.of(
                    OperationException.Kind.NO_NODE,
                    "the view of the bootstrap nodes is invalid, or does not match the cluster key"));
    requireSeveralOperators(view);
    thread.start();
    return view;
  }

  /**
   * Rejects a bootstrap list in which one operator has the majority. This must be detected while
   * that operator is honest, because a false view from it would hide the mistake.
   */
  private void requireSeveralOperators(ClusterView view) {
    List<ClientNode> voters = ViewPoll.oneOfEachVoter(bootstrap);
    List<List<Integer>> owners =
        voters.stream().map(node -> view.slotsOfNode(node.peer())).toList();
    for (List<Integer> slots : owners) {
      int votes = Collections.frequency(owners, slots);
      if (slots.size() == 1 && 2 * votes > voters.size()) {
        throw Failures.of(
            OperationException.Kind.INVALID,
            "a verified namespace needs bootstrap nodes of several operators, and operator %s has %d of the %d: name one node each of three or more operators"
                .formatted(
                    view.operator(slots.getFirst()).orElseThrow().id(), votes, voters.size()));
      }
    }
  }

  /** Schedules a refresh of the view. Never blocks. */
  void refreshSoon() {
    if (requests.availablePermits() == 0) {
      requests.release();
    }
  }

  private void run() {
    try {
      int unchanged = 0;
      while (true) {
        requests.acquire();
        unchanged = refresh() ? 0 : unchanged + 1;
        Thread.sleep(ViewRefresh.pauseAfter(unchanged));
      }
    } catch (InterruptedException unused) {
      // Closed.
    }
  }

  /** Polls for the view, and returns whether it has changed. */
  private boolean refresh() throws InterruptedException {
    Optional<ClusterView> current = network.view();
    ViewRefresh refresh = new ViewRefresh(current.map(ClusterView::contract));
    while (refresh.nextPoll().isPresent()) {
      refresh.onPolled(
          switch (refresh.nextPoll().orElseThrow()) {
            case MEMBERS -> askMembers(current.orElseThrow());
            case BOOTSTRAP ->
                poll.askBootstrap(bootstrap, Deadline.after(poll.ticker(), POLL_TIMEOUT));
          });
    }
    refresh.newView().ifPresent(this::follow);
    return refresh.newView().isPresent();
  }

  private Optional<ContractView> askMembers(ClusterView view) throws InterruptedException {
    Set<Optional<OperatorId>> members =
        view.primary().members().stream()
            .map(slot -> view.operator(slot).map(ClusterOperator::id))
            .collect(Collectors.toSet());
    List<ClientNode> asked =
        nodes.stream().filter(node -> members.contains(node.operator())).toList();
    return poll.ask(asked, members.size(), Deadline.after(poll.ticker(), POLL_TIMEOUT));
  }

  private void follow(ContractView view) {
    NodeSelection.Selected selected = selection.select(view);
    if (selected.isWholeNetwork()) {
      nodes = selected.targets();
      network.follow(view, selected.targets());
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
