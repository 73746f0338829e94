package network.wcn.app.node.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import network.wcn.app.base.command.CommandShell;
import network.wcn.tck.process.CommandRun;
import org.junit.jupiter.api.Test;

class OracleAliasTest {
  @Test
  void theOracleReadsTheVariablesOfTheNodesCommand() {
    NodeCommand node = new NodeCommand(Map.of("ORACLE_DIR", "/srv/samples"));

    CommandRun run = CommandRun.of(_ -> CommandShell.of(node), "", "oracle", "config", "--json");

    assertThat(run.told()).contains("/srv/samples");
  }

  @Test
  void theHelpDoesNotShowIt() {
    assertThat(CommandShell.of(new NodeCommand()).getUsageMessage()).doesNotContain("oracle");
  }
}
