package network.wcn.app.network;

import java.io.IOException;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.TopLevelCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn network}: makes, grows and mends a private network. */
@Command(
    name = "network",
    description = "Creates, grows, backs up and repairs a private network of wcn server machines.",
    subcommands = {
      InitCommand.class,
      AddCommand.class,
      RemoveCommand.class,
      ReplaceCommand.class,
      MoveCommand.class,
      RotateCommand.class,
      PullCommand.class,
      BackupCommand.class,
      RestoreCommand.class,
      AccessCommands.Grant.class,
      AccessCommands.Revoke.class
    },
    footer = {
      "",
      "If a command is interrupted, run it again to resume.",
      "Exit status: 0 success, 1 failed or refused, 2 usage error."
    })
public final class NetworkCommand extends CommandGroup implements TopLevelCommand {
  @Command(
      name = "status",
      description = {
        "Shows all machines, and what needs attention. It waits at most 10 s for an answer.",
        "Exits with status 1 unless every machine and voter is ready."
      })
  int status(
      @Mixin DirectoryOptions options,
      @Option(names = "--wait", description = "Wait until all machines and voters are ready.")
          boolean isAwaited) {
    NetworkPlan plan = options.directory().read();
    if (isAwaited) {
      Waiting.until(options, () -> NetworkStatus.pending(plan));
    }
    NetworkStatus status =
        options.during("Asking the machines", () -> NetworkStatus.ask(plan, PageReader.DEFAULT));
    options.answer(String.join("\n", status.lines()), status.json());
    return status.isHealthy() ? ExitStatus.DONE : ExitStatus.FAILED;
  }

  @Command(
      name = "doctor",
      description = "Checks every machine, its clock, and every path between machines.")
  int doctor(@Mixin DirectoryOptions options) {
    NetworkPlan plan = options.directory().read();
    return options.during("Asking the machines", () -> NetworkDoctor.examine(plan)).show(options);
  }

  @Override
  protected Optional<CommandException> explain(Exception failure) {
    return failure instanceof IOException files
        ? Optional.of(new CommandException("cannot write the network's directory: " + files, files))
        : Optional.empty();
  }
}
