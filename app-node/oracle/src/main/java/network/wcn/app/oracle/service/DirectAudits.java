package network.wcn.app.oracle.service;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import network.wcn.domain.audit.Audit;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.operation.Operation;

/**
 * Writes one round's audit records for an operator to each replica's own nodes, as the client of a
 * verified namespace does. So no operator can answer for another.
 *
 * @param first the record that the operator has already acknowledged, as its probe
 */
record DirectAudits(
    OperatorVisit.Round round, OperatorCalls calls, int slot, AuditRecords.Planned first) {
  /** Returns the new audits, beginning with that of {@code first}. */
  List<Audit> write() {
    return Stream.concat(Stream.of(Optional.of(first)), Stream.generate(() -> round.plan(slot)))
        .limit(round.settings().perRound())
        .takeWhile(_ -> round.hasTime())
        .flatMap(planned -> planned.flatMap(this::writeToAllReplicas).stream())
        .toList();
  }

  private Optional<Audit> writeToAllReplicas(AuditRecords.Planned planned) {
    Operation.Set write = planned.write();
    Set<Integer> recipients = round.scope().recipients(write);
    Set<Integer> acknowledged =
        recipients.stream()
            .gather(Gatherers.mapConcurrent(recipients.size(), replica -> writeTo(replica, write)))
            .flatMap(Optional::stream)
            .collect(Collectors.toSet());
    round.countCall("write", acknowledged.contains(slot));
    if (!acknowledged.contains(slot) || !round.scope().isDurable(write, acknowledged)) {
      return Optional.empty();
    }
    return Optional.of(
        new Audit(
            write,
            planned.dueAt(),
            round.view().contract().migration().id(),
            OptionalInt.empty(),
            recipients.stream().filter(other -> other != slot).collect(Collectors.toSet())));
  }

  /** Returns {@code replica} if it has acknowledged the write. */
  private Optional<Integer> writeTo(int replica, Operation.Set write) {
    if (replica == slot && write.equals(first.write())) {
      return Optional.of(replica);
    }
    ClusterView view = round.view();
    return OperatorCalls.firstSuccess(
        calls.toDatabaseDirectly(view, view.operator(replica).orElseThrow()),
        route ->
            calls.write(view, route, write, round.deadline())
                ? Optional.of(replica)
                : Optional.empty());
  }
}
