package network.wcn.app.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.Output;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.plan.Client;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.running.RunningNetwork;
import network.wcn.cli.admin.KeySpaceEditor;
import network.wcn.cli.admin.KeySpaceList;
import network.wcn.cli.admin.KeySpaceRegistration;
import network.wcn.cli.admin.KeySpaceRemoval;
import network.wcn.client.ClientConfig;
import network.wcn.client.ClientNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code wcn network key-space}: manages the namespaces that are stored in other networks. */
@Command(name = "key-space", description = KeySpaceRegistration.DESCRIPTION)
final class KeySpaceCommand extends CommandGroup {
  @Command(
      name = "add",
      description = {
        KeySpaceRegistration.ADD,
        "All clients get access to the child network, because a gateway may serve the namespace to a user. Repeat the command after adding a client, or after replacing the child network's machines."
      })
  void add(
      @Mixin DirectoryOptions options,
      @Parameters(paramLabel = "NAME", description = KeySpaceRegistration.NAME) String name,
      @Option(
              names = "--client",
              required = true,
              paramLabel = "NAME",
              description = "Name of the client, as given to wcn network grant.")
          String clientName,
      @Option(
              names = "--network",
              required = true,
              paramLabel = "DIR",
              description = "The owner's directory of the child network.")
          Path networkPath) {
    ClientConfig client =
        options
            .directory()
            .client(options.checked(() -> Client.checkedName(clientName)))
            .filter(file -> file.namespaceKey().isPresent() && file.clusterKey().isPresent())
            .orElseThrow(() ->
                new CommandException(
                    "there is no "
                        + options.directory().clientFile(clientName)
                        + " with a namespace_key and a cluster_key"));
    NetworkDirectory directory = new NetworkDirectory(networkPath);
    if (Files.notExists(directory.planFile())) {
      throw new CommandException(
          "there is no "
              + directory.planFile()
              + "; set --network to the owner's directory of the key space");
    }
    try (RunningNetwork parent = options.connect();
        RunningNetwork keySpace =
            RunningNetwork.connect(directory, directory.read(), options::warn)) {
      List<ClientNode> nodes =
          keySpace.plan().remainingMachines().stream().map(Machine::clientNode).toList();
      new KeySpaceRegistration(editor(parent, options))
          .add(
              name,
              client,
              nodes,
              keySpace.plan().clusterKey(),
              () -> grantAccess(parent.plan(), keySpace));
      options.note(
          "Back up this network now: its earlier backups do not know of the registration.");
    }
  }

  /**
   * Adds the parent's clients to the key space's plan, without their keys, so that its future
   * machines list them too. As in the parent, each can use only the namespaces whose keys it has.
   * The plan does not know which those are: a gateway gets them from its users file.
   */
  private static void grantAccess(NetworkPlan parent, RunningNetwork keySpace) {
    for (Client client : parent.clients().values()) {
      if (client.hasAccess()) {
        try {
          keySpace.change(plan ->
              plan.withClient(
                  Client.nameInKeySpace(client.peer()),
                  new Client(client.peer(), Optional.empty(), true)));
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        AccessCommands.listOnAllMachines(keySpace, client.peer());
      }
    }
  }

  @Command(name = "list", description = KeySpaceRegistration.LIST)
  void list(@Mixin DirectoryOptions options) {
    try (RunningNetwork parent = options.connect()) {
      KeySpaceList.print(parent.view().settings(), options);
    }
  }

  @Command(name = "remove", description = KeySpaceRegistration.REMOVE)
  void remove(
      @Mixin DirectoryOptions options,
      @Parameters(paramLabel = "NAME", description = KeySpaceRegistration.NAME) String name,
      @Option(names = "--force", description = KeySpaceRegistration.FORCE) boolean isForced) {
    try (RunningNetwork parent = options.connect()) {
      new KeySpaceRemoval(editor(parent, options))
          .remove(name, isForced, () -> Optional.of(parent.plan().clusterKey()));
      options.note("Back up this network now: its earlier backups do not know of the removal.");
    }
  }

  private static KeySpaceEditor editor(RunningNetwork parent, Output output) {
    return new KeySpaceEditor(
        parent::view,
        edit -> {
          parent.submitUntilDone(observed -> KeySpaceEditor.callFor(observed.view(), edit));
          parent.saveViewOrWarn();
        },
        output);
  }
}
