import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import network.wcn.cli.Main;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/**
 * Writes the man pages and the completion for shells from the help of the commands, into the
 * programs' folders: "java -cp wcn.jar Manual.java DIRECTORY VERSION".
 */
void main(String[] arguments) throws IOException {
  Path folders = Path.of(arguments[0]);
  CommandLine wcn = Main.commandLine();
  write(
      folders.resolve("wcn/share/bash-completion/completions/wcn"), AutoComplete.bash("wcn", wcn));
  writePage(folders, "wcn", wcn, arguments[1]);
  for (String server : List.of("db", "node", "voter", "server", "gateway", "relay")) {
    writePage(folders, "wcn-" + server, wcn.getSubcommands().get(server), arguments[1]);
  }
}

static void writePage(Path folders, String program, CommandLine command, String version)
    throws IOException {
  StringBuilder page = new StringBuilder();
  page.append(
      """
      .TH %s 1 2026-01-01 "wcn %s" "WalletConnect Network"
      .SH NAME
      %s \\- %s
      .SH DESCRIPTION
      The manual is in /usr/share/doc/wcn of the package wcn. Begin with README.md.
      """
          .formatted(program.toUpperCase(Locale.ROOT), version, program, summary(command)));
  if (command.getParent() != null) {
    page.append("Without arguments, %s runs the server.\n".formatted(program));
  }
  page.append(".SH COMMANDS\n");
  for (CommandLine each : withSubcommands(command).toList()) {
    page.append(".SS \"%s\"\n.nf\n".formatted(each.getCommandSpec().qualifiedName()));
    each.getUsageMessage(Ansi.OFF).lines().forEach(line -> page.append(literal(line)).append('\n'));
    page.append(".fi\n");
  }
  page.append(".SH SEE ALSO\nwcn(1), wcn-db(1), wcn-node(1), wcn-voter(1), wcn-server(1),\n");
  page.append("wcn-gateway(1), wcn-relay(1)\n");
  write(folders.resolve(program + "/share/man/man1/" + program + ".1"), page.toString());
}

static String summary(CommandLine command) {
  return command.getCommandSpec().usageMessage().description()[0];
}

/** Returns a command and those below it, without aliases and hidden ones. */
static Stream<CommandLine> withSubcommands(CommandLine command) {
  Stream<CommandLine> below =
      new LinkedHashSet<>(command.getSubcommands().values())
          .stream().filter(each -> !each.getCommandSpec().usageMessage().hidden());
  return Stream.concat(Stream.of(command), below.flatMap(each -> withSubcommands(each)));
}

/** Returns a line that roff prints as it is, so that options can be copied from the page. */
static String literal(String line) {
  return "\\&"
      + line.stripTrailing().replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq");
}

static void write(Path file, String content) throws IOException {
  Files.createDirectories(file.getParent());
  Files.writeString(file, content);
}
