package network.wcn.app.oracle.service;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import network.wcn.app.oracle.service.OperatorCalls.Route;
import network.wcn.domain.audit.Audit;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.time.Deadline;

/**
 * Asks one operator for the audits that are due in one round.
 *
 * <p>No answer fails no audit, since a database that is being refilled refuses too. But the
 * operator is down then, or silence would be free.
 */
final class DueAudits {
  private final OperatorVisit.Round round;
  private final OperatorCalls calls;
  private final ClusterOperator operator;
  private final Queue<Audit> pending;
  private AuditTally tally = AuditTally.NONE;

  /**
   * @param pending the operator's audits, the earliest first
   */
  DueAudits(
      OperatorVisit.Round round,
      OperatorCalls calls,
      ClusterOperator operator,
      Queue<Audit> pending) {
    this.round = round;
    this.calls = calls;
    this.operator = operator;
    this.pending = pending;
  }

  AuditTally tally() {
    return tally;
  }

  /**
   * Asks a node of the operator itself, and returns false if it has refused an audit. One for which
   * the round had no time left is the first of the next.
   */
  boolean ask(Route route) {
    while (isOneDue()) {
      Audit audit = pending.remove();
      Optional<StorageResponse.Succeeded> answer = read(audit, route, round.deadline());
      if (answer.isEmpty()) {
        boolean isCutShort = isCutShort();
        if (isCutShort) {
          pending.add(audit);
        }
        return isCutShort;
      }
      count(audit, answer.get(), Set.of());
    }
    return true;
  }

  /**
   * Asks through other operators, and returns false if several of them brought no answer. Such an
   * audit is never repeated: they know its key now, and could remove the record.
   */
  boolean askThrough(List<Integer> forwarders) {
    while (isOneDue()) {
      Audit audit = pending.remove();
      // The forwarder of the write is a suspect anyway, and each further one makes fewer failures
      // count.
      List<Integer> inTurn =
          Stream.concat(
                  audit.forwarder().stream().boxed().filter(round.forwarders()::contains),
                  forwarders.stream())
              .distinct()
              .toList();
      if (!isAnsweredThrough(inTurn, audit)) {
        return inTurn.size() < OperatorVisit.MIN_FORWARDERS || isCutShort();
      }
    }
    return true;
  }

  /** Each forwarder gets its share of the time, so that a silent one cannot use it up. */
  private boolean isAnsweredThrough(List<Integer> forwarders, Audit audit) {
    Set<Integer> asked = new HashSet<>();
    for (int forwarder : forwarders) {
      Duration left = Duration.ofNanos(round.deadline().remainingNanos(round.ticker()));
      Deadline share =
          Deadline.after(round.ticker(), left.dividedBy(forwarders.size() - asked.size()));
      asked.add(forwarder);
      Optional<StorageResponse.Succeeded> answer =
          OperatorCalls.first(
              calls.toDatabaseThrough(round.view(), operator, forwarder).toList(),
              route -> read(audit, route, share));
      if (answer.isPresent()) {
        count(audit, answer.get(), asked);
        return true;
      }
    }
    return false;
  }

  private boolean isOneDue() {
    return !pending.isEmpty()
        && pending.element().dueAt() <= round.clock().unixSeconds()
        && round.hasTime();
  }

  private boolean isCutShort() {
    return !round.hasTime() && tally.answered() > 0;
  }

  private Optional<StorageResponse.Succeeded> read(Audit audit, Route route, Deadline deadline) {
    return calls.read(round.view(), route, audit.write().recordKey(), deadline);
  }

  private void count(Audit audit, StorageResponse.Succeeded answer, Set<Integer> forwarders) {
    long now = round.clock().unixSeconds();
    tally =
        tally.plus(
            audit
                .check(answer, forwarders, now)
                .map(failure -> AuditTally.of(audit, failure, audit.ageSeconds(now), round.time()))
                .orElse(AuditTally.PASSED));
  }
}
