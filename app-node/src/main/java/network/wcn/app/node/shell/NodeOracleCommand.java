package network.wcn.app.node.shell;

import java.util.Map;
import network.wcn.app.oracle.shell.OracleCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/** {@code wcn node oracle}: the deprecated name of {@code wcn oracle}. */
@Command(name = "oracle", hidden = true)
final class NodeOracleCommand extends OracleCommand {
  @ParentCommand private NodeCommand node = new NodeCommand();

  @Override
  protected Map<String, String> variables() {
    return node.variables();
  }
}
