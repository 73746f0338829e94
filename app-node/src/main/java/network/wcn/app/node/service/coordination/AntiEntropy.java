package network.wcn.app.node.service.coordination;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import network.wcn.app.node.service.membership.OperatorLinks;
import network.wcn.app.node.service.membership.ViewSource;
import network.wcn.app.node.service.transfer.TransferRecords;
import network.wcn.app.node.service.transfer.TransferTimeouts;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.comparison.ComparisonSchedule;
import network.wcn.domain.replication.comparison.ShardComparison;
import network.wcn.domain.replication.comparison.ShardPage;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.storage.ShardPageCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs replicas that have missed writes: compares the replicas of each shard in the background
 * (anti-entropy).
 *
 * <p>{@link ComparisonSchedule} says which operator compares a shard, and when. The nodes of an
 * operator divide its shards among themselves. After every step there is a pause: the slower the
 * operator's database answers, the longer.
 */
public final class AntiEntropy implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(AntiEntropy.class);

  /** Shards that one call to a replica compares. */
  private static final int SHARDS_PER_CALL = 8;

  /** For the answer of a replica. */
  public static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final Duration MIN_PAUSE = Duration.ofMillis(50);

  /**
   * How long to collect due shards before comparing them. Less would cost more CPU, because
   * processes wake up more often; more would slow clients down.
   */
  private static final Duration GATHERING = Duration.ofSeconds(10);

  /** How many times as long as our database worked for a step the pause after it is. */
  private static final int PAUSE_FACTOR = 19;

  private final PeerId self;
  private final ViewSource views;
  private final OperatorLinks replicas;
  private final Consumer<Operation.RecordRead> repair;
  private final WallClock clock;
  private final Ticker ticker;
  private final LongConsumer pause;
  private final TransferTimeouts watch;
  private final Metrics.Counter comparedShards;
  private final Metrics.Counter differingRecords;
  private final long begunNanos;

  /**
   * When each shard was compared by this node, or found to be none of its own: in seconds since the
   * start, which no wrong clock can change.
   */
  private final AtomicLongArray comparedSeconds = new AtomicLongArray(ShardId.COUNT);

  private final Thread thread = Thread.ofVirtual().name("anti-entropy").unstarted(this::run);

  public AntiEntropy(
      PeerId self,
      ViewSource views,
      OperatorLinks replicas,
      Consumer<Operation.RecordRead> repair,
      WallClock clock,
      Ticker ticker,
      LongConsumer pause,
      TransferTimeouts watch,
      Metrics metrics) {
    this.self = self;
    this.views = views;
    this.replicas = replicas;
    this.repair = repair;
    this.clock = clock;
    this.ticker = ticker;
    this.pause = pause;
    this.watch = watch;
    this.begunNanos = ticker.nanos();
    comparedShards = metrics.counter("wcn_node_compared_shards");
    differingRecords = metrics.counter("wcn_node_differing_records");
    metrics.gauge("wcn_node_oldest_comparison_seconds", this::oldestSeconds);
  }

  public void start() {
    thread.start();
  }

  /** Returns how long ago the shard was compared that has waited longest, from the start on. */
  long oldestSeconds() {
    long oldest =
        IntStream.range(0, ShardId.COUNT).mapToLong(comparedSeconds::get).min().orElseThrow();
    return uptimeSeconds() - oldest;
  }

  private long uptimeSeconds() {
    return TimeUnit.NANOSECONDS.toSeconds(ticker.nanos() - begunNanos);
  }

  private void run() {
    long since = clock.unixSeconds();
    try {
      while (true) {
        Thread.sleep(GATHERING);
        long now = clock.unixSeconds();
        // After the clock has jumped ahead, one cycle is all that there is to catch up on.
        List<ShardId> due = due(Math.max(since, now - ComparisonSchedule.CYCLE_SECONDS), now);
        for (int i = 0; i < due.size(); i += SHARDS_PER_CALL) {
          compare(due.subList(i, Math.min(i + SHARDS_PER_CALL, due.size())));
        }
        since = now;
      }
    } catch (InterruptedException _) {
      log.debug("Replicas are no longer compared"); // Closed.
    }
  }

  /** Returns the shards that this node has to compare, of those whose turn came in that time. */
  private List<ShardId> due(long sinceUnixSeconds, long nowUnixSeconds) {
    return ShardSet.ALL.stream()
        .filter(shard -> {
          long turn = ComparisonSchedule.nextTurn(shard, sinceUnixSeconds + 1);
          while (turn <= nowUnixSeconds && !isOurTurn(shard, turn)) {
            turn += ComparisonSchedule.CYCLE_SECONDS;
          }
          return turn <= nowUnixSeconds;
        })
        .toList();
  }

  /** Returns whether this node has to compare a shard whose turn is at that second. */
  boolean isOurTurn(ShardId shard, long turnUnixSeconds) {
    ClusterView view = views.view();
    ReplicaSet holders = view.primaryReplicas(shard);
    OptionalInt own = replicas.ownSlot();
    if (own.isEmpty()
        || !holders.contains(own.getAsInt())
        || !isOurShare(view.nodes(own.getAsInt()), shard)) {
      comparedSeconds.set(shard.index(), uptimeSeconds());
      return false;
    }
    return ComparisonSchedule.comparer(holders, turnUnixSeconds) == own.getAsInt();
  }

  /** If nodes share a key, each of them compares what all of them have to. */
  private boolean isOurShare(List<NodeEndpoint> nodes, ShardId shard) {
    return !nodes.isEmpty() && nodes.get(shard.index() % nodes.size()).peerId().equals(self);
  }

  /** A page that a comparison asks of every replica, and the answers that have come. */
  private record Question(
      ShardComparison comparison, ShardPage.Request request, List<ShardPage> answers) {
    ShardComparison.Effect answered() {
      return comparison.onPages(request, answers);
    }
  }

  /** Compares the replicas of some shards and repairs what differs; blocks. */
  void compare(List<ShardId> shards) {
    long now = clock.unixSeconds();
    List<Question> first =
        shards.stream()
            .map(shard -> new ShardComparison(shard, now))
            .map(comparison ->
                new Question(comparison, comparison.begin().request(), new ArrayList<>()))
            .toList();
    ask(first);
    first.forEach(this::carryOut);
  }

  private void carryOut(Question first) {
    ShardComparison.Effect effect = first.answered();
    while (!(effect instanceof ShardComparison.Effect.Finished(boolean isCompared))) {
      effect =
          switch (effect) {
            case ShardComparison.Effect.Compare(var request) -> {
              Question next = new Question(first.comparison, request, new ArrayList<>());
              ask(List.of(next));
              yield next.answered();
            }
            case ShardComparison.Effect.Read(var read) -> {
              read(read);
              yield first.comparison.onRead();
            }
            case ShardComparison.Effect.Finished finished -> finished;
          };
    }
    if (isCompared) {
      comparedSeconds.set(first.request.shard().index(), uptimeSeconds());
      comparedShards.increment();
    }
  }

  private void read(Operation.RecordRead read) {
    if (!TransferRecords.isOurs(read.recordKey())) {
      differingRecords.increment();
      repair.accept(read);
      pause.accept(MIN_PAUSE.toNanos());
    }
  }

  /** Asks one replica after another, and pauses then. */
  private void ask(List<Question> questions) {
    Map<Integer, List<Question>> bySlot = new TreeMap<>();
    for (Question question : questions) {
      for (int slot : views.view().primaryReplicas(question.request.shard()).slots()) {
        bySlot.computeIfAbsent(slot, _ -> new ArrayList<>()).add(question);
      }
    }
    long ownNanos = 0;
    for (Map.Entry<Integer, List<Question>> asked : bySlot.entrySet()) {
      long begun = ticker.nanos();
      ask(asked.getKey(), asked.getValue());
      if (replicas.ownSlot().equals(OptionalInt.of(asked.getKey()))) {
        ownNanos = ticker.nanos() - begun;
      }
    }
    pause.accept(Math.max(MIN_PAUSE.toNanos(), PAUSE_FACTOR * ownNanos));
  }

  /** Adds the answers of a replica, as far as it has some. */
  private void ask(int slot, List<Question> questions) {
    Optional<RpcLink> node = replicas.operator(slot).anyOpen();
    if (node.isEmpty()) {
      return;
    }
    Deadline soon = Deadline.after(ticker, TIMEOUT);
    try (FrameStream call = watch.watch(node.get().open(StorageMethod.COMPARE, soon))) {
      questions.forEach(question -> call.send(ShardPageCodec.encodeRequest(question.request)));
      call.finish();
      for (Question question : questions) {
        call.receive().map(ShardPageCodec::decodePage).ifPresent(question.answers::add);
      }
    } catch (LinkException | MalformedMessageException e) {
      log.atDebug()
          .addKeyValue("slot", slot)
          .setCause(e)
          .log("Anti-entropy could not compare a replica");
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
