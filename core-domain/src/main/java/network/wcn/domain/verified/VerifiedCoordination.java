package network.wcn.domain.verified;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.CoordinatorAdmission;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.coordination.CoordinatorEffect;

/**
 * The state machine for one attempt at an operation in a verified namespace. The client coordinates
 * the attempt itself and trusts no single replica. Every record is signed, and a result is returned
 * only once four of five replicas hold it.
 *
 * <pre>
 *  set, del   sign, and write to a quorum
 *  reads      merge the replies of a quorum, and write back whatever no quorum holds
 *  set_exp    read; if the record is live, sign it with the new expiration and write it
 * </pre>
 *
 * <p>Each {@link CoordinatorEffect.Ask} must go to a node of that replica's own operator, never
 * through another, and be reported once. One {@link CoordinatorEffect.Answer} comes out, at the
 * latest when all calls are reported. After a refusal that may be retried, make a new attempt with
 * the same operation. Not thread-safe.
 *
 * @see "docs/internals/threats.md#why-verified-namespaces-are-correct"
 */
public final class VerifiedCoordination {
  /** How many replicas of each set must hold a record. */
  public static final int QUORUM = ReplicaTally.QUORUM;

  /** How long a write-back waits for the last replica, whose reply often makes it unnecessary. */
  private static final Duration WRITE_BACK_DELAY = Duration.ofMillis(50);

  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  private final Operation operation;
  private final NamespaceOwner owner;
  private final ClusterView view;
  private final long nowUnixSeconds;
  private final ReplicaTally replicas;
  private final QuorumWrites writes;
  private final ReadResult result;
  private final QuorumRead read;

  private State state = State.READING;
  private WriteBack writeBack = WriteBack.TIMER_NOT_STARTED;

  /** The phases of an attempt, in order. A write skips READING. */
  private enum State {
    /** Merging the replies, and writing back what no quorum holds. */
    READING,
    /** Reading is finished; a quorum has to acknowledge the remaining writes. */
    WRITING,
    ANSWERED
  }

  /** The states of the timer that delays write-backs while read replies are outstanding. */
  private enum WriteBack {
    /** No write-back has had to wait yet. */
    TIMER_NOT_STARTED,
    /** The timer of {@link #WRITE_BACK_DELAY} runs. */
    DELAYED,
    /** Writes are sent at once. */
    DUE
  }

  /**
   * Prepares an attempt.
   *
   * @param operation the application's unsigned operation, in the namespace of {@code owner}
   * @param view a view that a {@link ViewVote} has agreed on
   * @param nowUnixNanos the time of an {@link AgreedClock}
   */
  public VerifiedCoordination(
      Operation operation, NamespaceOwner owner, ClusterView view, long nowUnixNanos) {
    this.nowUnixSeconds = nowUnixNanos / NANOS_PER_SECOND;
    this.operation = operation;
    this.owner = owner;
    this.view = view;
    this.replicas = new ReplicaTally(view, operation, nowUnixNanos);
    this.writes = new QuorumWrites(owner, replicas);
    this.result = new ReadResult(operation, nowUnixSeconds);
    this.read = new QuorumRead(result.firstRequest(), owner, replicas, writes, nowUnixSeconds);
  }

  /** Returns a refusal if the network of {@code view} does not support verified namespaces. */
  public static Optional<Refusal> refusalOf(ClusterView view) {
    if (!view.settings().allowsVerifiedNamespaces()) {
      return Optional.of(
          Refusal.invalid(
              "this network has no verified namespaces; its owner allows them with"
                  + " wcn admin settings set --verified-namespaces true"));
    }
    boolean hasFiveReplicas =
        view.primary().layout().replicas() == ReplicaSet.MAX_SIZE
            && view.migration().stream()
                .allMatch(running -> running.target().layout().replicas() == ReplicaSet.MAX_SIZE);
    return hasFiveReplicas
        ? Optional.empty()
        : Optional.of(
            Refusal.invalid(
                "a verified namespace needs five replicas, and this network has fewer"));
  }

  /** Starts the attempt; called once, first. */
  public List<CoordinatorEffect> begin() {
    refusalOf(view).ifPresentOrElse(this::refuse, this::start);
    return advance();
  }

  /** Starts the attempt with a write that is already signed; an alternative to {@link #begin()}. */
  public List<CoordinatorEffect> begin(SignedRecord signed) {
    refusalOf(view).ifPresentOrElse(this::refuse, () -> write(signed));
    return advance();
  }

  private void start() {
    switch (operation) {
      case Operation.Set set -> write(owner.sign(set));
      case Operation.Del del -> write(owner.sign(del));
      case Operation.Extension unused -> refuse(CoordinatorAdmission.NOT_VERIFIABLE);
      case Operation.SetExp unused -> {}
      case Operation.Read unused -> {}
    }
  }

  /** Reports the result of the request with that number. */
  public List<CoordinatorEffect> onReply(int call, ReplicaReply reply) {
    if (state != State.ANSWERED) {
      replicas.deliver(call, reply);
    }
    return advance();
  }

  /** Reports that the time of the {@link CoordinatorEffect.WakeAfter} has come. */
  public List<CoordinatorEffect> onWake() {
    writeBack = WriteBack.DUE;
    return advance();
  }

  /** Returns the operators that have returned a record which the owner did not sign. */
  public Set<OperatorId> forgers() {
    return replicas.forgers();
  }

  private List<CoordinatorEffect> advance() {
    if (state == State.READING) {
      continueReading();
    }
    if (state == State.ANSWERED) {
      return replicas.takeEffects();
    }
    if (state == State.WRITING && writes.isDone()) {
      answer(StorageResponse.of(result.answer()));
    } else if (!replicas.isQuorum(replicas.usable())) {
      refuse(replicas.refusal());
    } else if (writes.isDone()) {
      read.askForMore();
    } else if (writeBack == WriteBack.DUE || !read.awaitsReplies()) {
      writes.send();
    } else if (writeBack == WriteBack.TIMER_NOT_STARTED) {
      writeBack = WriteBack.DELAYED;
      replicas.emit(new CoordinatorEffect.WakeAfter(0, WRITE_BACK_DELAY));
    }
    return replicas.takeEffects();
  }

  private void continueReading() {
    while (!result.isFull()) {
      Optional<HeldRecord> next = read.takeSettled();
      if (next.isEmpty()) {
        break;
      }
      // Do not write back a record that replicas no longer keep. Otherwise a Byzantine
      // replica could replay it, and cause a write-back at every read.
      if (!SignedRecord.keptUntil(next.get().record().version()).isPast(nowUnixSeconds)) {
        writes.add(next.get());
      }
      result.add(next.get().record());
    }
    // A TTL change starts only after the write-back of the same key has finished.
    if ((result.isFull() || read.isAtEnd()) && writes.isDone()) {
      state = State.WRITING;
      if (operation instanceof Operation.SetExp change) {
        result.liveRecord().ifPresent(record -> changeExpiration(change, record));
      }
    }
  }

  private void changeExpiration(Operation.SetExp change, SignedRecord record) {
    Expiration latest = SignedRecord.keptUntil(record.version());
    if (change.expiration().compareTo(latest) > 0) {
      refuse(
          Refusal.invalid(
              "in a verified namespace a value lives for at most 30 days after it was written,"
                  + " this one until second %s: write it again".formatted(latest)));
    } else if (change.version().isAfter(record.content().changed())) {
      write(owner.sign(change, record));
    }
  }

  private void write(SignedRecord record) {
    state = State.WRITING;
    writeBack = WriteBack.DUE;
    RequestLimits.checkSize(record.toWrite())
        .ifPresentOrElse(this::refuse, () -> writes.add(new HeldRecord(record)));
  }

  private void refuse(Refusal refusal) {
    answer(StorageResponse.of(refusal));
  }

  private void answer(StorageResponse response) {
    state = State.ANSWERED;
    replicas.emit(new CoordinatorEffect.Answer(response));
  }
}
