package network.wcn.domain.replication.coordination;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.ModeSwitch;

/**
 * The state machine for one client operation: decides which requests go to which replicas, and what
 * to respond once enough of them have replied. It does no I/O. The caller executes the returned
 * effects and reports their results:
 *
 * <ul>
 *   <li>Every {@link CoordinatorEffect.Ask} must be reported exactly once through {@link #onReply},
 *       as a failure if it times out.
 *   <li>Every {@link CoordinatorEffect.WakeAfter} must be reported through {@link #onWake}, unless
 *       the answer is emitted while that timer runs.
 * </ul>
 *
 * <p>Exactly one {@link CoordinatorEffect.Answer} is emitted. Repairs of stale replicas may follow
 * it. Not thread-safe.
 */
public abstract sealed class Coordination
    permits WriteCoordination,
        RecordReadCoordination,
        MapReadCoordination,
        ParentCoordination,
        StoredRecordCoordination,
        RefusingCoordination,
        ThreeReplicaCommit,
        ListCoordination {
  final CoordinationContext context;
  final PendingCalls calls;

  Coordination(CoordinationContext context) {
    this.context = context;
    this.calls = new PendingCalls(context);
  }

  /** Returns the coordination of any operation, ready to begin. */
  public static Coordination of(
      Operation operation, CoordinationContext context, ClusterView view) {
    Optional<Refusal> refusal = refusalOf(operation, view);
    if (refusal.isPresent()) {
      return new RefusingCoordination(refusal.get(), context);
    }
    // The version of a verified record is signed, so a node cannot raise it.
    if (operation instanceof Operation.Write write && !write.namespace().isVerified()) {
      return new OverwritingCoordination(write, context);
    }
    Optional<MapKey> ofNote = ModeSwitch.mapOfNoteRead(operation);
    if (ofNote.isPresent() && view.releases().isNative()) {
      return new ConversionCoordination(ofNote.get(), context, view);
    }
    if (ofNote.isPresent() && operation instanceof Operation.GetExp) {
      return new NoteReadCoordination(ofNote.get(), context, view);
    }
    if (operation instanceof Operation.CompareAndSet request) {
      boolean excludesReference =
          view.releases().isNative() || view.settings().allowsLongLifetimes();
      return new CompareAndSetCoordination(request, context, excludesReference);
    }

    return operation instanceof Operation.ListKeys list
        ? new ListCoordination(list, context, view)
        : of(operation, context);
  }

  /** Returns the coordination of an operation that concerns one shard. */
  public static Coordination of(Operation operation, CoordinationContext context) {
    return switch (operation) {
      case Operation.SetExp change -> new SetExpCoordination(change, context);
      case Operation.Write write -> new WriteCoordination(write, context);
      case Operation.RecordRead read when read.recordKey() instanceof RecordKey.Field field ->
          MapHeaderAgreement.forClient(
              field.map(), context, () -> new RecordReadCoordination(read, context));
      case Operation.RecordRead read -> new RecordReadCoordination(read, context);
      case Operation.MapRead read ->
          MapHeaderAgreement.forClient(
              read.mapKey(), context, () -> new MapReadCoordination(read, context));
      case Operation.ReadKey read -> new KeyReadCoordination(read, context);
      case Operation.UpdateKey update -> KeyCoordination.updating(update, context);
      case Operation.CompareAndSet conditional ->
          new CompareAndSetCoordination(conditional, context, /* excludesReference= */ false);
      case Operation.Batch unused ->
          throw new IllegalArgumentException("each part of a batch has its own coordination");
      case Operation.ListKeys unused ->
          throw new IllegalArgumentException("a listing needs the view");
    };
  }

  /**
   * Returns the coordination of a read that the replica in slot {@code replica} may answer alone.
   */
  public static Coordination ofNearest(
      Operation read, int replica, CoordinationContext context, ClusterView view) {
    return refusalOf(read, view).isPresent() || ModeSwitch.mapOfNoteRead(read).isPresent()
        ? of(read, context, view)
        : new NearestReadCoordination(read, replica, context, () -> of(read, context, view));
  }

  /** Returns the coordination of a read that is made to repair all replicas. */
  public static Coordination ofRepair(Operation.Read read, CoordinationContext context) {
    return read instanceof Operation.Get(RecordKey.Field field)
        ? new FieldRepair(field, context.forRepair())
        : of(read, context.forRepair());
  }

  /** Returns the coordination that frees the space of a deleted or expired map. */
  public static Coordination ofPurge(MapKey map, long jitterSeed, CoordinationContext context) {
    return KeyCoordination.purging(map, jitterSeed, context);
  }

  /** Returns why the network's settings rule {@code operation} out, if they do. */
  private static Optional<Refusal> refusalOf(Operation operation, ClusterView view) {
    Optional<Refusal> refusal = ModeSwitch.refusalOf(operation, view.releases());
    return refusal.isPresent() ? refusal : view.keySpaces().refusalOf(operation);
  }

  /** Starts the operation. Must be called exactly once, before any other method. */
  public final List<CoordinatorEffect> begin() {
    askFirst();
    return calls.takeEffects();
  }

  /** Reports the result of the request with that number. */
  public final List<CoordinatorEffect> onReply(int call, ReplicaReply reply) {
    onReply(calls.complete(call), reply);
    return calls.takeEffects();
  }

  /** Reports that the timer of a {@link CoordinatorEffect.WakeAfter} has fired. */
  public final List<CoordinatorEffect> onWake(int timerId) {
    wakeUp(timerId);
    return calls.takeEffects();
  }

  /** Reports that the operation's deadline has passed, which fails it unless it was answered. */
  public final List<CoordinatorEffect> onDeadline() {
    refuse(Refusal.network("no majority of the replicas answered in time"));
    return calls.takeEffects();
  }

  void refuse(Refusal refusal) {
    calls.answer(StorageResponse.of(refusal));
  }

  /** Sends the first requests to the replicas. */
  abstract void askFirst();

  abstract void onReply(PendingCalls.Pending call, ReplicaReply reply);

  /** Handles the expiry of the timer with the ID {@code timerId}. */
  abstract void wakeUp(int timerId);
}
