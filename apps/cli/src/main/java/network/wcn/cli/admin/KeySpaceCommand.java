package network.wcn.cli.admin;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.JsonObject;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.contract.ContractOptions;
import network.wcn.cli.contract.ContractSession;
import network.wcn.cli.file.NetworkFile;
import network.wcn.client.ClientConfig;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.wire.identity.SecretKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code wcn admin key-space}: manages the namespaces that are stored in other networks. */
@Command(name = "key-space", description = KeySpaceRegistration.DESCRIPTION)
final class KeySpaceCommand extends CommandGroup {
  @Command(
      name = "add",
      description = {
        KeySpaceRegistration.ADD,
        "An operator of the child network must have given the client access."
      })
  void add(
      @Mixin ChangeOptions contract,
      @Parameters(paramLabel = "NAME", description = KeySpaceRegistration.NAME) String name,
      @Option(
              names = "--client",
              required = true,
              paramLabel = "FILE",
              description =
                  "The client.json or devnet.json with which the client uses this network.")
          Path clientFile,
      @Option(
              names = "--network",
              required = true,
              paramLabel = "FILE",
              description = "Any client.json or the devnet.json of the child network.")
          Path networkFile) {
    NetworkFile network = NetworkFile.read(networkFile);
    ClusterKey clusterKey =
        network
            .clusterKey()
            .orElseThrow(() -> new CommandException(networkFile + " has no cluster key"));
    contract.run(session -> {
      ClientConfig client = clientIn(clientFile, session);
      if (contract.previewAndConfirm(
          "This registers the namespace of %s in the key space %s, with three transactions."
              .formatted(clientFile, name),
          new JsonObject(),
          /* referencePrompts= */ true)) {
        new KeySpaceRegistration(editor(contract, session))
            .add(name, client, network.clientNodes(), clusterKey, () -> {});
        contract
            .output()
            .note(
                "The key space must also list the namespace's other clients, including each gateway that serves it to a user.");
      }
    });
  }

  private static ClientConfig clientIn(Path path, ContractSession session) {
    NetworkFile file = NetworkFile.read(path);
    Optional<SecretKey> namespaceKey = file.clientConfig().flatMap(ClientConfig::namespaceKey);
    if (!file.clusterKey().equals(Optional.of(session.clusterKey()))
        || file.clientKey().isEmpty()
        || (namespaceKey.isEmpty() && file.firstNamespace().isEmpty())) {
      throw new CommandException(
          path + " needs this network's cluster key, a client's key and a namespace");
    }
    return new ClientConfig(
        file.clientNodes(),
        file.clientKey().orElseThrow(),
        file.clusterKey(),
        file.firstNamespace(),
        namespaceKey);
  }

  @Command(name = "list", description = KeySpaceRegistration.LIST)
  void list(@Mixin ContractOptions contract) {
    contract.run(session -> KeySpaceList.print(session.view().settings(), contract.output()));
  }

  @Command(name = "remove", description = KeySpaceRegistration.REMOVE)
  void remove(
      @Mixin ChangeOptions contract,
      @Parameters(paramLabel = "NAME", description = KeySpaceRegistration.NAME) String name,
      @Option(names = "--force", description = KeySpaceRegistration.FORCE) boolean isForced) {
    contract.run(session -> {
      if (contract.previewAndConfirm(
          "This removes the key space " + name + ".",
          new JsonObject(),
          /* referencePrompts= */ true)) {
        new KeySpaceRemoval(editor(contract, session))
            .remove(name, isForced, () -> keyToAskNodes(contract, session));
      }
    });
  }

  private static Optional<ClusterKey> keyToAskNodes(
      ChangeOptions contract, ContractSession session) {
    Optional<ClusterKey> key = contract.clusterKey();
    if (key.isEmpty()) {
      contract
          .output()
          .warn(
              "without --encryption-key, no node is checked. One that lags keeps sending its clients to the key space");
    }
    return key.filter(_ -> session.mayAskNodes());
  }

  private static KeySpaceEditor editor(ChangeOptions contract, ContractSession session) {
    return new KeySpaceEditor(
        () -> session.refreshed().view(),
        edit -> {
          ContractSession current = session.refreshed();
          KeySpaceEditor.callFor(current.view(), edit)
              .ifPresent(call -> {
                contract.sendAll(current, List.of(call));
                ContractSession _ = current.awaitNewerView();
              });
        },
        contract.output());
  }
}
