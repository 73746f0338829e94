package network.wcn.devnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.wcn.anvil.Anvil;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandShell;
import network.wcn.app.base.http.HttpReply;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractView;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import org.jspecify.annotations.Nullable;

/** Asks the servers of a devnet whether they are ready, and waits until they are. */
final class ReadinessProbe {
  private static final String READY = "ready";
  private static final String SILENT = "it does not answer";

  /** The pause between two polling rounds, per server that is polled. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(40);

  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(15);
  private static final int LOG_LINES_SHOWN = 15;

  private final Ticker ticker = Ticker.system();
  private final DevnetFile file;
  private final ReferenceServers reference;
  private @Nullable ContractView cluster;

  ReadinessProbe(NetworkDirectory network) {
    this.file = network.read();
    this.reference = network.referenceServers();
  }

  /** Returns whether a server is ready, or the chain holds the contract. */
  boolean isReady(ServerName name) {
    return state(name).equals(READY);
  }

  private String state(ServerName name) {
    if (name.isChain()) {
      OperatorId contract = OperatorId.parse(file.chain().contractAddress());
      return Anvil.hasContract(file.chain().port(), contract) ? READY : "it has no contract";
    }
    // The reference has no health check. It serves its metrics once it has started.
    String path = reference.programOf(name) == Program.REFERENCE ? "/metrics" : "/health/ready";
    return Devnet.page(file.find(name).server().metricsPort(), path)
        .map(reply -> state(name, reply))
        .orElse(SILENT);
  }

  private String state(ServerName name, HttpReply reply) {
    String reasons = reply.body().toUtf8().strip();
    return reply.isOk() || (!reasons.contains("starting") && isUnadmittedNode(name))
        ? READY
        : reply.status() + " " + reasons;
  }

  /**
   * Returns whether this is a node that an open network has not admitted. Such a node runs, but
   * never reports ready.
   */
  private boolean isUnadmittedNode(ServerName name) {
    if (!file.hasNoOwner() || name.role() != ServerName.Role.NODE) {
      return false;
    }
    if (cluster == null) {
      try (ClusterContract contract = new DevnetChain(file).asOwner()) {
        cluster = contract.view();
      } catch (ChainException _) {
        return false;
      }
    }
    return cluster
        .slotOf(OperatorId.parse(file.operators().get(name.operator() - 1).id()))
        .isEmpty();
  }

  /**
   * Waits until servers that were started are ready, for as long as any of them makes progress.
   *
   * @param progress receives the servers that are not ready yet, every 15 s
   * @throws CommandException with the end of a server's log, if it exits or all are stuck
   */
  void await(List<ServerName> names, Supplier<Set<ServerName>> running, Consumer<String> progress) {
    StartWatch watch = new StartWatch(ticker, file.servers().size());
    Deadline nextReport = Deadline.after(ticker, PROGRESS_INTERVAL);
    Map<ServerName, String> waiting = notReady(names, watch);
    while (!waiting.isEmpty()) {
      requireRunning(waiting.keySet(), running.get());
      ServerName first = waiting.keySet().iterator().next();
      if (watch.isStalled()) {
        throw new CommandException(
            "%s is not ready (%s), and nothing has changed for %d s; %s"
                .formatted(
                    first, waiting.get(first), watch.stallTimeout().toSeconds(), endOfLog(first)));
      }
      if (nextReport.hasPassed(ticker)) {
        progress.accept(
            "waiting for %d of %d, such as %s: %s"
                .formatted(waiting.size(), names.size(), first, waiting.get(first)));
        nextReport = Deadline.after(ticker, PROGRESS_INTERVAL);
      }
      CommandShell.pause(POLL_INTERVAL.multipliedBy(waiting.size() + 1L));
      waiting = notReady(List.copyOf(waiting.keySet()), watch);
    }
  }

  /** Returns the servers that are not ready, each with its state. */
  private Map<ServerName, String> notReady(List<ServerName> names, StartWatch watch) {
    Map<ServerName, String> states = new LinkedHashMap<>();
    for (ServerName name : names) {
      String state = state(name);
      watch.observe(name, state);
      if (!state.equals(READY)) {
        states.put(name, state);
      }
    }
    return states;
  }

  private void requireRunning(Set<ServerName> names, Set<ServerName> running) {
    for (ServerName name : names) {
      if (!running.contains(name)) {
        throw new CommandException(name + " exited during startup; " + endOfLog(name));
      }
    }
  }

  private String endOfLog(ServerName name) {
    Path log = ServerProcesses.log(file, name);
    try {
      List<String> lines = Files.readAllLines(log);
      int from = Math.max(0, lines.size() - LOG_LINES_SHOWN);
      return "the end of " + log + ":\n" + String.join("\n", lines.subList(from, lines.size()));
    } catch (IOException _) {
      return "its log " + log + " cannot be read";
    }
  }
}
