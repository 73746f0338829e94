package network.wcn.app.voter;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.SettingsOutput;
import network.wcn.app.base.command.TopLevelCommand;
import network.wcn.app.base.environment.Environment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code wcn voter}: the commands of a voter. */
@Command(
    name = "voter",
    description =
        "Sets up and checks a voter: a Raft member that stores the cluster view in place of a blockchain.",
    footer = {
      "",
      "Settings come from the server's environment variables (SECRET_KEY, RAFT_DIR, RAFT_VOTERS, ...).",
      "Exit status: 0 success, 1 failure, 2 usage error, 78 invalid settings."
    })
public final class VoterCommand extends CommandGroup implements TopLevelCommand {
  private final Map<String, String> variables;

  public VoterCommand() {
    this(System.getenv());
  }

  public VoterCommand(Map<String, String> variables) {
    this.variables = Map.copyOf(variables);
  }

  @Command(name = "config", description = "Shows and checks the settings, without secrets.")
  int config(@Mixin SettingsOutput output) {
    Environment in = new Environment(variables);
    VoterSettings _ = VoterSettings.read(in);
    return output.show(in);
  }

  @Command(
      name = "init",
      description = {
        "Initializes this voter as one of the voters that bootstrap a new Raft group.",
        "Do not run it for a voter that joins an existing group or has lost its"
            + " directory; just start that voter."
      })
  void init(@Mixin Output output) {
    URI url = new VoterServer(VoterSettings.from(variables)).init();
    output.answer("ready to start: " + url, new JsonObject().put("url", url.toString()));
  }

  @Command(
      name = "export",
      description = {
        "Writes the newest view in a voter's directory into a file for wcn admin import.",
        "It needs no key and no majority, and works even if the voter is stopped or its directory is damaged."
      })
  void export(
      @Mixin Output output,
      @Parameters(paramLabel = "FILE", description = "File to write. It contains no keys.")
          Path file,
      @Option(
              names = "--dir",
              paramLabel = "DIRECTORY",
              description = "The voter's directory (default: RAFT_DIR).")
          Optional<Path> directory,
      @Option(names = "--force", description = "Replace the file if it exists.")
          boolean mayReplace) {
    DirectoryExport.write(
        directory.orElseGet(() -> VoterSettings.directory(variables)), file, mayReplace, output);
  }

  @Command(
      name = "doctor",
      description = {
        "Checks the settings and contacts every voter. Reports OK, WARN or FAIL for each check, with advice.",
        "Exits with status 1 if any check fails."
      })
  int doctor(@Mixin Output output) {
    return VoterDoctor.examine(new Environment(variables)).show(output);
  }
}
