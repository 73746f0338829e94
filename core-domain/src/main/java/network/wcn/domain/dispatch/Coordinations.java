package network.wcn.domain.dispatch;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntSupplier;
import network.wcn.domain.atomic.coordination.KeyCoordination;
import network.wcn.domain.atomic.coordination.KeyReadCoordination;
import network.wcn.domain.atomic.coordination.OverwritingCoordination;
import network.wcn.domain.atomic.log.KeyLog;
import network.wcn.domain.atomic.log.KeyUpdate;
import network.wcn.domain.atomic.log.MapPurge;
import network.wcn.domain.atomic.log.RecordUpdate;
import network.wcn.domain.child.KeySpaces;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.quorum.Quorum;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.reference.ModeSwitch;
import network.wcn.domain.reference.NoteReadCoordination;
import network.wcn.domain.reference.SettlingRead;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.replication.coordination.Coordination;
import network.wcn.domain.replication.coordination.CoordinationContext;
import network.wcn.domain.replication.coordination.ListCoordination;
import network.wcn.domain.replication.coordination.MapReadCoordination;
import network.wcn.domain.replication.coordination.NearestReadCoordination;
import network.wcn.domain.replication.coordination.RecordRead;
import network.wcn.domain.replication.coordination.RecordReadCoordination;
import network.wcn.domain.replication.coordination.SetExpCoordination;
import network.wcn.domain.replication.coordination.WriteCoordination;
import network.wcn.domain.routing.ReadPlanner;
import network.wcn.domain.routing.Routes;
import network.wcn.domain.upgrade.ConversionCoordination;
import network.wcn.domain.watch.PollCoordination;
import network.wcn.domain.watch.WatchedReadCoordination;

/** Chooses the {@link Coordination} of an operation. */
public final class Coordinations {
  private Coordinations() {}

  /**
   * Returns the context in which {@code operation} runs at {@code nowUnixNanos}.
   *
   * @param routes the connections to the replicas, whose latencies decide which a read contacts
   *     first
   * @param nextTurn counts the caller's reads, as for {@link ReadPlanner#plan}
   */
  public static CoordinationContext contextOf(
      ClusterView view,
      Operation operation,
      long nowUnixNanos,
      Routes<?> routes,
      IntSupplier nextTurn) {
    Quorum quorum = Quorum.of(view, operation.key(), nowUnixNanos);
    return new CoordinationContext(
        view.schedule().effectiveVersion(nowUnixNanos),
        nowUnixNanos / 1_000_000,
        quorum,
        ReadPlanner.plan(operation, quorum.primary().replicas(), routes, nextTurn),
        /* isOverloaded= */ false,
        ModeSwitch.modeOf(NetworkReleases.of(view)));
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
      return new OverwritingCoordination(write, of(write, context), context);
    }
    Optional<MapKey> ofNote = ModeSwitch.mapOfNoteRead(operation);
    if (ofNote.isPresent() && NetworkReleases.of(view).isNative()) {
      return new ConversionCoordination(ofNote.get(), context, view);
    }
    if (ofNote.isPresent() && operation instanceof Operation.GetExp) {
      return new NoteReadCoordination(ofNote.get(), context, view);
    }
    if (operation instanceof Operation.Poll poll) {
      return new PollCoordination(poll, context, view);
    }
    return operation instanceof Operation.ListKeys list
        ? new ListCoordination(
            list,
            context,
            view,
            key -> ModeSwitch.mayList(key, list.namespace(), NetworkReleases.of(view)))
        : of(operation, context);
  }

  /** Returns the coordination of an operation that concerns one shard. */
  public static Coordination of(Operation operation, CoordinationContext context) {
    return switch (operation) {
      case Operation.SetExp change -> new SetExpCoordination(change, context);
      case Operation.Write write -> new WriteCoordination(write, context);
      case Operation.RecordRead read -> new RecordReadCoordination(read, context);
      case Operation.MapRead read -> new MapReadCoordination(read, OptionalLong.empty(), context);
      case Operation.ReadKey read -> new KeyReadCoordination(read, context);
      case Operation.ReadWatched read -> new WatchedReadCoordination(read, context);
      case Operation.Poll unused -> throw new IllegalArgumentException("a poll needs the view");
      case Operation.UpdateKey update -> new KeyCoordination(new KeyUpdate(update), context);
      case Operation.CompareAndSet request ->
          new KeyCoordination(new RecordUpdate(request), context);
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
  public static Coordination ofRepair(Operation.RecordRead read, CoordinationContext context) {
    return RecordRead.ofAllCopies(read, context);
  }

  /**
   * Returns the coordination of a full repair's vote on a record of the replica in {@code slot}.
   */
  public static Coordination ofVote(
      RecordKey key, int slot, long repairBeganSeconds, CoordinationContext context) {
    RecordKey log = KeyLog.stateKey(new MapKey(key.namespace(), key.key()));
    return new SettlingRead(key, log, slot, repairBeganSeconds, context);
  }

  /** Returns the coordination that frees the space of a deleted or expired map. */
  public static Coordination ofPurge(MapKey map, CoordinationContext context) {
    return new KeyCoordination(new MapPurge(map), context);
  }

  /** Returns why the network's settings rule {@code operation} out, if they do. */
  private static Optional<Refusal> refusalOf(Operation operation, ClusterView view) {
    Optional<Refusal> refusal = ModeSwitch.refusalOf(operation, NetworkReleases.of(view));
    return refusal.isPresent() ? refusal : KeySpaces.of(view).children().refusalOf(operation);
  }
}
