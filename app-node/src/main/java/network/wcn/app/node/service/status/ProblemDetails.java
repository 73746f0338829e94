package network.wcn.app.node.service.status;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import network.wcn.app.base.doctor.ReleaseAdvice;
import network.wcn.app.base.health.HealthProblem;
import network.wcn.app.node.service.repair.RepairAdvice;

/**
 * Words a failed check with the figures and causes that a node's metrics lack.
 *
 * @param status the node's page {@code /status}; a missing JSON node if it has not answered
 */
public record ProblemDetails(JsonNode status, Instant now) {
  /** Returns at least one problem of the same check. */
  public Stream<HealthProblem> explain(HealthProblem problem) {
    RepairAdvice repair = RepairAdvice.of(status);
    List<String> messages =
        switch (problem.check()) {
          case NOT_CAUGHT_UP -> repair.catchUpProgress().stream().toList();
          case TOMBSTONE_GC_HELD_UP -> repair.adviceOnLaggingReplicas();
          case UPGRADE_REQUIRED -> new ReleaseAdvice(status).upgradeOfNode(now).stream().toList();
          default -> List.of();
        };
    return messages.isEmpty()
        ? Stream.of(problem)
        : messages.stream().map(message -> new HealthProblem(problem.check(), message));
  }
}
