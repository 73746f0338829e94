package network.wcn.app.network;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.Output;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.plan.Client;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.running.RunningNetwork;
import network.wcn.cli.admin.KeySpaceEditor;
import network.wcn.cli.admin.KeySpaceList;
import network.wcn.cli.admin.KeySpaceRegistration;
import network.wcn.cli.admin.KeySpaceRemoval;
import network.wcn.cli.admin.ParentRegistration;
import network.wcn.client.ClientConfig;
import network.wcn.client.ClientNode;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.wire.encryption.KeySpaceAddress;
import network.wcn.wire.onchain.KeySpaceSettings;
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
        "The child network follows this network's list of clients. Repeat the command after restoring either network, and before replacing the last of its machines."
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
    if (directory.isRehearsal() != options.directory().isRehearsal()) {
      throw new CommandException(
          "only one of the two networks is a rehearsal, which would take the place of the real one. Rehearse both, or restore without --rehearsal");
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
              namespaces ->
                  change(
                      keySpace,
                      ParentRegistration.accepting(
                          name,
                          namespaces,
                          keySpace.plan().clusterKey(),
                          parent.plan().clusterKey(),
                          parent.plan().clientNodes())));
      unlistCopiedClients(parent, keySpace);
    }
  }

  /**
   * Releases up to 0.8.0 copied the parent's clients into the key space, where no revocation
   * reaches them. They are needed until it follows the parent in all namespaces.
   */
  private static void unlistCopiedClients(RunningNetwork parent, RunningNetwork keySpace) {
    boolean areNeeded =
        KeySpaceSettings.in(parent.view().settings()).entries().stream()
            .flatMap(entry ->
                KeySpaceAddress.open(entry.sealedAddress(), parent.plan().clusterKey()).stream())
            .anyMatch(address ->
                address.clusterKey().equals(keySpace.plan().clusterKey())
                    && !address.followsParent());
    if (!areNeeded) {
      parent.plan().clients().values().stream()
          .map(Client::peer)
          .filter(keySpace.observe().listedClients()::contains)
          .forEach(peer -> AccessCommands.unlist(keySpace, peer));
      keySpace.saveViewOrWarn();
    }
  }

  private static void change(
      RunningNetwork keySpace, Function<ContractView, Optional<ContractCall>> change) {
    keySpace.submitUntilDone(observed -> change.apply(observed.view()));
    keySpace.saveViewOrWarn();
  }

  @Command(name = "release", description = ParentRegistration.RELEASE)
  void release(
      @Mixin DirectoryOptions options,
      @Parameters(paramLabel = "NAMESPACE", description = ParentRegistration.NAMESPACE)
          String namespace) {
    Namespace released = options.checked(() -> Namespace.parse(namespace));
    try (RunningNetwork keySpace = options.connect()) {
      ParentRegistration.requireStored(keySpace.view(), released);
      change(keySpace, view -> ParentRegistration.releasing(view, released));
      KeySpaceList.print(keySpace.view().settings(), options);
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
          .remove(name, isForced, () -> parent.plan().clusterKey());
    }
  }

  static KeySpaceEditor editor(RunningNetwork parent, Output output) {
    return new KeySpaceEditor(
        parent::view,
        edit -> {
          parent.submitUntilDone(observed -> KeySpaceEditor.callFor(observed.view(), edit));
          parent.saveViewOrWarn();
        },
        output);
  }
}
