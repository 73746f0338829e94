package network.wcn.arch.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.wcn.cli.Main;
import network.wcn.harness.Extended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Checks the help, the man pages and the completion that packages hold. */
@Extended
class ManualIT {
  @Test
  void theHelpListsTheServers() {
    String help = Main.commandLine("--help").getUsageMessage(CommandLine.Help.Ansi.OFF);
    for (String server : List.of("db", "node", "voter", "gateway", "relay")) {
      assertTrue(help.contains("\n  " + server + " "), help);
    }
  }

  @Test
  void manPagesAndCompletionKnowTheCommands(@TempDir Path directory) throws Exception {
    Shell shell = new Shell(directory);
    String _ =
        shell.run(
            "'%s/bin/java' -XX:TieredStopAtLevel=1 -cp '%s' \"$project/packaging/assemble/Manual.java\" . 1.2.3"
                .formatted(System.getProperty("java.home"), System.getProperty("java.class.path")));

    String page = Files.readString(directory.resolve("wcn/share/man/man1/wcn.1"));
    assertTrue(page.contains(".SS \"wcn client get\""));
    assertTrue(page.contains("\\-\\-kms\\-key\\-arn"));
    String database = Files.readString(directory.resolve("wcn-db/share/man/man1/wcn-db.1"));
    assertTrue(database.contains(".SS \"wcn db backup now\""));
    String completed =
        shell.run(
            """
            set +eu
            source wcn/share/bash-completion/completions/wcn
            COMP_LINE='wcn db bac' COMP_WORDS=(wcn db bac) COMP_CWORD=2
            _complete_wcn 2>/dev/null
            echo "${COMPREPLY[@]}"
            """);
    assertEquals("backup", completed);
  }
}
