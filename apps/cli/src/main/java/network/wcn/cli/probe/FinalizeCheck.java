package network.wcn.cli.probe;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.ProgressLine;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.cli.contract.ContractSession;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.domain.release.FeatureList;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ReleaseRequirement;
import network.wcn.port.rpc.LinkException;
import network.wcn.wire.onchain.ReleaseSettings;

/**
 * Checks that a network may finalize this program's release.
 *
 * <p>In compatible mode a majority decides between copies, and in native mode the highest version.
 * So before it leaves compatible mode, every database must have replaced its outvoted copies in a
 * full repair. This waits for that, and skips no machine.
 */
public final class FinalizeCheck {
  /** The description of {@code --force} where a release is finalized. */
  public static final String FORCE =
      "In native mode, skip nodes that are unreachable. If they run an earlier release, they must be upgraded before they start again.";

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private FinalizeCheck() {}

  /** Fails unless the network is ready. Does nothing if the release is already finalized. */
  public static void require(ContractSession session, boolean isForced, Output output) {
    if (ReleaseSettings.in(session.view().settings()).canFinalize(release())) {
      session.requireConfirmedKey();
      requireOf(
          session.view(),
          ListedNodes.of(session, ReleaseCheck.allSlots(session)),
          isForced,
          output);
    }
  }

  /** Fails unless these operators, which the caller has read from {@code view}, are ready. */
  public static void require(
      ContractView view, List<NodeOperator> operators, boolean isForced, Output output) {
    requireOf(view, ListedNodes.of(view, operators), isForced, output);
  }

  private static void requireOf(
      ContractView view, List<ListedNodes.Node> nodes, boolean isForced, Output output) {
    boolean isNative = ReleaseSettings.in(view.settings()).isNative();
    new ReleaseCheck(ReleaseRequirement.toFinalize(release()), isForced && isNative)
        .require(view, nodes, "finalizing");
    if (!isNative) {
      awaitRepairs(view, nodes, output);
    }
  }

  private static Release release() {
    return BuildVersion.current().release();
  }

  private static void awaitRepairs(ContractView view, List<ListedNodes.Node> nodes, Output output) {
    AtomicReference<List<String>> waiting = new AtomicReference<>(List.of());
    try (ProgressLine.Ticking _ =
        output
            .progress()
            .ticking(seconds ->
                "Waiting for the full repair of %s, %d s"
                    .formatted(String.join(", ", waiting.get()), seconds))) {
      while (!waiting.updateAndGet(_ -> unsettled(view, nodes)).isEmpty()) {
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      }
    }
  }

  private static List<String> unsettled(ContractView view, List<ListedNodes.Node> nodes) {
    return ListedNodes.ask(
            view,
            nodes,
            (probe, node) -> {
              try {
                List<String> features = probe.features(node.endpoint(), ReleaseCheck.TIMEOUT);
                return Optional.of(node.operator())
                    .filter(_ -> features.contains(FeatureList.UNSETTLED));
              } catch (LinkException fault) {
                throw new CommandException(
                    node.describe("is unreachable: " + fault.getMessage()), fault);
              }
            })
        .stream()
        .distinct()
        .toList();
  }
}
