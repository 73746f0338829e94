package network.wcn.app.oracle.service;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import network.wcn.app.oracle.settings.AuditSettings;
import network.wcn.domain.audit.AuditStrikes;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.audit.AuditedReplica;
import network.wcn.domain.audit.HiddenAudit;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.WallClock;

/**
 * Plans each round's {@linkplain HiddenAudit hidden audits}, and collects their results.
 *
 * <p>A hidden audit checks that an operator keeps data, without revealing that the oracle is
 * asking. A {@link DecoyClient} writes a record through another operator (the forwarder), and reads
 * it back after a random delay. Unanswered calls count as {@link AuditStrikes} against the audited
 * operator.
 *
 * <p>Thread-safe. No node is called while this object's lock is held.
 */
final class HiddenAudits {
  /** How many decoy clients write to an operator at a time, each through another forwarder. */
  private static final int MAX_DECOYS = 4;

  /** Limits the reads of a round after an outage, as a multiple of its writes. */
  private static final int MAX_READS_PER_WRITE = 4;

  private static final long JOINER_GRACE_SECONDS = 3_600;

  private final Forwarding forwarding;
  private final AuditSettings settings;
  private final WallClock clock;
  private final Random random;
  private final Metrics metrics;
  private final Map<OperatorId, OperatorState> stateByOperator = new HashMap<>();
  private final Queue<Pending> pending =
      new PriorityQueue<>(Comparator.comparingLong(each -> each.audit.dueAt()));
  private BigInteger viewVersion = BigInteger.ZERO;

  /** One write or read, which blocks. */
  @FunctionalInterface
  interface Call {
    void run() throws InterruptedException;
  }

  /**
   * What a round of probes has found.
   *
   * @param serving the slots of the operators whose databases answered
   * @param forwarders the slots of the operators that can forward
   * @param time the Unix seconds under which failures are recorded
   */
  record Round(ClusterView view, Set<Integer> serving, Set<Integer> forwarders, long time) {}

  private record Pending(HiddenAudit audit, DecoyClient decoy, boolean isRetry) {}

  private static final class OperatorState {
    final List<DecoyClient> decoys = new ArrayList<>();
    final AuditStrikes writeStrikes = new AuditStrikes();
    final AuditStrikes readStrikes = new AuditStrikes();
    AuditTally tally = AuditTally.NONE;
  }

  HiddenAudits(
      Forwarding forwarding,
      AuditSettings settings,
      WallClock clock,
      Random random,
      Metrics metrics) {
    this.forwarding = forwarding;
    this.settings = settings;
    this.clock = clock;
    this.random = random;
    this.metrics = metrics;
  }

  /** Returns the calls to make until the next round, in any order. */
  synchronized List<Call> plan(Round round) {
    stateByOperator.keySet().removeIf(operator -> round.view.slotOf(operator).isEmpty());
    List<Call> calls = takeDueReads(round);
    for (int slot : round.serving) {
      // The number varies, so that operators cannot recognize audits by their regular rate.
      for (int i = random.nextInt(2 * settings.perRound() + 1); i > 0; i--) {
        calls.add(() -> write(round, slot));
      }
    }
    return calls;
  }

  /** Returns an operator's results since the last call of this method. */
  synchronized AuditTally takeTally(OperatorId operator) {
    OperatorState state = stateOf(operator);
    AuditTally tally = state.tally;
    state.tally = AuditTally.NONE;
    return tally;
  }

  /** Returns whether an operator counts as down by its {@link AuditStrikes}. */
  synchronized boolean isEvading(OperatorId operator) {
    long now = clock.unixSeconds();
    return stateOf(operator).writeStrikes.isDown(now) || stateOf(operator).readStrikes.isDown(now);
  }

  private List<Call> takeDueReads(Round round) {
    long now = clock.unixSeconds();
    long graceSeconds = Math.min(JOINER_GRACE_SECONDS, settings.maxDelay().toSeconds());
    boolean isNewView = !round.view.version().equals(viewVersion);
    viewVersion = round.view.version();
    List<Pending> stillValid = new ArrayList<>();
    while (!pending.isEmpty() && (isNewView || pending.element().audit.dueAt() <= now)) {
      Pending next = pending.remove();
      next.audit
          .carriedInto(round.view, graceSeconds, now)
          .ifPresent(audit -> stillValid.add(new Pending(audit, next.decoy, next.isRetry)));
    }
    List<Call> reads = new ArrayList<>();
    Map<Integer, Integer> readsBySlot = new HashMap<>();
    for (Pending each : stillValid) {
      int slot = each.audit.replica().slot();
      if (each.audit.dueAt() <= now
          && round.serving.contains(slot)
          && readsBySlot.merge(slot, 1, Integer::sum)
              <= MAX_READS_PER_WRITE * settings.perRound()) {
        reads.add(() -> read(round, each));
      } else {
        pending.add(each);
      }
    }
    return reads;
  }

  private void write(Round round, int slot) throws InterruptedException {
    DecoyClient decoy = drawDecoy(round, slot).orElse(null);
    if (decoy == null
        || !forwarding.through(
            round.view,
            decoy.forwarder(),
            decoy.owner(),
            replicas -> write(round, slot, decoy, replicas))) {
      countCall("write", "not_forwarded");
    }
  }

  private boolean write(Round round, int slot, DecoyClient decoy, Forwarding.Replicas replicas) {
    return decoy
        .newWrite(round.view, slot, new RecordVersion(clock.unixMicros()))
        .map(write -> {
          HiddenAudit audit =
              HiddenAudit.of(round.view, slot, write, decoy.forwarder(), decoy.delaySeconds());
          return onWritten(
              round, new Pending(audit, decoy, /* isRetry= */ false), replicas.write(write));
        })
        .orElse(false);
  }

  private synchronized boolean onWritten(Round round, Pending written, Set<Integer> acknowledged) {
    AuditedReplica replica = written.audit.replica();
    if (!HiddenAudit.isDurable(round.view, replica.shard(), acknowledged)) {
      return false;
    }
    AuditStrikes strikes = stateOf(round, replica.slot()).writeStrikes;
    if (acknowledged.contains(replica.slot())) {
      strikes.onSuccess();
      pending.add(written);
      countCall("write", "answered");
    } else if (replica.isLeaving(round.view)) {
      return false;
    } else {
      strikes.onStrike(written.audit.forwarders(), clock.unixSeconds());
      countCall("write", "unanswered");
    }
    return true;
  }

  /**
   * Reads an audit's record back. Prefers the forwarder of the write, because every operator that
   * has seen the key could have caused a failure.
   */
  private void read(Round round, Pending due) throws InterruptedException {
    int writeForwarder = due.decoy.forwarder();
    int forwarder =
        round.forwarders.contains(writeForwarder) && !due.isRetry
            ? writeForwarder
            : shuffledForwarders(round, due.audit.replica().slot()).stream()
                .findFirst()
                .orElse(writeForwarder);
    HiddenAudit audit = due.audit.shownTo(forwarder);
    if (!forwarding.through(
        round.view, forwarder, due.decoy.owner(), replicas -> read(round, audit, replicas))) {
      countCall("read", "not_forwarded");
      synchronized (this) {
        pending.add(new Pending(audit, due.decoy, /* isRetry= */ true));
      }
    }
  }

  /**
   * Reads the record from the audited replica, and records the result. Returns false if a missing
   * answer proves nothing, because the shard may have moved or no other replica answered either.
   */
  private boolean read(Round round, HiddenAudit audit, Forwarding.Replicas replicas) {
    int slot = audit.replica().slot();
    RecordKey key = audit.digest().recordKey();
    Optional<AuditTally> result =
        replicas
            .read(slot, key)
            .map(answer -> audit.check(round.view, answer, clock.unixSeconds(), round.time));
    if (result.isEmpty() && audit.replica().isLeaving(round.view)) {
      return false;
    }
    if (result.isEmpty()
        && audit.replica().holders().slots().stream()
            .noneMatch(other -> other != slot && replicas.read(other, key).isPresent())) {
      return false;
    }
    onRead(round, audit, result);
    if (result.equals(Optional.of(AuditTally.PASSED))) {
      // Delete the record to free its space. After a failed audit it is kept for investigation.
      Set<Integer> _ =
          replicas.write(new Operation.Del(key, new RecordVersion(clock.unixMicros())));
    }
    return true;
  }

  private synchronized void onRead(Round round, HiddenAudit audit, Optional<AuditTally> result) {
    OperatorState state = stateOf(round, audit.replica().slot());
    state.tally = state.tally.plus(result.orElse(AuditTally.NONE));
    if (result.isEmpty() || audit.isDisputed(result.get())) {
      state.readStrikes.onStrike(audit.forwarders(), clock.unixSeconds());
      countCall("read", result.isEmpty() ? "unanswered" : "disputed");
    } else {
      state.readStrikes.onSuccess();
      countCall("read", "answered");
    }
  }

  private synchronized Optional<DecoyClient> drawDecoy(Round round, int slot) {
    long now = clock.unixSeconds();
    List<DecoyClient> decoys = stateOf(round, slot).decoys;
    decoys.removeIf(decoy -> !decoy.isActive(now) || !round.forwarders.contains(decoy.forwarder()));
    for (int forwarder : shuffledForwarders(round, slot)) {
      if (decoys.size() < MAX_DECOYS
          && decoys.stream().noneMatch(decoy -> decoy.forwarder() == forwarder)) {
        decoys.add(new DecoyClient(forwarder, settings.maxDelay(), now, random));
      }
    }
    return decoys.isEmpty()
        ? Optional.empty()
        : Optional.of(decoys.get(random.nextInt(decoys.size())));
  }

  private List<Integer> shuffledForwarders(Round round, int audited) {
    List<Integer> others = new ArrayList<>(new TreeSet<>(round.forwarders));
    others.removeIf(other -> other == audited);
    Collections.shuffle(others, random);
    return others;
  }

  private OperatorState stateOf(Round round, int slot) {
    return stateOf(round.view.operator(slot).orElseThrow().id());
  }

  private OperatorState stateOf(OperatorId operator) {
    return stateByOperator.computeIfAbsent(operator, _ -> new OperatorState());
  }

  private void countCall(String call, String result) {
    metrics
        .counter("wcn_oracle_hidden_audit_calls_total", "call", call, "result", result)
        .increment();
  }
}
