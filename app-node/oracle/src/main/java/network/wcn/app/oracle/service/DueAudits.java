package network.wcn.app.oracle.service;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.app.oracle.service.OperatorCalls.Route;
import network.wcn.domain.audit.Audit;
import network.wcn.domain.audit.AuditTally;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.time.Deadline;

/**
 * Runs one operator's audits that are due in a round.
 *
 * <p>An unanswered read does not fail its audit, because a database that is being rebuilt refuses
 * reads too. Instead the operator counts as down, if the audit {@linkplain Audit#mustBeAnswered
 * must be answered}.
 */
final class DueAudits {
  private final OperatorVisit.Round round;
  private final OperatorCalls calls;
  private final ClusterOperator operator;
  private final Queue<Audit> pending;
  private AuditTally tally = AuditTally.NONE;

  /**
   * @param pending the operator's audits, earliest due first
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
   * Runs the due audits through one of the operator's own nodes. Returns false if the operator
   * counts as down. An audit that is interrupted by the end of the round is retried first in the
   * next. So is an unanswered signed one, so that silence costs more than a failure.
   */
  boolean ask(Route route) {
    while (isAnyDue()) {
      Audit audit = pending.remove();
      Optional<StorageResponse.Succeeded> answer = read(audit, route, round.deadline());
      round.countCall("read", answer.isPresent());
      if (answer.isPresent()) {
        count(audit, answer.get(), Set.of());
      } else if (isCutShort()) {
        pending.add(audit);
      } else if (audit.mustBeAnswered()) {
        if (audit.isSigned()) {
          pending.add(audit);
        }
        return false;
      }
    }
    return true;
  }

  /**
   * Runs the due audits through other operators. An unanswered audit is dropped without blame,
   * because the forwarders know its key and could have changed the record.
   */
  void askThrough(List<Integer> forwarders) {
    while (isAnyDue()) {
      Audit audit = pending.remove();
      // Try the operator that forwarded the write first. Every forwarder is a suspect if the audit
      // fails (see Audit), and with fewer suspects, more failures count against the audited
      // operator.
      List<Integer> forwarderOrder =
          Stream.concat(
                  audit.forwarder().stream().boxed().filter(round.forwarders()::contains),
                  forwarders.stream())
              .distinct()
              .toList();
      readThrough(forwarderOrder, audit);
    }
  }

  /**
   * Tries the forwarders in turn. Each gets a share of the remaining time, so that an unresponsive
   * one cannot use it all.
   */
  private void readThrough(List<Integer> forwarders, Audit audit) {
    Set<Integer> asked = new HashSet<>();
    for (int forwarder : forwarders) {
      Duration left = Duration.ofNanos(round.deadline().remainingNanos(round.ticker()));
      Deadline attemptDeadline =
          Deadline.after(round.ticker(), left.dividedBy(forwarders.size() - asked.size()));
      asked.add(forwarder);
      Optional<StorageResponse.Succeeded> answer =
          OperatorCalls.firstSuccess(
              calls.toDatabaseThrough(round.view(), operator, forwarder).toList(),
              route -> read(audit, route, attemptDeadline));
      if (answer.isPresent()) {
        count(audit, answer.get(), asked);
        return;
      }
    }
  }

  private boolean isAnyDue() {
    return !pending.isEmpty()
        && pending.element().dueAt() <= round.clock().unixSeconds()
        && round.hasTime();
  }

  /**
   * Returns whether the round ran out of time after the operator had answered at least one audit.
   */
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
                .check(answer, forwarders, otherSlots(), now)
                .map(failure -> AuditTally.of(audit, failure, audit.ageSeconds(now), round.time()))
                .orElse(AuditTally.PASSED));
  }

  /** Includes free slots, whose operators may have left after the write. */
  private Set<Integer> otherSlots() {
    int own = round.view().slotOf(operator.id()).orElseThrow();
    return IntStream.range(0, round.view().operators().size())
        .filter(slot -> slot != own)
        .boxed()
        .collect(Collectors.toSet());
  }
}
