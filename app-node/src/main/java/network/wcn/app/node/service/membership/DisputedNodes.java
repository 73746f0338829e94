package network.wcn.app.node.service.membership;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Backoff;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.NodeOwners;
import network.wcn.port.thread.FatalErrors;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.json.MetricsJson;
import network.wcn.wire.json.OwnersJson;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@link NodeOwners}: tells which listed nodes count for an operator, and asks whose those are
 * that several operators list. Safe for use by many threads.
 *
 * @see "docs/protocol.md#metrics-api"
 */
public final class DisputedNodes implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(DisputedNodes.class);
  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** Soon after a change, since a whole network may be starting; then seldom. */
  private static final Backoff REPEATS = new Backoff(POLL_INTERVAL, Duration.ofMinutes(1));

  private final NodeInspector inspector;
  private final Ticker ticker;

  @GuardedBy("this")
  private final NodeOwners owners = new NodeOwners();

  private volatile Optional<Thread> thread = Optional.empty();

  public DisputedNodes(NodeInspector inspector, Ticker ticker) {
    this.inspector = inspector;
    this.ticker = ticker;
  }

  /** Notes the newest view. */
  public synchronized void follow(ClusterView view) {
    owners.follow(view);
  }

  /** Returns the operator of a disputed node, if that is known. */
  public synchronized Optional<OperatorId> ownerOf(ClusterView view, NodeEndpoint node) {
    return owners.ownerOf(view, node);
  }

  /** Returns those of the nodes listed in {@code slot} that count for its operator. */
  public synchronized List<NodeEndpoint> nodesOf(ClusterView view, int slot) {
    return owners.nodesOf(view, slot);
  }

  /** Returns the operator that listed {@code peer} before the others did, if that is known. */
  public synchronized Optional<OperatorId> firstLister(ClusterView view, PeerId peer) {
    return owners.firstLister(view, peer);
  }

  /** Returns what this node answers when others ask: its operator, and what it remembers. */
  public synchronized String answer(ClusterView view, Optional<OperatorId> own) {
    ObjectNode answer = JsonNodeFactory.instance.objectNode();
    own.ifPresent(id -> answer.put("operator", id.toString()));
    ObjectNode remembered = answer.putObject("first_listers");
    owners
        .remembered(view)
        .forEach((peer, owner) -> remembered.put(peer.toString(), owner.toString()));
    return answer.toString();
  }

  /** Asks the disputed nodes, and if that leaves doubts, all others. Blocks for some seconds. */
  public void ask(ClusterView view) {
    Set<NodeEndpoint> disputed = NodeOwners.disputed(view);
    askAll(view, disputed.stream());
    if (hasDoubts(view, disputed)) {
      askAll(
          view,
          IntStream.range(0, view.operators().size())
              .boxed()
              .flatMap(slot -> view.nodes(slot).stream())
              .filter(node -> !disputed.contains(node)));
    }
  }

  private boolean hasDoubts(ClusterView view, Set<NodeEndpoint> disputed) {
    return disputed.stream().anyMatch(node -> ownerOf(view, node).isEmpty());
  }

  private void askAll(ClusterView view, Stream<NodeEndpoint> nodes) {
    Deadline deadline = Deadline.after(ticker, ANSWER_TIMEOUT);
    nodes
        .filter(node -> node.secondaryPort() > 0)
        .gather(
            Gatherers.mapConcurrent(
                NodeInspector.MAX_CONCURRENT,
                node -> Map.entry(node, inspector.askForJson(node, MetricsJson.OWNERS, deadline))))
        .forEach(answer -> note(view, answer.getKey(), answer.getValue()));
  }

  private synchronized void note(ClusterView view, NodeEndpoint node, JsonNode answer) {
    try {
      OwnersJson.apply(answer.toString(), view, node, owners);
    } catch (IllegalArgumentException e) {
      log.atDebug().addKeyValue("node", node.peerId()).setCause(e).log("A node named no operator");
    }
  }

  /** Keeps asking while there are disputed nodes; {@code asked} runs after each round. */
  public void start(Supplier<ClusterView> views, Runnable asked) {
    thread =
        Optional.of(
            Thread.ofVirtual()
                .name("disputed-nodes")
                .start(FatalErrors.reporting(() -> run(views, asked))));
  }

  private void run(Supplier<ClusterView> views, Runnable asked) {
    Set<NodeEndpoint> known = Set.of();
    Deadline next = Deadline.after(ticker, Duration.ZERO);
    int rounds = 0;
    while (!Thread.currentThread().isInterrupted()) {
      ClusterView view = views.get();
      Set<NodeEndpoint> disputed = NodeOwners.disputed(view);
      if (!disputed.equals(known)) {
        known = disputed;
        rounds = 0;
        warn(disputed);
      }
      if (!disputed.isEmpty() && (rounds == 0 || next.hasPassed(ticker))) {
        ask(view);
        asked.run();
        next = Deadline.after(ticker, REPEATS.after(++rounds));
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  private static void warn(Set<NodeEndpoint> disputed) {
    if (!disputed.isEmpty()) {
      log.atWarn()
          .addKeyValue("nodes", disputed.stream().map(NodeEndpoint::peerId).distinct().toList())
          .log(
              "Several operators list the same nodes; each counts for one operator only."
                  + " wcn node doctor says for which");
    }
  }

  @Override
  public void close() {
    thread.ifPresent(Thread::interrupt);
  }
}
