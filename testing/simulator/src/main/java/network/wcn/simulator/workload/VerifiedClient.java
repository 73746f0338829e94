package network.wcn.simulator.workload;

import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import network.wcn.domain.client.HybridLogicalClock;
import network.wcn.domain.direct.DirectRequest;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ClusterViewReader;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.coordination.CoordinatorEffect;
import network.wcn.domain.verified.AgreedClock;
import network.wcn.domain.verified.NamespaceOwner;
import network.wcn.domain.verified.VerifiedCoordination;
import network.wcn.domain.verified.VerifiedRetry;
import network.wcn.domain.verified.ViewRefresh;
import network.wcn.domain.verified.ViewVote;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.world.Clocks;
import network.wcn.simulator.world.Links;
import network.wcn.simulator.world.LyingOperator;
import network.wcn.simulator.world.SimulatedChain;
import network.wcn.simulator.world.SimulatedNode;
import network.wcn.simulator.world.SimulatedSignatures;
import network.wcn.simulator.world.World;

/**
 * Simulates a client of a verified namespace. It determines the view and the time by majority, and
 * retries an operation until it succeeds or its attempts are used up. The liar is one of its
 * bootstrap nodes, and always replies first.
 */
public final class VerifiedClient {
  private static final int MAX_ATTEMPTS = 10;
  private static final int MAX_CALLS = 500;
  private static final long CALL_TIMEOUT_NANOS = 2 * World.SECOND;
  private static final int BOOTSTRAP_NODES = 3;

  private final World world;
  private final LyingOperator liar;
  private final SplittableRandom random;
  private final ClusterViewReader reader;
  private final Clocks.Clock wallClock;
  private final AgreedClock clock = new AgreedClock();
  private final HybridLogicalClock versions = new HybridLogicalClock();
  private ClusterView view;

  public VerifiedClient(World world, LyingOperator liar) {
    this.world = world;
    this.liar = liar;
    this.random = world.splitRandom();
    this.reader = world.chain.reader();
    this.view = reader.read(world.chain.view()).orElseThrow();
    this.wallClock =
        random.nextInt(4) == 0
            ? world.clocks.newClockAhead(random.nextLong(-9_000, 9_000) * World.SECOND)
            : world.clocks.newClock();
  }

  /**
   * Returns the agreed time. Asks as few operators as possible. The liar and the operators without
   * shards report a wrong time.
   */
  long unixMicros() {
    for (int slot = liar.slot; ; slot = (slot + 1) % world.operators.size()) {
      long now = world.nowNanos();
      OptionalLong agreed = clock.unixMicros(wallClock.unixMicros(), now);
      if (agreed.isPresent()) {
        return agreed.getAsLong();
      }
      long reported =
          slot == liar.slot || !view.primary().members().contains(slot)
              ? liar.unixMicros()
              : world.operator(slot).nodes.getFirst().clock.unixMicros();
      clock.add(view, SimulatedChain.id(slot), reported, now, now, wallClock.unixMicros());
    }
  }

  public RecordVersion nextVersion(RecordKey key) {
    return versions.next(key, unixMicros());
  }

  private void refreshView() {
    ViewRefresh refresh = new ViewRefresh(Optional.of(view.contract()));
    while (refresh.nextPoll().isPresent()) {
      refresh.onPolled(
          poll(
              switch (refresh.nextPoll().orElseThrow()) {
                case MEMBERS -> view.primary().members();
                case BOOTSTRAP ->
                    IntStream.range(0, BOOTSTRAP_NODES)
                        .mapToObj(next -> (liar.slot + next) % world.operators.size())
                        .toList();
              }));
    }
    refresh.newView().ifPresent(reported -> view = reader.read(reported).orElseThrow());
  }

  private Optional<ContractView> poll(List<Integer> voters) {
    ViewVote<Integer> vote = new ViewVote<>(voters.size());
    Optional<ContractView> agreed =
        voters.contains(liar.slot) ? vote.add(liar.slot, liar.view()) : Optional.empty();
    for (int slot : voters) {
      if (agreed.isEmpty() && slot != liar.slot) {
        agreed =
            world
                .operator(slot)
                .anyReachableNode()
                .flatMap(node -> vote.add(slot, node.view().contract()));
      }
    }
    return agreed;
  }

  /**
   * Carries out an operation.
   *
   * @param onWrite gets each write before it is sent
   * @param onEnd gets the response of the last attempt
   */
  public void run(
      Operation operation, Consumer<Operation.Set> onWrite, Consumer<StorageResponse> onEnd) {
    new Attempt(operation, /* attemptNumber= */ 1, onWrite, onEnd).begin();
  }

  private final class Attempt {
    private final Operation operation;
    private final int attemptNumber;
    private final Consumer<Operation.Set> onWrite;
    private final Consumer<StorageResponse> onEnd;
    private final ContractView contract = view.contract();
    private final VerifiedCoordination coordination;
    private final BitSet pendingCalls = new BitSet();
    private boolean isAnswered;

    Attempt(
        Operation operation,
        int attemptNumber,
        Consumer<Operation.Set> onWrite,
        Consumer<StorageResponse> onEnd) {
      this.operation = operation;
      this.attemptNumber = attemptNumber;
      this.onWrite = onWrite;
      this.onEnd = onEnd;
      this.coordination =
          new VerifiedCoordination(
              operation, SimulatedSignatures.OWNER, view, unixMicros() * 1_000);
    }

    void begin() {
      // Half of the writes use a shared signature, here for a batch of the same write twice.
      if (operation instanceof Operation.Write write
          && NamespaceOwner.mayShareSignature(write)
          && write.version().micros() % 2 == 0) {
        carryOut(
            coordination.begin(
                SimulatedSignatures.OWNER.signTogether(List.of(write, write)).getFirst()));
      } else {
        carryOut(coordination.begin());
      }
    }

    private void carryOut(List<CoordinatorEffect> effects) {
      for (CoordinatorEffect effect : effects) {
        switch (effect) {
          case CoordinatorEffect.Ask ask -> ask(ask.call(), ask.replica(), ask.message());
          case CoordinatorEffect.WakeAfter(_, Duration delay) ->
              world.after(delay.toNanos(), () -> carryOut(coordination.onWake()));
          case CoordinatorEffect.Answer(StorageResponse response) -> onResponse(response);
        }
      }
      if (!isAnswered && pendingCalls.isEmpty()) {
        throw new SimulationException(
            Guarantee.ANSWERS_COME_IN_TIME, operation + " waits for nothing");
      }
    }

    private void ask(int call, int slot, StorageRequest request) {
      if (call > MAX_CALLS) {
        throw new SimulationException(Guarantee.WORK_IS_BOUNDED, operation + " is at call " + call);
      }
      if (request.operation() instanceof Operation.Set write) {
        onWrite.accept(write);
        liar.recordWrite(write);
      }
      pendingCalls.set(call);
      int nodeOwner = SimulatedChain.listedIn(contract, slot);
      Optional<SimulatedNode> node = world.operator(nodeOwner).anyReachableNode();
      Consumer<StorageResponse> respond =
          response ->
              world.send(
                  nodeOwner,
                  Links.CLIENTS,
                  () -> onReply(call, new ReplicaReply.Answered(response)));
      if (nodeOwner == liar.slot) {
        liar.answer(request.operation()).ifPresent(respond);
      } else if (node.isPresent()) {
        DirectRequest direct =
            new DirectRequest(SimulatedChain.id(slot), contract.migration().id(), request);
        world.send(Links.CLIENTS, nodeOwner, () -> node.get().serveDirectly(direct, respond));
      }
      world.after(
          node.isPresent() ? CALL_TIMEOUT_NANOS : World.MILLI,
          () -> onReply(call, new ReplicaReply.Failed(ReplicaReply.Reason.TIMED_OUT)));
    }

    private void onReply(int call, ReplicaReply reply) {
      if (pendingCalls.get(call)) {
        pendingCalls.clear(call);
        carryOut(coordination.onReply(call, reply));
      }
    }

    private void onResponse(StorageResponse response) {
      if (isAnswered) {
        throw new SimulationException(
            Guarantee.ANSWERS_COME_IN_TIME, operation + " has two answers");
      }
      isAnswered = true;
      switch (response) {
        case StorageResponse.Refused(Refusal refusal) ->
            VerifiedRetry.pauseAfter(attemptNumber, refusal, MAX_ATTEMPTS, Long.MAX_VALUE)
                .ifPresentOrElse(
                    pause -> world.after(pause.toNanos(), this::retry),
                    () -> onEnd.accept(response));
        case StorageResponse.Succeeded(Answer answer, _) -> {
          versions.observe(operation, answer, unixMicros());
          onEnd.accept(response);
        }
      }
    }

    private void retry() {
      refreshView();
      new Attempt(operation, attemptNumber + 1, onWrite, onEnd).begin();
    }
  }
}
