package network.wcn.app.network;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.input.InputException;
import network.wcn.app.network.folder.FolderWriter;
import network.wcn.app.network.folder.Instructions;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.folder.NewDirectory;
import network.wcn.app.network.plan.ContractContent;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.PlanFile;
import network.wcn.app.network.plan.Service;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code wcn server --single}: creates a network of one machine, whose folder is also the owner's
 * directory.
 *
 * <p>This needs an explicit option, because an empty folder could also belong to a machine that has
 * lost its disk.
 */
public final class SingleMachine {
  private static final String DEFAULT_HOST = "127.0.0.1";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--single",
      arity = "0..1",
      fallbackValue = DEFAULT_HOST,
      paramLabel = "HOST",
      description =
          "If the directory is empty, create a single-machine network at this address or"
              + " host name (default 127.0.0.1).")
  private Optional<String> host = Optional.empty();

  @Option(
      names = "--base-port",
      paramLabel = "PORT",
      description = "First port of the network that --single creates (default 3000).")
  private Optional<Integer> basePort = Optional.empty();

  @Mixin private ServiceOptions services = new ServiceOptions();

  /**
   * Creates the network if {@code --single} is given and the folder has no settings yet, and
   * returns whether it has done so.
   */
  @CanIgnoreReturnValue
  public boolean prepare(Path folder) {
    Output output = Output.of(command.commandLine());
    if (host.isEmpty()) {
      if (basePort.isPresent() || !services.chosen().isEmpty()) {
        throw output.wrongUsage(
            "--relay, --gateway and --base-port need --single; otherwise the directory's"
                + " files determine what runs");
      }
    } else if (FolderWriter.isFolder(folder) && !NewDirectory.isUnfinished(folder)) {
      ignoredOptions(folder).forEach(output::warn);
    } else {
      create(new NetworkDirectory(folder), output);
      return true;
    }
    return false;
  }

  private List<String> ignoredOptions(Path folder) {
    List<String> warnings = new ArrayList<>();
    services.chosen().stream()
        .map(Service::text)
        .filter(name -> !Files.exists(folder.resolve(name + ".env")))
        .forEach(name ->
            warnings.add(
                "--%1$s is ignored after the first start; write %1$s.env, see docs/reference/server.md"
                    .formatted(name)));
    machineIn(folder)
        .ifPresent(machine -> {
          host.filter(
                  given -> !given.equals(DEFAULT_HOST) && !given.equalsIgnoreCase(machine.host()))
              .ifPresent(given ->
                  warnings.add(
                      "the address is ignored after the first start; run wcn network move %s=%s"
                          .formatted(machine.host(), given)));
          if (basePort.filter(port -> port != machine.basePort()).isPresent()) {
            warnings.add(
                "--base-port is ignored after the first start; the base port remains "
                    + machine.basePort());
          }
        });
    return warnings;
  }

  private static Optional<Machine> machineIn(Path folder) {
    try {
      return PlanFile.read(new NetworkDirectory(folder).planFile()).machines().stream()
          .filter(machine -> FolderWriter.isFolderOf(folder, machine))
          .findFirst();
    } catch (InputException _) {
      return Optional.empty(); // Not an error: a machine can run without the owner's files.
    }
  }

  private void create(NetworkDirectory directory, Output output) {
    int port = basePort.orElse(Machine.DEFAULT_BASE_PORT);
    output.requireRange("--base-port", port, 1, Machine.MAX_BASE_PORT);
    NetworkPlan plan =
        services.addClientsTo(
            output.checked(() -> NetworkPlan.of(List.of(host.orElseThrow()), port)));
    ViewBackup genesis = ContractContent.genesis(plan, 1);
    try (NewDirectory newDirectory = NewDirectory.beginSingle(directory)) {
      new FolderWriter(directory.path(), plan, plan.machines().getFirst())
          .write(Optional.of(genesis), Optional.empty());
      directory.create(plan, genesis);
      newDirectory.finish();
    } catch (IOException e) {
      throw new CommandException(
          "cannot write the directory that --dir names: " + InputException.describe(e), e);
    }
    new Instructions(directory).describe(plan).forEach(output::line);
  }
}
