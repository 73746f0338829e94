package network.wcn.domain.direct;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.map.MapState;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.KeyspaceSchedule;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.reference.ModeSwitch;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;

/**
 * Authorizes a client's direct call to a replica. A client may only do what a coordinator would do
 * on its behalf.
 *
 * <pre>
 *  set, del      within the limits for clients
 *  set_exp       never: it could revive an expired record, and a single replica cannot tell
 *                whether the record has expired
 *  read repair   if it would be allowed as a set or del. Otherwise the node repairs the record
 *                from what the replicas hold, and takes nothing from the client
 *  reads         at the present time, in bounded parts, and never of an expired value
 * </pre>
 *
 * <p>In a verified namespace the client must do read repair itself. So it writes back records of
 * any age, whose signatures the database checks, and a long read keeps the time at which it began.
 *
 * <p>A call must use one of the client's namespaces and the current keyspace, and go to a replica
 * of the key. A node cannot check that the client also calls the other replicas.
 *
 * @see "docs/internals/threats.md#direct-calls"
 */
public final class DirectRights {
  /** How far the time of a read may differ from the node's, to allow for clock skew and latency. */
  static final long READ_TIME_TOLERANCE_SECONDS = 5;

  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  private DirectRights() {}

  /** What a node does with a direct request. */
  public sealed interface Verdict {
    /** Send {@code request} to that operator, and discard everything else that the client sent. */
    record Serve(int slot, StorageRequest request) implements Verdict {}

    record Refuse(DirectRefusal reason) implements Verdict {}
  }

  /**
   * Returns what to do with {@code direct}.
   *
   * @param mayUse the client's namespaces, by {@link
   *     network.wcn.domain.auth.ClientRights#mayUseDirectly}
   * @param isClockWrong whether the node has found its own clock wrong
   */
  public static Verdict check(
      ClusterView view,
      DirectRequest direct,
      Predicate<Namespace> mayUse,
      boolean isClockWrong,
      long nowUnixNanos) {
    StorageRequest request = direct.request();
    Operation operation = request.operation();
    if (!mayUse.test(operation.namespace())) {
      return new Verdict.Refuse(DirectRefusal.NAMESPACE);
    }
    if (isClockWrong) {
      return new Verdict.Refuse(DirectRefusal.CLOCK);
    }
    if (!matchesCurrentKeyspace(view, direct, nowUnixNanos)) {
      return new Verdict.Refuse(DirectRefusal.KEYSPACE);
    }
    OptionalInt slot = view.slotOf(direct.replica());
    if (slot.isEmpty() || !isReplicaOf(view, slot.getAsInt(), ShardId.of(operation.key()))) {
      return new Verdict.Refuse(DirectRefusal.NOT_A_REPLICA);
    }
    if (ModeSwitch.mapOfNoteRead(operation).isPresent()) {
      return new Verdict.Refuse(DirectRefusal.SCOPE);
    }
    long nowUnixSeconds = nowUnixNanos / NANOS_PER_SECOND;
    return switch (operation) {
      case Operation.Write write ->
          checkWrite(slot.getAsInt(), write, request, view.settings().maxTtl(), nowUnixSeconds);
      case Operation.Extension unused -> new Verdict.Refuse(DirectRefusal.SCOPE);
      case Operation.Read read -> checkRead(slot.getAsInt(), read, request, nowUnixSeconds);
    };
  }

  private static boolean matchesCurrentKeyspace(
      ClusterView view, DirectRequest direct, long nowUnixNanos) {
    OptionalLong version = direct.request().keyspaceVersion();
    return version.isPresent()
        && meansSameKeyspace(view, direct.migrationId(), version.getAsLong())
        && view.schedule().acceptsOperation(version.getAsLong(), nowUnixNanos);
  }

  /**
   * Returns whether {@code version} names the same keyspace for a client and for the node. A
   * migration starts from the keyspace that the one before it has left, so a client has as much
   * time to learn of the start as a node.
   */
  private static boolean meansSameKeyspace(ClusterView view, long migrationId, long version) {
    long latest = view.contract().migration().id();
    KeyspaceSchedule schedule = view.schedule();
    return migrationId == latest
        || (migrationId == latest - 1 && schedule.migrating() && version == schedule.oldVersion());
  }

  private static boolean isReplicaOf(ClusterView view, int slot, ShardId shard) {
    return view.primaryReplicas(shard).contains(slot)
        || view.migratingReplicas(shard).filter(next -> next.contains(slot)).isPresent();
  }

  private static Verdict checkWrite(
      int slot,
      Operation.Write write,
      StorageRequest request,
      Duration maxTtl,
      long nowUnixSeconds) {
    boolean isRepair = ReplicaMessages.isRepair(request);
    if (write instanceof Operation.SetExp) {
      return new Verdict.Refuse(isRepair ? DirectRefusal.REPAIR : DirectRefusal.SET_EXP);
    }
    RequestLimits limits =
        write.namespace().isVerified()
            ? RequestLimits.OF_VERIFIED_NAMESPACE
            : RequestLimits.DEFAULT.withMaxTtl(maxTtl);
    if (limits.check(write, nowUnixSeconds).isPresent()) {
      return new Verdict.Refuse(isRepair ? DirectRefusal.REPAIR : DirectRefusal.LIMITS);
    }
    if (isRepair && !request.incoming().equals(write.incoming())) {
      return new Verdict.Refuse(DirectRefusal.REPAIR);
    }
    return new Verdict.Serve(
        slot,
        ReplicaMessages.toWire(
            RequestLimits.replicaRequestFor(write, nowUnixSeconds),
            request.keyspaceVersion().orElseThrow()));
  }

  private static Verdict checkRead(
      int slot, Operation.Read read, StorageRequest request, long nowUnixSeconds) {
    if (RequestLimits.checkSize(read).isPresent()) {
      return new Verdict.Refuse(DirectRefusal.LIMITS);
    }
    if (request.trailer().orElse(null) instanceof RequestTrailer.Page page
        && read instanceof Operation.MapRead) {
      return page.viewUnixMillis().isEmpty()
          ? new Verdict.Serve(slot, request)
          : new Verdict.Refuse(DirectRefusal.READ_TIME);
    }
    Optional<RequestTrailer.Read> metadata =
        metadataWantedBy(request)
            .filter(requested ->
                read.namespace().isVerified() || isPresentTime(requested, nowUnixSeconds));
    if (metadata.isEmpty()) {
      return new Verdict.Refuse(DirectRefusal.READ_TIME);
    }
    // A count without a digest is not bounded.
    return read instanceof Operation.HCard
        ? new Verdict.Refuse(DirectRefusal.SCOPE)
        : new Verdict.Serve(slot, request);
  }

  private static Optional<RequestTrailer.Read> metadataWantedBy(StorageRequest request) {
    return ReplicaMessages.fromWire(request).orElse(null) instanceof ReplicaRequest.Read read
        ? read.metadata()
        : Optional.empty();
  }

  private static boolean isPresentTime(RequestTrailer.Read requested, long nowUnixSeconds) {
    return requested.nowUnixSeconds() >= nowUnixSeconds - READ_TIME_TOLERANCE_SECONDS
        && requested.nowUnixSeconds() <= nowUnixSeconds + READ_TIME_TOLERANCE_SECONDS;
  }

  /**
   * Returns whether the response to a served request must be checked with {@link #refusalOfAnswer}.
   */
  public static boolean mayRevealExpiredValue(StorageRequest request) {
    return (request.operation() instanceof Operation.RecordRead read
            && read.recordKey() instanceof RecordKey.Field)
        || asksForExpiredValue(request);
  }

  private static boolean asksForExpiredValue(StorageRequest request) {
    return request.operation() instanceof Operation.Get
        && metadataWantedBy(request)
            .filter(requested ->
                requested.detail() == RequestTrailer.Detail.FULL
                    && requested.scope() == RequestTrailer.Scope.ALL)
            .isPresent();
  }

  /** Returns why the client may not see the replica's {@code response}, or empty if it may. */
  public static Optional<DirectRefusal> refusalOfAnswer(
      StorageRequest request, StorageResponse response) {
    if (!(new ReplicaReply.Answered(response).metadata().orElse(null)
        instanceof ReplicaMetadata.OfRecord record)) {
      return Optional.empty();
    }
    if (MapState.of(record.mapHeader()).ttl().isPresent()) {
      // The answer may have a field of an expired map.
      return Optional.of(DirectRefusal.SCOPE);
    }
    boolean reveals = asksForExpiredValue(request) && record.hiddenPayload().isPresent();
    return reveals ? Optional.of(DirectRefusal.EXPIRED_VALUE) : Optional.empty();
  }

  /**
   * Returns the read with which the node repairs a record itself, after refusing a client that
   * found the record's replicas to differ. This grants nothing new, since the client could send
   * that read to any coordinator. It reads the value, because two writes with the same version may
   * differ in nothing else.
   */
  public static Optional<Operation.RecordRead> repairAfter(
      DirectRefusal reason, Operation refused) {
    boolean replicasDiffer =
        reason == DirectRefusal.REPAIR || reason == DirectRefusal.EXPIRED_VALUE;
    return replicasDiffer && refused instanceof Operation.OfRecord recordOperation
        ? Optional.of(new Operation.Get(recordOperation.recordKey()))
        : Optional.empty();
  }
}
