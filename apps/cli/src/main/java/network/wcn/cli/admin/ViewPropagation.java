package network.wcn.cli.admin;

import java.time.Duration;
import java.util.List;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandShell;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NodeEndpoint;

/**
 * Waits until running nodes have a view. A node whose provider lags can take much longer than the
 * network's settings assume.
 */
final class ViewPropagation {
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);

  private ViewPropagation() {}

  /**
   * Returns once all nodes that reply have {@code view} or a newer one.
   *
   * @return the nodes that did not reply
   * @throws CommandException if a node still has an older view at the last attempt
   */
  static List<NodeEndpoint> await(ContractView view, List<NodeEndpoint> nodes, int maxAttempts) {
    for (int attempt = 1; ; attempt++) {
      List<KnownView> replies = KnownView.ask(view, nodes);
      List<String> lagging =
          replies.stream()
              .filter(known -> known.version().compareTo(view.version()) < 0)
              .map(KnownView::node)
              .toList();
      if (lagging.isEmpty()) {
        List<String> replied = replies.stream().map(KnownView::node).toList();
        return nodes.stream().filter(node -> !replied.contains(KnownView.nameOf(node))).toList();
      }
      if (attempt == maxAttempts) {
        throw new CommandException(
            "these nodes have not seen the change; fix their providers or stop them, and repeat this command: "
                + String.join(", ", lagging));
      }
      CommandShell.pause(RETRY_PAUSE);
    }
  }
}
