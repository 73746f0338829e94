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
 * One attempt of a client at an operation in a verified namespace: which replicas it calls, and
 * what it answers. It believes no single replica.
 *
 * <pre>
 *  set, del   sign, and write to a quorum
 *  reads      merge what a quorum shows, and write back whatever no quorum holds
 *  set_exp    read; if the record is live, sign it with the new expiration and write it
 * </pre>
 *
 * <p>Each {@link CoordinatorEffect.Ask} must go to a node of that replica's own operator, never
 * through another, and be reported once. One {@link CoordinatorEffect.Answer} comes out, at the
 * latest when all calls are reported. After a refusal that may be retried, make a new attempt with
 * the same operation. Used by one thread at a time.
 *
 * @see "docs/use/verified-namespaces.md#why-it-is-correct"
 */
public final class VerifiedCoordination {
  /** How long a write-back waits for the last replica, whose answer often makes it needless. */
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
  private WriteBack writeBack = WriteBack.NOT_TIMED;

  /** How far the attempt is. It moves only downwards, and a write skips READING. */
  private enum State {
    /** It merges what replicas show, and writes back what no quorum holds. */
    READING,
    /** Nothing more is read; a quorum has to take the writes that are left. */
    WRITING,
    ANSWERED
  }

  /** When writes are sent while replicas have yet to answer; it moves only downwards. */
  private enum WriteBack {
    /** None has had to wait so far. */
    NOT_TIMED,
    /** The timer of {@link #WRITE_BACK_DELAY} runs. */
    DELAYED,
    /** At once. */
    DUE
  }

  /**
   * Prepares an attempt.
   *
   * @param operation as the program means it, in the namespace of {@code owner}
   * @param view one that a {@link ViewVote} has agreed on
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

  /** Returns why the network of {@code view} has no verified namespaces, if it has none. */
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
                "a verified namespace needs five replicas, and this network has three"));
  }

  /** Starts the attempt; called once, first. */
  public List<CoordinatorEffect> begin() {
    refusalOf(view).ifPresentOrElse(this::refuse, this::start);
    return advance();
  }

  /** Starts the attempt instead, at a write that the owner has {@code signed} already. */
  public List<CoordinatorEffect> begin(SignedRecord signed) {
    refusalOf(view).ifPresentOrElse(this::refuse, () -> write(signed));
    return advance();
  }

  private void start() {
    switch (operation) {
      case Operation.Set set -> write(owner.sign(set));
      case Operation.Del del -> write(owner.sign(del));
      case Operation.Extension _ -> refuse(CoordinatorAdmission.NOT_VERIFIABLE);
      case Operation.SetExp _, Operation.Read _ -> {}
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

  /** Returns the operators that have shown a record which the owner did not sign. */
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
    } else if (writeBack == WriteBack.NOT_TIMED) {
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
      // Honest replicas show no older records, so a liar could have them written back at every
      // read.
      if (!SignedRecord.keptUntil(next.get().record().version()).isPast(nowUnixSeconds)) {
        writes.add(next.get());
      }
      result.add(next.get().record());
    }
    // A changed record follows the write-back of the same key, never runs beside it.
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
