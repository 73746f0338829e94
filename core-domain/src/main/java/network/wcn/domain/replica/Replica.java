package network.wcn.domain.replica;

import static network.wcn.domain.replica.ReplicaPhase.BOOTSTRAPPING;
import static network.wcn.domain.replica.ReplicaPhase.CHECKING;
import static network.wcn.domain.replica.ReplicaPhase.CLAIMED;
import static network.wcn.domain.replica.ReplicaPhase.COMPLETE;
import static network.wcn.domain.replica.ReplicaPhase.DUPLICATE;
import static network.wcn.domain.replica.ReplicaPhase.INCOMPLETE;
import static network.wcn.domain.replica.ReplicaPhase.NEW;
import static network.wcn.domain.replica.ReplicaPhase.RELEASED;
import static network.wcn.domain.replica.ReplicaPhase.UNCLAIMED;
import static network.wcn.domain.replica.ReplicaPhase.UNDECIDED;
import static network.wcn.domain.replica.ReplicaPhase.WRITABLE;
import static network.wcn.domain.replica.ReplicaPhase.WRONG_OWNER;

import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.InvariantException;
import network.wcn.domain.instance.DatabaseInstance;
import network.wcn.domain.instance.OwnershipAnswer;
import network.wcn.domain.instance.OwnershipCheck;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replica.ReplicaEvent.DatabaseChecked;
import network.wcn.domain.replica.ReplicaEvent.Distrusted;
import network.wcn.domain.replica.ReplicaEvent.Imported;
import network.wcn.domain.replica.ReplicaEvent.LossInherited;
import network.wcn.domain.replica.ReplicaEvent.Lost;
import network.wcn.domain.replica.ReplicaEvent.NetworkProbed;
import network.wcn.domain.replica.ReplicaEvent.OwnershipAnswered;
import network.wcn.domain.replica.ReplicaEvent.OwnershipInvalidated;
import network.wcn.domain.replica.ReplicaEvent.OwnershipJudged;
import network.wcn.domain.replica.ReplicaEvent.Reassigned;
import network.wcn.domain.replica.ReplicaEvent.RebuildReported;
import network.wcn.domain.replica.ReplicaEvent.ReferenceDelivered;
import network.wcn.domain.replica.ReplicaEvent.ReferenceDeliveryLost;
import network.wcn.domain.replica.ReplicaEvent.Released;
import network.wcn.domain.replica.ReplicaEvent.RequestReceived;
import network.wcn.domain.replica.ReplicaEvent.Restored;
import network.wcn.domain.replica.ReplicaEvent.WasAway;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageRequest;

/**
 * The state machine that decides whether a replica may answer. Immutable.
 *
 * <p>A read quorum and a write quorum always share a replica. If that replica has lost the write
 * and replies "not found", the write is hidden. So the invariant is: a replica serves reads of a
 * shard only from the operator's single database, and only if that database holds every write that
 * the operator has acknowledged. Time never makes a database complete or incomplete: one that was
 * switched off has lost nothing.
 *
 * <p>The database and each of its nodes run an instance of this class. A request is served only if
 * it passes all of these checks:
 *
 * <ol>
 *   <li>At the node, the database has accepted the node's latest {@link OwnershipCheck}, or does
 *       not support such checks ({@link #refusalAtNode}).
 *   <li>At the node, a client's write also needs the state WRITABLE: the network holds data, or its
 *       databases are complete (the same method).
 *   <li>At the database, the server has not restarted since that ownership check, is not a
 *       duplicate instance, and runs on the right directory ({@link #refusalAtDatabase}).
 *   <li>At the database, a read also needs a shard that neither awaits a rebuild nor has moved to
 *       another operator ({@link #unreadableShards}, which {@code StorageReads} enforces). Writes
 *       to missing shards are accepted.
 * </ol>
 *
 * <p>The operator can waive the invariant with {@code wcn db release}, which forces an incomplete
 * database online. And a joiner replies for {@linkplain DroppedShards#incoming incoming} shards
 * before it has copied them, because they are read only in joint quorums.
 *
 * <p>{@link #on} is the transition table, and {@link ReplicaPhase} rejects illegal transitions.
 *
 * <p>Nodes of the reference send no rebuild reports, so their empty database must itself
 * distinguish a joining operator from a member that lost its disk. A member gets requests before a
 * migration starts, so it sees two keyspace versions, and becomes INCOMPLETE. A joiner sees only
 * the new version and has never acknowledged anything, so it becomes COMPLETE when the migration
 * delivers data.
 *
 * @see "docs/internals/replica-states.md"
 */
public final class Replica {
  /** The refusal of a node that cannot decide yet. The caller should try another node. */
  public static final Refusal NOT_READY = Refusal.Kind.NOT_READY.refusal();

  private final Access access;
  private final ReplicaPhase writePhase;
  private final Contents contents;

  /** Computed once, because every read needs it. */
  private final MissingShards unreadableShards;

  /**
   * Whether requests may reach the database, as decided by the latest ownership check.
   *
   * @param run the database {@linkplain DatabaseInstance run} that judged that check
   * @param untilMillis when a database's refusal expires, unless its cause is seen again
   */
  private record Access(ReplicaPhase phase, long run, long untilMillis) {
    ReplicaPhase at(long nowMillis) {
      return nowMillis < untilMillis ? phase : CLAIMED;
    }
  }

  /**
   * Which shards the database holds completely.
   *
   * @param cause why the missing shards are missing
   * @param keyspaceVersion the version that all requests so far have carried; present only in
   *     UNDECIDED
   */
  private record Contents(
      ReplicaPhase phase,
      MissingShards missing,
      Loss.Cause cause,
      DroppedShards dropped,
      Provenance provenance,
      OptionalLong keyspaceVersion) {
    Contents {
      if ((phase == COMPLETE || phase == RELEASED) != missing.shards().isEmpty()) {
        throw new InvariantException(
            "a database that is " + phase + " cannot lack " + missing.shards());
      }
      // A shard that awaits a rebuild is tracked as missing, not as dropped.
      dropped = dropped.without(missing.shards());
      provenance = phase == RELEASED ? provenance.withAcceptedLoss(missing.since()) : provenance;
    }
  }

  private Replica(Access access, ReplicaPhase writePhase, Contents contents) {
    this.access = access;
    this.writePhase = writePhase;
    this.contents = contents;
    this.unreadableShards =
        new MissingShards(
            contents.missing.since(), contents.missing.shards().with(contents.dropped.movedAway()));
  }

  /**
   * Returns the state of a node that has had no reply from its database yet, and so serves nothing.
   */
  public static Replica ofStartingNode() {
    return new Replica(
        new Access(UNCLAIMED, DatabaseInstance.NO_RUN, Long.MAX_VALUE),
        CHECKING,
        lacking(MissingShards.all(0)).contents);
  }

  /** Returns the state of a database that was just created. */
  public static Replica created(long nowUnixMicros) {
    return saved(NEW, MissingShards.all(nowUnixMicros), Loss.Cause.EMPTY, DroppedShards.NONE);
  }

  /** Returns the state of a database that lacks exactly {@code missing}. */
  public static Replica lacking(MissingShards missing) {
    return saved(INCOMPLETE, missing, Loss.Cause.LOST, DroppedShards.NONE);
  }

  /**
   * Returns the state of a database that starts from its saved files. It serves without waiting for
   * an ownership check, because nodes of the reference send none.
   */
  public static Replica saved(
      ReplicaPhase dataPhase, MissingShards missing, Loss.Cause cause, DroppedShards dropped) {
    boolean isNew = dataPhase == NEW && missing.shards().equals(ShardSet.ALL);
    return new Replica(
        new Access(CLAIMED, DatabaseInstance.NO_RUN, Long.MAX_VALUE),
        WRITABLE,
        new Contents(
            isNew ? NEW : phaseWith(missing, dataPhase),
            missing,
            cause,
            dropped,
            Provenance.NONE,
            OptionalLong.empty()));
  }

  /** Returns this state with the provenance that was saved with it. */
  public Replica with(Provenance next) {
    return new Replica(
        access,
        writePhase,
        new Contents(
            dataPhase(), missing(), contents.cause, dropped(), next, contents.keyspaceVersion));
  }

  /**
   * Returns the state after {@code event}.
   *
   * @throws InvariantException if the move is illegal
   */
  public Replica on(ReplicaEvent event) {
    return switch (event) {
      // Access: is this the operator's single database?
      case OwnershipJudged(var standing) ->
          withAccess(phaseOf(standing.verdict()), standing.run(), standing.untilMillis());
      case OwnershipAnswered answered -> onOwnershipAnswer(answered);
      case OwnershipInvalidated(long run) when isClaimed() && run == run() ->
          withAccess(UNCLAIMED, run, Long.MAX_VALUE);
      case OwnershipInvalidated unused -> this;

      // Writes: may clients write yet?
      case NetworkProbed(boolean areWritesSafe) ->
          new Replica(
              access, writePhase.moveTo(areWritesSafe ? WRITABLE : BOOTSTRAPPING), contents);

      // Data: which shards may lack acknowledged writes?
      case Lost(long nowUnixMicros) -> markLost(ShardSet.ALL, nowUnixMicros);
      case Restored restore ->
          markLost(ShardSet.ALL, restore.nowUnixMicros())
              .withCause(Loss.Cause.RESTORED)
              .with(provenance().after(restore));
      case LossInherited(long sinceUnixMicros) ->
          with(provenance().withAcceptedLoss(sinceUnixMicros));
      case Distrusted(long nowUnixMicros) -> distrust(Loss.Cause.RESTORED, nowUnixMicros);
      case WasAway(long nowUnixMicros) -> distrust(Loss.Cause.AWAY, nowUnixMicros);
      case RebuildReported(var reported) when reported.since() > missing().since() ->
          withMissing(missing().merge(reported)).withCause(Loss.Cause.LOST);
      case RebuildReported(var reported) -> withMissing(missing().merge(reported));
      case ReferenceDeliveryLost(var shards, long nowUnixMicros) -> markLost(shards, nowUnixMicros);
      case DatabaseChecked(var missing) -> withMissing(missing);
      case Imported() -> withNoMissingShards(COMPLETE).withDropped(DroppedShards.NONE);
      case Released() -> hasNoMissingShards() ? this : withNoMissingShards(RELEASED);
      case Reassigned(var change, long nowUnixMicros) ->
          markLost(dropped().lostBy(change), nowUnixMicros).withDropped(dropped().after(change));

      // An empty database behind nodes of the reference: a joiner, or a member that lost
      // its disk? See the class comment.
      case RequestReceived(long version) when dataPhase() == NEW ->
          withData(UNDECIDED, missing(), OptionalLong.of(version));
      case RequestReceived(long version) when contents.keyspaceVersion.orElse(version) != version ->
          withData(INCOMPLETE, missing(), OptionalLong.empty());
      case RequestReceived unused -> this;
      case ReferenceDelivered() when dataPhase() == NEW || dataPhase() == UNDECIDED ->
          withNoMissingShards(COMPLETE);
      // A node of the reference never reports which dropped shards the operator got back.
      case ReferenceDelivered() -> withDropped(DroppedShards.NONE);
    };
  }

  private Replica onOwnershipAnswer(OwnershipAnswered event) {
    Optional<OwnershipAnswer> answer = event.answer();
    ReplicaPhase verdict = answer.map(given -> phaseOf(given.verdict())).orElse(CLAIMED);
    // A check with the purpose CHECK does not make the database compare heartbeats, so it
    // cannot rule out an outdated copy or a duplicate instance.
    boolean isPreliminary =
        answer.isPresent()
            && event.check().operator().isPresent()
            && event.check().purpose() == OwnershipCheck.Purpose.CHECK;
    boolean mustWait = verdict == CLAIMED && (isPreliminary || !event.mayServe());
    return withAccess(
        mustWait ? UNCLAIMED : verdict,
        answer.map(OwnershipAnswer::run).orElse(DatabaseInstance.NO_RUN),
        Long.MAX_VALUE);
  }

  private static ReplicaPhase phaseOf(OwnershipAnswer.Verdict verdict) {
    return switch (verdict) {
      case ACCEPTED -> CLAIMED;
      case WRONG_OWNER -> WRONG_OWNER;
      case DUPLICATE -> DUPLICATE;
    };
  }

  private static ReplicaPhase phaseWith(MissingShards missing, ReplicaPhase before) {
    if (!missing.shards().isEmpty()) {
      return INCOMPLETE;
    }
    return before == RELEASED ? RELEASED : COMPLETE;
  }

  /**
   * Marks shards as missing. Each loss gets a later time than the previous one, which invalidates
   * the reports of earlier rebuilds.
   */
  private Replica markLost(ShardSet shards, long nowUnixMicros) {
    long since = Math.max(nowUnixMicros, missing().since() + 1);
    return shards.isEmpty()
        ? this
        : withMissing(new MissingShards(since, missing().shards().with(shards)))
            .withCause(Loss.Cause.LOST);
  }

  /** Marks all shards as missing, and keeps the cause of an earlier loss. */
  private Replica distrust(Loss.Cause cause, long nowUnixMicros) {
    // A long absence may need no rebuild, so it must not hide a cause that does.
    Optional<Loss.Cause> earlier = loss().map(Loss::cause).filter(old -> old != Loss.Cause.AWAY);
    return dataPhase() == NEW
        ? this
        : markLost(ShardSet.ALL, nowUnixMicros).withCause(earlier.orElse(cause));
  }

  private Replica withNoMissingShards(ReplicaPhase next) {
    return withData(
        next, new MissingShards(missing().since(), ShardSet.EMPTY), OptionalLong.empty());
  }

  private Replica withMissing(MissingShards missing) {
    return withData(phaseWith(missing, dataPhase()), missing, OptionalLong.empty());
  }

  private Replica withData(ReplicaPhase next, MissingShards missing, OptionalLong version) {
    return new Replica(
        access,
        writePhase,
        new Contents(
            dataPhase().moveTo(next), missing, contents.cause, dropped(), provenance(), version));
  }

  private Replica withCause(Loss.Cause cause) {
    return new Replica(
        access,
        writePhase,
        new Contents(
            dataPhase(), missing(), cause, dropped(), provenance(), contents.keyspaceVersion));
  }

  private Replica withDropped(DroppedShards dropped) {
    return new Replica(
        access,
        writePhase,
        new Contents(
            dataPhase(),
            missing(),
            contents.cause,
            dropped,
            provenance(),
            contents.keyspaceVersion));
  }

  private Replica withAccess(ReplicaPhase next, long run, long untilMillis) {
    return new Replica(
        new Access(access.phase.moveTo(next), run, untilMillis), writePhase, contents);
  }

  /**
   * Returns why the node must not pass a request on to its database, or empty if it may.
   *
   * @param isClientWrite see {@link #isClientWrite}; ignored if the replica {@link
   *     #acceptsClientWrites}
   */
  public Optional<Refusal> refusalAtNode(boolean isClientWrite) {
    if (!isClaimed() || (isClientWrite && writePhase == CHECKING)) {
      return Optional.of(NOT_READY);
    }
    return isClientWrite && writePhase == BOOTSTRAPPING
        ? Optional.of(Refusal.newNetwork())
        : Optional.empty();
  }

  /**
   * Returns whether a request writes new data for a client. Repairs do not count, because they show
   * that another replica already holds the record.
   */
  public static boolean isClientWrite(StorageRequest request) {
    return switch (ReplicaMessages.fromWire(request).orElse(null)) {
      case ReplicaRequest.Accept unused -> true;
      case ReplicaRequest.Decide unused -> true;
      case null, default ->
          request.operation() instanceof Operation.Write && !ReplicaMessages.isRepair(request);
    };
  }

  /**
   * Returns why the database refuses a request for any shard, or empty if it does not.
   *
   * @param claimedRun the run that accepted the node's ownership check; empty from nodes that send
   *     no such checks
   * @param nowMillis the time of a monotonic clock
   */
  public Optional<Refusal> refusalAtDatabase(OptionalLong claimedRun, long nowMillis) {
    if (claimedRun.isPresent() && claimedRun.getAsLong() != run()) {
      return Optional.of(DatabaseInstance.OTHER_RUN);
    }
    ReplicaPhase accessPhase = access.at(nowMillis);
    if (accessPhase == CLAIMED) {
      return Optional.empty();
    }
    return Optional.of(
        Refusal.network(
            accessPhase == DUPLICATE
                ? "the operator runs a second database"
                : "the database has a wrong directory"));
  }

  /**
   * Returns the shards for which the database refuses reads: those that await a rebuild, and those
   * that the operator no longer holds.
   */
  public MissingShards unreadableShards() {
    return unreadableShards;
  }

  /**
   * Returns the state to display: the access or write state if it restricts the replica, and
   * otherwise the data state.
   */
  public ReplicaPhase phase(long nowMillis) {
    if (access.at(nowMillis) != CLAIMED) {
      return access.phase;
    }
    return acceptsClientWrites() ? dataPhase() : writePhase;
  }

  /**
   * Returns whether requests may reach the database. A node needs an accepted ownership check that
   * is still valid; a database starts in this state without any check.
   */
  public boolean isClaimed() {
    return access.phase == CLAIMED;
  }

  /** Returns the run of the database that has judged the latest ownership check. */
  public long run() {
    return access.run;
  }

  public boolean acceptsClientWrites() {
    return writePhase == WRITABLE;
  }

  /** Returns the state of the data, from NEW to RELEASED. */
  public ReplicaPhase dataPhase() {
    return contents.phase;
  }

  /** Returns the shards that await a rebuild. */
  public MissingShards missing() {
    return contents.missing;
  }

  public Provenance provenance() {
    return contents.provenance;
  }

  /** Returns whether the database has lost data, and its owner has not accepted that. */
  public boolean hasUnacceptedLoss() {
    return dataPhase() == ReplicaPhase.INCOMPLETE && contents.cause != Loss.Cause.RESTORED;
  }

  /** Returns why shards await a rebuild; empty if none does. */
  public Optional<Loss> loss() {
    return hasNoMissingShards()
        ? Optional.empty()
        : Optional.of(new Loss(contents.cause, missing().since()));
  }

  public DroppedShards dropped() {
    return contents.dropped;
  }

  /** Returns whether no shard awaits a rebuild. */
  public boolean hasNoMissingShards() {
    return missing().shards().isEmpty();
  }

  /** Returns whether the two states agree on everything that a database saves to disk. */
  public boolean hasSameContents(Replica other) {
    return contents.equals(other.contents);
  }
}
