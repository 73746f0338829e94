package network.wcn.cli.incentive;

import java.util.Optional;
import network.wcn.app.base.command.Output;
import picocli.CommandLine;

/** A command group whose commands send no change, but propose it to the governor. */
public interface Proposing {
  /** Returns the proposer's words, which go on the chain. */
  String description(Output output);

  /** Returns the group if a command belongs to one. */
  static Optional<Proposing> around(Output output) {
    CommandLine parent = output.command().commandLine().getParent();
    return parent != null && parent.getCommand() instanceof Proposing group
        ? Optional.of(group)
        : Optional.empty();
  }
}
