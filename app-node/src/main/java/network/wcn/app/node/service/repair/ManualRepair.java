package network.wcn.app.node.service.repair;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.Printable;
import network.wcn.app.base.command.ProgressLine;
import network.wcn.domain.repair.DatabaseGc;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.domain.repair.RepairProgress;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;

/**
 * Starts a full repair of some databases for a CLI command, and shows its progress until it ends.
 */
public final class ManualRepair {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

  private final Map<String, RpcLink> links;
  private final Ticker ticker = Ticker.system();
  private final Map<String, RepairReply> replies = new ConcurrentSkipListMap<>();

  /**
   * Creates a repair for {@code links}, which lead to databases or their nodes and are keyed by
   * display name.
   */
  public ManualRepair(Map<String, RpcLink> links) {
    this.links = links;
  }

  /**
   * Blocks until all databases are repaired or there has been no progress for a minute, and returns
   * the exit status.
   */
  public int run(Output output) {
    Deadline connectDeadline = Deadline.after(ticker, CONNECT_TIMEOUT);
    links.forEach((name, link) ->
        replies.put(
            name,
            link.awaitOpen(connectDeadline)
                ? RepairCalls.ask(link, new RepairRequest.RepairNow(), ticker)
                : new RepairReply.Failed("it cannot be reached")));
    replies.forEach((name, reply) ->
        problem(reply)
            .filter(_ -> !(reply instanceof RepairReply.Status))
            .ifPresent(why -> output.note("Skipping " + name + ": " + why)));
    try (ProgressLine.Ticking _ =
        output.progress().ticking(seconds -> seconds + " s: " + describe(total()))) {
      Deadline stallDeadline = Deadline.after(ticker, STALL_TIMEOUT);
      while (statuses().anyMatch(status -> !isDone(status)) && !stallDeadline.hasPassed(ticker)) {
        CommandShell.pause(POLL_INTERVAL);
        RepairProgress before = total();
        links.forEach(this::poll);
        stallDeadline =
            total().equals(before) ? stallDeadline : Deadline.after(ticker, STALL_TIMEOUT);
      }
    }
    return report(output);
  }

  private void poll(String name, RpcLink link) {
    if (replies.get(name) instanceof RepairReply.Status before
        && !isDone(before)
        && RepairCalls.ask(link, new RepairRequest.GetStatus(), ticker)
            instanceof RepairReply.Status status) {
      replies.put(name, status);
    }
  }

  private Stream<RepairReply.Status> statuses() {
    return replies.values().stream()
        .filter(RepairReply.Status.class::isInstance)
        .map(RepairReply.Status.class::cast);
  }

  private RepairProgress total() {
    return statuses()
        .map(RepairReply.Status::progress)
        .reduce(RepairProgress.NONE, RepairProgress::plus);
  }

  private static boolean isDone(RepairReply.Status status) {
    return status.isCaughtUp() && status.pendingPeers().isEmpty();
  }

  private int report(Output output) {
    List<String> lines = new ArrayList<>();
    List<JsonObject> databases = new ArrayList<>();
    replies.forEach((name, reply) -> {
      RepairProgress progress =
          reply instanceof RepairReply.Status status ? status.progress() : RepairProgress.NONE;
      lines.add(
          name
              + ": "
              + describe(progress)
              + problem(reply).map(why -> "; incomplete: " + why).orElse(""));
      databases.add(
          new JsonObject()
              .put("name", name)
              .put("compared_records", progress.compared())
              .put("fetched_records", progress.fetched())
              .put("problem", problem(reply)));
    });
    boolean isComplete = replies.values().stream().allMatch(reply -> problem(reply).isEmpty());
    lines.add(
        isComplete
            ? "The repair is complete."
            : "The repair is incomplete. Running nodes continue it as soon as they can.");
    output.answer(
        String.join("\n", lines),
        new JsonObject().put("complete", isComplete).put("databases", databases));
    return isComplete ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  private static Optional<String> problem(RepairReply reply) {
    return switch (reply) {
      case RepairReply.Status status when status.health() == DatabaseGc.Health.INCOMPLETE ->
          Optional.of("it is being rebuilt");
      case RepairReply.Status status when !isDone(status) ->
          Optional.of(
              "it could not be compared with %d of the other replicas; check that all nodes and databases are running"
                  .formatted(status.pendingPeers().size()));
      case RepairReply.Status status ->
          Optional.of("replicas that run the reference were skipped")
              .filter(_ ->
                  status.history().peers().values().stream()
                      .anyMatch(RepairHistory.Peer::isReference));
      case RepairReply.Failed(String reason) -> Optional.of(Printable.line(reason));
      default -> Optional.of("it runs the reference, or is in a switch");
    };
  }

  private static String describe(RepairProgress progress) {
    return String.format(
        Locale.ROOT, "%,d records compared, %,d fetched", progress.compared(), progress.fetched());
  }
}
