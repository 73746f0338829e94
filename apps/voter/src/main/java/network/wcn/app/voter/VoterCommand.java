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
import network.wcn.app.base.input.ProcessText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code wcn voter}: the commands of a voter. */
@Command(
    name = "voter",
    description = "Prepares and checks a voter, which keeps the view of a network without a chain.",
    footer = {
      "",
      "Settings are the server's variables (SECRET_KEY, RAFT_DIR, RAFT_VOTERS, ...).",
      "Exit status: 0 done, 1 failed, 2 wrong usage, 78 wrong settings."
    })
public final class VoterCommand extends CommandGroup implements TopLevelCommand {
  private final Map<String, String> variables;

  public VoterCommand() {
    this(ProcessText.environment());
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
        "Makes this voter one of the first of a new group.",
        "A voter that joins a group, or has lost its directory, is only started."
      })
  void init(@Mixin Output output) {
    URI url = new VoterServer(VoterSettings.from(variables)).init();
    output.answer("ready to start: " + url, new JsonObject().put("url", url.toString()));
  }

  @Command(
      name = "export",
      description = {
        "Writes the newest view in a voter's directory into a file for wcn admin import.",
        "It needs no key and no majority. The voter may be stopped, and its directory damaged."
      })
  void export(
      @Mixin Output output,
      @Parameters(paramLabel = "FILE", description = "It holds no key.") Path file,
      @Option(names = "--dir", paramLabel = "DIRECTORY", description = "Else RAFT_DIR.")
          Optional<Path> directory,
      @Option(names = "--force", description = "Replace the file if it exists.")
          boolean mayReplace) {
    DirectoryExport.write(
        directory.orElseGet(() -> VoterSettings.directory(variables)), file, mayReplace, output);
  }

  @Command(
      name = "doctor",
      description = {
        "Checks the settings and asks every voter: OK, WARN or FAIL, and what to do.",
        "Exit status 1 after a FAIL."
      })
  int doctor(@Mixin Output output) {
    return VoterDoctor.examine(new Environment(variables)).show(output);
  }
}
