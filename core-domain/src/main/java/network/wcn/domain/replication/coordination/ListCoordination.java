package network.wcn.domain.replication.coordination;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.Migration;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.ListedKey;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.quorum.MajorityQuorum;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.listing.KeyPages;

/**
 * Coordinates one page of a key listing. Every operator is queried. Once the replies include a
 * quorum of every shard, they are merged up to the end of the shortest reply.
 *
 * <p>Every live key is listed by at least one replica of any quorum. The key certainly exists if a
 * whole quorum lists the same record. Any other key is returned as unsure, and the client checks it
 * with a read.
 *
 * @see "docs/use/records.md#listing"
 */
public final class ListCoordination extends Coordination {

  private static final int ONLY_ROUND = 0;

  private final Operation.ListKeys list;
  private final Keyspace primary;
  private final Predicate<ListedKey> mayList;

  /** The keyspace to which shards move, once operations need a joint quorum. */
  private final Optional<Keyspace> target;

  private final Set<Integer> members = new TreeSet<>();
  private final Map<Integer, Answer.Keys> pages = new LinkedHashMap<>();
  private final Set<Integer> replicasWithoutListing = new HashSet<>();

  /** Why a replica refused, as the end of an error message. */
  private String refusalSuffix = "";

  public ListCoordination(
      Operation.ListKeys list,
      CoordinationContext context,
      ClusterView view,
      Predicate<ListedKey> mayList) {
    super(context);
    this.list = list;
    this.mayList = mayList;
    this.primary = view.primary();
    this.target =
        view.migration()
            .filter(unused -> context.keyspaceVersion() == view.schedule().newVersion())
            .map(Migration::target);
    keyspaces().forEach(keyspace -> members.addAll(keyspace.members()));
  }

  private Stream<Keyspace> keyspaces() {
    return Stream.concat(Stream.of(primary), target.stream());
  }

  @Override
  protected void askFirst() {
    int keysPerOperator =
        Math.ceilDiv(KeyPages.countOf(list) * primary.replicaCount(), primary.members().size());
    calls.askAll(
        members,
        ONLY_ROUND,
        new ReplicaRequest.ListKeys(
            new Operation.ListKeys(list.namespace(), list.prefix(), list.from(), keysPerOperator),
            context.nowUnixSeconds()));
  }

  @Override
  protected void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (calls.isAnswered()) {
      return;
    }
    if (reply instanceof ReplicaReply.Answered(StorageResponse response)) {
      recordReply(call.replica(), response);
    }
    boolean isLastReply = calls.outstanding(ONLY_ROUND) == 0;
    if (keyspaces().allMatch(this::lacksOnlyAMinority)
        || (isLastReply && haveQuorumsWithout(slot -> !pages.containsKey(slot)))) {
      calls.answer(merge());
    } else if (isLastReply) {
      refuse(
          haveQuorumsWithout(replicasWithoutListing::contains)
              ? Refusal.network(
                  "a listing needs a majority of every shard's replicas, and only %d of %d operators answered%s"
                      .formatted(pages.size(), members.size(), refusalSuffix))
              : Failures.unsupportedByReplicas("a listing"));
    }
  }

  private void recordReply(int replica, StorageResponse response) {
    switch (response) {
      case StorageResponse.Succeeded(Answer.Keys page, var unused)
          when page.endShard() > list.from().index() ->
          pages.put(replica, page);
      case StorageResponse.Succeeded unused -> replicasWithoutListing.add(replica);
      case StorageResponse.Refused(Refusal refusal)
          when refusal.kind() == Refusal.Kind.PAGE_TOO_LARGE ->
          refuse(refusal);
      case StorageResponse.Refused(Refusal refusal) ->
          refusalSuffix =
              refusal.message().map(message -> "; one refused: " + message).orElse(refusalSuffix);
    }
  }

  /**
   * Returns whether so few operators are missing that every shard has a quorum. This avoids
   * checking each shard.
   */
  private boolean lacksOnlyAMinority(Keyspace keyspace) {
    return keyspace.members().stream().filter(slot -> !pages.containsKey(slot)).count()
        <= keyspace.replicaCount() / 2;
  }

  private boolean haveQuorumsWithout(IntPredicate isDown) {
    return keyspaces().allMatch(keyspace -> keyspace.outage(isDown).shardsWithoutQuorum() == 0);
  }

  private StorageResponse merge() {
    Map<ListedKey, Set<Integer>> replicasByKey = new LinkedHashMap<>();
    pages.forEach((replica, page) ->
        page.keys()
            .forEach(
                key -> replicasByKey.computeIfAbsent(key, unused -> new HashSet<>()).add(replica)));
    Map<ListedKey, ListedKey> byName = new LinkedHashMap<>();
    replicasByKey.forEach((key, replicas) -> {
      ShardId shard = ShardId.of(key.key());
      if (keyspaces()
          .allMatch(keyspace ->
              new MajorityQuorum(keyspace.replicas(shard).slots()).isReachedBy(replicas))) {
        byName.put(key.unsure(), key);
      } else {
        byName.putIfAbsent(key.unsure(), key.unsure());
      }
    });
    byName.values().removeIf(mayList.negate());
    int endShard = pages.values().stream().mapToInt(Answer.Keys::endShard).min().orElseThrow();
    return KeyPages.firstPage(list, byName.values(), endShard);
  }

  @Override
  protected void wakeUp(int timerId) {}
}
