package network.wcn.app.oracle.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.wcn.app.oracle.service.OperatorCalls.Route;
import network.wcn.app.oracle.settings.AuditSettings;
import network.wcn.domain.Bytes;
import network.wcn.domain.audit.Audit;
import network.wcn.domain.audit.AuditScope;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.audit.ServiceRound;
import network.wcn.domain.audit.ServiceRound.Storage;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ReplicaSet;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Operation;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;

/**
 * One round's calls to one operator: probes its database and its coordinators, runs the audits that
 * are due, and writes the records for later audits.
 *
 * <p>An audit reads back a record that the oracle wrote earlier. If the network may include the
 * reference and the database does not answer directly, the calls go through other operators, called
 * forwarders.
 */
final class OperatorVisit {

  /** How many forwarders must fail before the operator is blamed. One alone may be dishonest. */
  private static final int MIN_FORWARDERS = 2;

  private static final int MAX_FORWARDERS = 3;

  /** Below the overrun at which {@code RoundRules} discards a round. */
  private static final Duration MIN_AUDIT_TIME = Duration.ofSeconds(1);

  private final OperatorCalls calls;
  private final ClusterView view;
  private final int slot;
  private final ClusterOperator operator;
  private final Queue<Audit> pendingAudits;

  /** Replaced once, after the probes. Attempts that lost a race may still read it. */
  private volatile Round round;

  /**
   * What the visits of one round share.
   *
   * @param namespace the namespace that the cluster grants this oracle
   * @param forwarders the slots of the operators that answered a direct call in the previous round
   * @param halfTime the time after which a database is tried through other operators
   * @param time the Unix seconds under which results are recorded
   */
  record Round(
      AuditScope scope,
      AuditScope.Kind kind,
      AuditRecords records,
      Namespace namespace,
      Set<Integer> forwarders,
      Deadline halfTime,
      Deadline deadline,
      long time,
      AuditSettings settings,
      WallClock clock,
      Ticker ticker,
      Random random,
      Metrics metrics) {
    ClusterView view() {
      return scope.view();
    }

    Optional<AuditRecords.Planned> plan(int slot) {
      return records.plan(scope, kind, namespace, slot);
    }

    void countCall(String call, boolean isAnswered) {
      if (scope.isDirect()) {
        metrics
            .counter(
                "wcn_oracle_hidden_audit_calls_total",
                "call",
                call,
                "result",
                isAnswered ? "answered" : "unanswered")
            .increment();
      }
    }

    /**
     * Extends the deadline if the probes have nearly used it up. Otherwise an operator that answers
     * them at the last moment would be up, and never audited.
     */
    Round withTimeForAudits() {
      long nanos = Math.max(deadline.remainingNanos(ticker), MIN_AUDIT_TIME.toNanos());
      Deadline extended = Deadline.after(ticker, Duration.ofNanos(nanos));
      return new Round(
          scope,
          kind,
          records,
          namespace,
          forwarders,
          halfTime,
          extended,
          time,
          settings,
          clock,
          ticker,
          random,
          metrics);
    }

    boolean hasTime() {
      return !deadline.hasPassed(ticker) && !Thread.currentThread().isInterrupted();
    }
  }

  /** What a visit has found. */
  record Result(
      ServiceRound.Service service, long latencyMicros, boolean canForward, AuditTally audits) {}

  /**
   * A route over which a probe has succeeded.
   *
   * @param showsHeaders whether the database shows what has overwritten or deleted a record
   */
  private record Contact(Route route, long latencyMicros, boolean showsHeaders) {}

  /**
   * @param pendingAudits the operator's audits, earliest due first
   */
  OperatorVisit(Round round, OperatorCalls calls, int slot, Queue<Audit> pendingAudits) {
    this.round = round;
    this.calls = calls;
    this.view = round.view();
    this.slot = slot;
    this.operator = view.operator(slot).orElseThrow();
    this.pendingAudits = pendingAudits;
  }

  Result run() {
    boolean isDirect = round.scope.isDirect();
    Optional<AuditRecords.Planned> first = round.plan(slot);
    Operation.Set probe = round.records.probe(view, round.namespace, slot);
    List<Integer> forwarders = drawForwarders();
    boolean canBlameOperator =
        first.isPresent() && (isDirect || isNodeOfGranter() || forwarders.size() >= MIN_FORWARDERS);
    Optional<Contact> database =
        first.flatMap(planned ->
            isDirect
                ? probeDirectly(planned.write())
                : probeDatabase(probe, canBlameOperator ? forwarders : List.of()));
    Optional<Contact> coordinator =
        OperatorCalls.firstSuccess(
            calls.toCoordinators(view, operator), route -> probeCoordinator(route, probe));
    if (first.isPresent() && !canBlameOperator && database.isEmpty()) {
      // A sole forwarder is asked last, so that it cannot use up the coordinator's time.
      database = probeThrough(forwarders, probe);
    }

    Storage storage = canBlameOperator ? Storage.FAILED : Storage.NOT_ASKED;
    if (!isDirect && database.filter(this::runsJava).isPresent()) {
      // The operator has switched from the reference, so others can now find these records.
      pendingAudits.removeIf(Audit::isSecret);
    }
    round = round.withTimeForAudits();
    DueAudits due = new DueAudits(round, calls, operator, pendingAudits);
    if (database.isPresent() && database.get().route.forwarder().isEmpty()) {
      storage = due.ask(database.get().route) ? Storage.SERVED : Storage.FAILED;
      if (isDirect) {
        pendingAudits.addAll(new DirectAudits(round, calls, slot, first.orElseThrow()).write());
      } else {
        writeAudits(database.get(), coordinator);
      }
    } else if (database.isPresent()) {
      storage = Storage.SERVED;
      due.askThrough(forwarders);
      contactForWrites(database.get(), forwarders.getFirst(), probe)
          .ifPresent(contact -> writeAudits(contact, coordinator));
    }
    ShardId shard = ShardId.of(probe.key());
    List<ReplicaSet> quorums =
        Stream.concat(
                Stream.of(view.primaryReplicas(shard)), view.migratingReplicas(shard).stream())
            .toList();
    return new Result(
        new ServiceRound.Service(storage, coordinator.isPresent(), quorums),
        database.or(() -> coordinator).map(Contact::latencyMicros).orElse(0L),
        database.filter(contact -> contact.route.isDirect()).isPresent(),
        due.tally());
  }

  /**
   * Returns whether the oracle can rely on calling databases as a node. Only its granter's listing
   * counts, because a round is discarded if that entry changes. Another operator could withdraw its
   * listing during a round, and so make others look down.
   */
  private boolean isNodeOfGranter() {
    return view.operators().stream()
        .flatMap(Optional::stream)
        .anyMatch(each -> each.id().equals(round.namespace.operator()) && calls.isNodeOf(each));
  }

  /**
   * Probes with an audit's record, so that an operator which refuses its kind is down. No other
   * operator knows the key yet.
   */
  private Optional<Contact> probeDirectly(Operation.Set write) {
    return OperatorCalls.firstSuccess(
        calls.toDatabaseDirectly(view, operator),
        route -> {
          if (round.scope.kinds().contains(AuditScope.Kind.PRIVATE)) {
            calls.greet(route, round.records.ownerKey(), round.halfTime);
          }
          return writeAndRead(route, write, round.deadline);
        });
  }

  private Optional<Contact> probeDatabase(Operation.Set probe, List<Integer> forwarders) {
    Deadline ownNodesDeadline = forwarders.isEmpty() ? round.deadline : round.halfTime;
    return OperatorCalls.firstSuccess(
            calls.toDatabase(view, operator), route -> writeAndRead(route, probe, ownNodesDeadline))
        .or(() -> probeThrough(forwarders, probe));
  }

  private Optional<Contact> probeThrough(List<Integer> forwarders, Operation.Set probe) {
    return OperatorCalls.firstSuccess(
        forwarders.stream()
            .flatMap(other -> calls.toDatabaseThrough(view, operator, other))
            .toList(),
        route -> writeAndRead(route, probe, round.deadline));
  }

  private Optional<Contact> writeAndRead(Route route, Operation.Set probe, Deadline deadline) {
    if (!calls.write(view, route, probe, deadline)) {
      return Optional.empty();
    }
    long startNanos = round.ticker.nanos();
    return calls
        .read(view, route, probe.recordKey(), deadline)
        .map(answer -> new Contact(route, microsSince(startNanos), answer.metadata().isPresent()));
  }

  private Optional<Contact> probeCoordinator(Route route, Operation.Set probe) {
    long startNanos = round.ticker.nanos();
    return calls.write(view, route, probe, round.deadline)
        ? Optional.of(new Contact(route, microsSince(startNanos), /* showsHeaders= */ false))
        : Optional.empty();
  }

  /**
   * Returns the contact through which audit records are written. Uses the randomly drawn forwarder
   * rather than the fastest. Failures that a single forwarder could have caused do not count, so
   * always using the same one would excuse them all.
   */
  private Optional<Contact> contactForWrites(
      Contact fastest, int drawnForwarder, Operation.Set probe) {
    return fastest.route.forwarder().equals(OptionalInt.of(drawnForwarder))
        ? Optional.of(fastest)
        : probeThrough(List.of(drawnForwarder), probe);
  }

  /**
   * Writes the records for later audits in a network that may include the reference. For a Java
   * database, each record is first written to all replicas like a client's, so that a rebuild
   * restores it. It becomes an audit once the audited database has acknowledged it directly.
   */
  private void writeAudits(Contact database, Optional<Contact> coordinator) {
    boolean isOnAllReplicas = runsJava(database);
    if (isOnAllReplicas && coordinator.isEmpty()) {
      return;
    }
    for (int i = 0; i < round.settings.perRound() && round.hasTime(); i++) {
      Optional<AuditRecords.Planned> planned = round.plan(slot);
      Optional<Operation.Set> write =
          planned
              .map(AuditRecords.Planned::write)
              .filter(set ->
                  !isOnAllReplicas
                      || calls.write(view, coordinator.orElseThrow().route, set, round.deadline))
              .filter(set -> calls.write(view, database.route, set, round.deadline));
      write
          .map(set ->
              new Audit(
                  set,
                  planned.orElseThrow().dueAt(),
                  view.contract().migration().id(),
                  database.route.forwarder(),
                  isOnAllReplicas ? otherReplicas(set.key()) : Set.of()))
          .flatMap(audit -> audit.carriedInto(view, slot, round.clock.unixSeconds()))
          .ifPresent(pendingAudits::add);
    }
  }

  /** Returns whether the database or any node, not only the fastest, runs wcn-java. */
  private boolean runsJava(Contact database) {
    return database.showsHeaders
        || calls.toDatabaseDirectly(view, operator).stream()
            .anyMatch(route -> route.link().isOpen());
  }

  private Set<Integer> otherReplicas(Bytes key) {
    return view.primaryReplicas(ShardId.of(key)).slots().stream()
        .filter(other -> other != slot)
        .collect(Collectors.toSet());
  }

  private List<Integer> drawForwarders() {
    List<Integer> others = new ArrayList<>(round.forwarders);
    others.removeIf(other -> other == slot);
    Collections.shuffle(others, round.random);
    return others.stream().limit(MAX_FORWARDERS).toList();
  }

  private long microsSince(long startNanos) {
    return TimeUnit.NANOSECONDS.toMicros(round.ticker.nanos() - startNanos);
  }
}
