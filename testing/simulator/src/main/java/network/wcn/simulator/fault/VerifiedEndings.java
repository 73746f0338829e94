package network.wcn.simulator.fault;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.Labels;
import network.wcn.domain.keyspace.Placement;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.reads.PageLimits;
import network.wcn.domain.verified.ViewVote;
import network.wcn.simulator.run.Guarantee;
import network.wcn.simulator.run.SimulationException;
import network.wcn.simulator.workload.VerifiedClient;
import network.wcn.simulator.world.Links;
import network.wcn.simulator.world.LyingOperator;
import network.wcn.simulator.world.SimulatedChain;
import network.wcn.simulator.world.SimulatedDatabase;
import network.wcn.simulator.world.SimulatedKeys;
import network.wcn.simulator.world.SimulatedSignatures;
import network.wcn.simulator.world.World;

/**
 * Ends a {@code VerifiedSimulation} with one of the scenarios that random faults and small values
 * do not produce. Each leaves the network in a state that {@code VerifiedHistory} does not track,
 * so a run has only one.
 */
public final class VerifiedEndings {
  private static final MapKey MAP =
      new MapKey(SimulatedSignatures.OWNER.namespace(), SimulatedKeys.key(0));
  private static final int BOOTSTRAP_NODES = 5;

  /** One read may hit a slow link, but not this many in a row. */
  private static final int TIMED_READS = 10;

  private final World world;
  private final LyingOperator liar;
  private final SplittableRandom random;
  private final VerifiedClient client;

  /** The slots of the replicas of {@link #MAP}, with the liar last if it is one of them. */
  private final List<Integer> replicas;

  private int fieldCount;

  /** Prepares an ending. The network must have had no fault or migration for a while. */
  public VerifiedEndings(World world, LyingOperator liar) {
    this.world = world;
    this.liar = liar;
    this.random = world.splitRandom();
    this.client = new VerifiedClient(world, liar);
    this.replicas =
        world.chain.keyspacesInUse().getFirst().replicas(ShardId.of(MAP.key())).slots().stream()
            .sorted(Comparator.comparing(slot -> slot == liar.slot))
            .toList();
  }

  public void runRandomEnding() {
    switch (random.nextInt(5)) {
      case 0 -> bootstrapWithTwoNodesOfTheLiar();
      case 1 -> readWhileTwoHoldersRebuild();
      case 2 -> writeBackBesideASilentReplica();
      case 3 -> scanLargeValues();
      default -> migrateToThreeReplicas();
    }
  }

  /**
   * Checks that a new client gets the true view, although the liar runs two of its five bootstrap
   * nodes and answers first.
   */
  private void bootstrapWithTwoNodesOfTheLiar() {
    ViewVote<Integer> vote = new ViewVote<>(BOOTSTRAP_NODES);
    Optional<ContractView> agreedView = Optional.empty();
    for (int node = 0; node < BOOTSTRAP_NODES && agreedView.isEmpty(); node++) {
      agreedView = vote.add(node, node < BOOTSTRAP_NODES / 2 ? liar.view() : world.chain.view());
    }
    if (!agreedView.equals(Optional.of(world.chain.view()))) {
      throw new SimulationException(
          Guarantee.ANSWERS_ARE_VALID, "a new client takes the view " + agreedView);
    }
  }

  /**
   * Stores a write on three honest replicas, cuts one off and marks two as incomplete. Checks that
   * a read does not report the record as absent.
   */
  private void readWhileTwoHoldersRebuild() {
    RecordKey key = storeNewField(Bytes.utf8("acknowledged"), /* holderCount= */ 3);
    world.network.cutOff(replicas.get(0));
    replicas
        .subList(1, 3)
        .forEach(slot -> world.operator(slot).database.loseData(/* wipesDisk= */ false));
    if (call(new Operation.Get(key))
        .equals(StorageResponse.of(new Answer.Found(Optional.empty())))) {
      throw new SimulationException(
          Guarantee.WRITES_ARE_DURABLE, key + " is not found during a refill");
    }
  }

  /** A read that has to write back must not wait until its call to a silent replica times out. */
  private void writeBackBesideASilentReplica() {
    world.network.cut(Links.CLIENTS, replicas.getLast());
    for (int read = 0; read < TIMED_READS; read++) {
      long beginNanos = world.nowNanos();
      var _ =
          call(new Operation.Get(storeNewField(Bytes.utf8("half finished"), /* holderCount= */ 3)));
      if (world.nowNanos() - beginNanos < World.SECOND) {
        return;
      }
    }
    throw new SimulationException(
        Guarantee.ANSWERS_COME_IN_TIME, "a silent replica holds up every write-back");
  }

  private void scanLargeValues() {
    int maxBytes = PageLimits.DEFAULT.maxBytes();
    Bytes value = Bytes.wrap(new byte[maxBytes / 2 + 1]);
    var _ = storeNewField(value, /* holderCount= */ 4);
    var _ = storeNewField(value, /* holderCount= */ 4);
    if (call(new Operation.HScan(MAP, 100, Optional.empty()))
            instanceof StorageResponse.Succeeded(Answer.Page(MapPage page), _)
        && page.entries().stream().mapToInt(entry -> entry.record().value().size()).sum()
            > maxBytes) {
      throw new SimulationException(
          Guarantee.LIMITS_HOLD, "a page has more than " + maxBytes + " bytes");
    }
  }

  /**
   * Starts a migration to three replicas, which are too few to tolerate a liar. Checks that a new
   * client refuses its operation as invalid.
   */
  private void migrateToThreeReplicas() {
    List<Placement.Member> members =
        replicas.stream()
            .sorted()
            .map(slot -> new Placement.Member(slot, Labels.NONE, 100))
            .toList();
    world
        .chain
        .callsToStart(new Placement(ReplicaSet.MIN_SIZE, members))
        .forEach(call -> world.chain.call(SimulatedChain.OWNER, call));
    StorageResponse response = call(new VerifiedClient(world, liar), new Operation.HCard(MAP));
    if (!(response instanceof StorageResponse.Refused(Refusal refusal) && refusal.isInvalid())) {
      throw new SimulationException(
          Guarantee.LIMITS_HOLD, "on the way to three replicas a client gets " + response);
    }
  }

  /**
   * Stores a new field, which neither the workload nor the liar knows, on the first {@code
   * holderCount} replicas.
   */
  private RecordKey storeNewField(Bytes value, int holderCount) {
    RecordKey key = MAP.field(Bytes.utf8("ending " + fieldCount++));
    Expiration expiration = new Expiration(world.clocks.unixSeconds() + 3_600);
    Operation.Set write =
        SimulatedSignatures.OWNER
            .sign(new Operation.Set(key, value, expiration, client.nextVersion(key)))
            .toWrite();
    var records =
        List.of(new SimulatedDatabase.ExportedRecord(key, write.incoming().orElseThrow()));
    replicas
        .subList(0, holderCount)
        .forEach(slot -> world.operator(slot).database.loadIgnoringSpace(records));
    return key;
  }

  private StorageResponse call(Operation operation) {
    return call(client, operation);
  }

  /** Lets time pass until the operation has ended. */
  private StorageResponse call(VerifiedClient caller, Operation operation) {
    List<StorageResponse> responses = new ArrayList<>();
    caller.run(operation, _ -> {}, responses::add);
    while (responses.isEmpty()) {
      world.queue.runUntil(world.nowNanos() + 100 * World.MILLI, () -> {});
    }
    return responses.getFirst();
  }
}
