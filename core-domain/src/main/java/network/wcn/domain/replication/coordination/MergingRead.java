package network.wcn.domain.replication.coordination;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.quorum.Quorum;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaClocks;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.RequestTrailer.Scope;

/**
 * Reads a record whose replicas may differ, in native mode. The copy with the highest {@link
 * RecordHeader#RANK} wins, however old it is: a replica that has nothing has missed it, because GC
 * keeps a tombstone until all replicas have it.
 *
 * <p>The result is written back until a quorum holds it (read repair), so that no later read
 * returns an older one. Replicas that reply late are repaired afterwards. A field is read and
 * repaired together with the header of its map.
 *
 * <p>If only some clocks show that the record has expired, it is read again once all do.
 */
final class MergingRead extends RecordRead {

  private static final int READS = -1;
  private static final int REPAIRS = -2;
  private static final int REPEAT_TIMER_ID = -3;

  private final Quorum quorum;
  private final Failures failures;
  private final ReplicaClocks clocks;
  private final Map<Integer, RecordCopy> copies = new LinkedHashMap<>(8);

  /** The replicas whose repair has failed. */
  private final Set<Integer> unrepaired = new HashSet<>(0);

  private Optional<StoredRecord> record = Optional.empty();
  private Optional<StoredRecord> mapHeader = Optional.empty();
  private boolean isResolved;
  private boolean sawFullDisk;
  private boolean mayWaitForClocks = true;
  private boolean isRepeated;

  MergingRead(Operation.RecordRead read, CoordinationContext context) {
    super(read, context);
    this.quorum = context.quorum();
    this.failures = new Failures(quorum.replicas().size());
    this.clocks = new ReplicaClocks(quorum);
  }

  @Override
  protected void askFirst() {
    calls.askAll(
        quorum.replicas(),
        READS,
        requestFor(new Operation.Get(read.recordKey()), Detail.FULL, Scope.ALL));
    calls.wakeAfter(READS, ReplicaClocks.MAX_WAIT);
  }

  @Override
  protected void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    if (nested.onReply(call, reply)) {
      return;
    }
    if (call.round() == READS) {
      RecordCopy.of(reply, Detail.FULL, context)
          .ifPresentOrElse(copy -> add(call.replica(), copy), () -> failures.add(reply));
    } else if (!reply.isDone()) {
      unrepaired.add(call.replica());
      sawFullDisk |= reply.isRefused(Refusal.Kind.DISK_FULL);
    }
    concludeIfPossible();
  }

  private void add(int replica, RecordCopy copy) {
    copies.put(
        replica, quorum.primary().replicas().contains(replica) ? copy : withoutLeftovers(copy));
    clocks.add(replica, copy.clockUnixMillis());
    if (isResolved) {
      repair(replica);
    } else if (quorum.isReachedBy(copies.keySet())) {
      isResolved = true;
      record = newest(copies.values(), RecordCopy::record);
      mapHeader = newest(copies.values(), RecordCopy::mapHeader);
      copies.keySet().forEach(this::repair);
    }
  }

  /**
   * Leaves out what a joiner may have held before it was removed, and has not dropped yet. GC has
   * not waited for it. Whatever it has rightly copied, the old replicas have too.
   */
  private RecordCopy withoutLeftovers(RecordCopy copy) {
    Predicate<RecordHeader> isOld = header -> Retention.isDayOld(header, context.nowUnixSeconds());
    RecordCopy ofRecord =
        copy.header().filter(isOld).isPresent() ? RecordCopy.nothing(copy.clockUnixMillis()) : copy;
    return ofRecord.withMapHeader(copy.mapHeader().filter(stored -> !isOld.test(stored.header())));
  }

  private static Optional<StoredRecord> newest(
      Collection<RecordCopy> copies, Function<RecordCopy, Optional<StoredRecord>> part) {
    return copies.stream()
        .flatMap(copy -> part.apply(copy).stream())
        .filter(stored -> !stored.isTtlChange())
        .reduce(StoredRecord::merge);
  }

  private void repair(int replica) {
    RecordCopy copy = Objects.requireNonNull(copies.get(replica));
    if (!holds(copy.record(), record)) {
      calls.ask(
          replica, REPAIRS, new ReplicaRequest.Repair(read.recordKey(), record.orElseThrow()));
    }
    if (!holds(copy.mapHeader(), mapHeader)) {
      calls.ask(
          replica,
          REPAIRS,
          new ReplicaRequest.Repair(
              MapHeader.keyOf(new MapKey(read.namespace(), read.key())), mapHeader.orElseThrow()));
    }
  }

  /** Returns whether a replica with {@code held} has {@code wanted} or a later record. */
  private boolean holds(Optional<StoredRecord> held, Optional<StoredRecord> wanted) {
    if (wanted.isEmpty() || held.isEmpty()) {
      return wanted.isEmpty();
    }
    return wanted.get().header().isLiveAtMillis(clocks.passed())
        ? held.get().merge(wanted.get()).equals(held.get())
        : held.get().header().includes(wanted.get().header());
  }

  private void concludeIfPossible() {
    if (calls.isAnswered() || isRepeated) {
      return;
    }
    Set<Integer> holders = new HashSet<>(copies.keySet());
    holders.removeAll(unrepaired);
    Set<Integer> candidates = calls.awaitedReplicas(READS);
    boolean isLastReply = candidates.isEmpty();
    candidates.addAll(holders);
    holders.removeAll(calls.awaitedReplicas(REPAIRS));
    if (isResolved && quorum.isReachedBy(holders)) {
      QuorumRecord found = new QuorumRecord(record, mapHeader, clocks.passed());

      boolean hasWaited = isLastReply || !mayWaitForClocks;
      if (!found.isInDoubt(clocks)) {
        conclude(found);
      } else if (hasWaited && clocks.gap().toMillis() <= ReplicaClocks.SKEW_MILLIS) {
        isRepeated = true;
        calls.wakeAfter(REPEAT_TIMER_ID, clocks.gap());
      } else if (isLastReply) {
        refuse(ReplicaClocks.DISAGREEMENT);
      }
    } else if (!quorum.isReachedBy(candidates)) {
      Optional<QuorumRecord> found = sawFullDisk ? withoutRepair() : Optional.empty();
      found.ifPresent(this::conclude);
      if (!sawFullDisk || isLastReply) {
        refuse(
            isResolved
                ? Refusal.network("the record could not be written to a majority of its replicas")
                : failures.refusal());
      }
    }
  }

  /**
   * Finds a result although full disks refuse the repair. A read may use any quorum, and may return
   * a record once a quorum holds it or a later one. So the newest copies are left out one by one.
   * Such a write has never been on a quorum, and like any failed write it may still take effect
   * later.
   *
   * <pre>
   * A  B  C    result      why
   * v3 v2 v1   v2          B and C are a quorum, and A and B hold v2 or later
   * v1 -  -    nothing     B and C are a quorum
   * v1 -  ?    undecided   A and C may have acknowledged v1
   * </pre>
   */
  private Optional<QuorumRecord> withoutRepair() {
    Map<Integer, RecordCopy> remaining = new HashMap<>(copies);
    while (quorum.isReachedBy(remaining.keySet())) {
      Optional<StoredRecord> result = newest(remaining.values(), RecordCopy::record);
      Map<Integer, RecordCopy> holders = new HashMap<>(copies);
      holders.values().removeIf(copy -> !holds(copy.record(), result));
      if (quorum.isReachedBy(holders.keySet())) {
        return Optional.of(
            new QuorumRecord(
                result, newest(remaining.values(), RecordCopy::mapHeader), clocks.passed()));
      }
      remaining.values().removeIf(copy -> holds(copy.record(), result));
    }
    return Optional.empty();
  }

  @Override
  protected void wakeUp(int timerId) {
    if (timerId == REPEAT_TIMER_ID) {
      RecordRead again = new MergingRead(read, context);
      run(again, unused -> conclude(again.result()));
    } else if (!nested.wakeUp(timerId)) {
      mayWaitForClocks = false;
      concludeIfPossible();
    }
  }
}
