package network.wcn.app.node.service.transfer;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.wcn.app.node.service.membership.OperatorLinks;
import network.wcn.app.node.service.repair.RepairCalls;
import network.wcn.domain.repair.GivenUpReplicas;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * Asks the other operators whom they have given up, once in a while during a rebuild. Thread-safe.
 */
final class RepairStatuses {
  private static final Duration MAX_AGE = Duration.ofMinutes(1);

  private final OperatorLinks sources;
  private final Ticker ticker;
  private final Map<Integer, Known> known = new HashMap<>();

  private record Known(RepairReply reply, Deadline validUntil) {}

  RepairStatuses(OperatorLinks sources, Ticker ticker) {
    this.sources = sources;
    this.ticker = ticker;
  }

  /** Blocks while it asks those that can be reached and have not answered recently. */
  synchronized GivenUpReplicas among(List<Integer> slots) {
    known.values().removeIf(each -> each.validUntil().hasPassed(ticker));
    Map<Integer, RepairReply.Status> statuses = new HashMap<>();
    for (int slot : slots) {
      if (!known.containsKey(slot)) {
        sources
            .operator(slot)
            .anyOpen()
            .map(link -> RepairCalls.ask(link, new RepairRequest.GetStatus(), ticker))
            .filter(reply -> !(reply instanceof RepairReply.Failed))
            .ifPresent(reply -> known.put(slot, new Known(reply, Deadline.after(ticker, MAX_AGE))));
      }
      if (known.get(slot) instanceof Known(RepairReply.Status status, var _)) {
        statuses.put(slot, status);
      }
    }
    return new GivenUpReplicas(statuses);
  }
}
