package network.wcn.cli.admin;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.JsonObject;
import network.wcn.cli.contract.Change;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.contract.ContractOptions;
import network.wcn.cli.contract.ContractSession;
import network.wcn.cli.file.NetworkFile;
import network.wcn.client.ClientConfig;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.ContractCall;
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
        "The child network's owner must have accepted the namespace."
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
            .add(name, client, network.clientNodes(), clusterKey, _ -> {});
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

  @Command(
      name = "accept",
      description =
          "In a child network, agrees to store a namespace for a parent, which then decides who may use it.")
  void accept(
      @Mixin ChangeOptions contract,
      @Parameters(paramLabel = "NAME", description = KeySpaceRegistration.NAME) String name,
      @Option(
              names = "--namespace",
              required = true,
              paramLabel = "NAMESPACE",
              description = "The namespace, as named by the parent's key-space add.")
          String namespace,
      @Option(
              names = "--network",
              required = true,
              paramLabel = "FILE",
              description = "Any client.json or the devnet.json of the parent network.")
          Path networkFile) {
    NetworkFile parent = NetworkFile.read(networkFile);
    ClusterKey parentKey =
        parent
            .clusterKey()
            .orElseThrow(() -> new CommandException(networkFile + " has no cluster key"));
    change(
        contract,
        "This stores %s for the network of %s.".formatted(namespace, networkFile),
        session ->
            contract
                .output()
                .checked(() ->
                    ParentRegistration.accepting(
                        name,
                        List.of(Namespace.parse(namespace)),
                        session.clusterKey(),
                        parentKey,
                        parent.clientNodes()))
                .apply(session.view()));
  }

  @Command(name = "release", description = ParentRegistration.RELEASE)
  void release(
      @Mixin ChangeOptions contract,
      @Parameters(paramLabel = "NAMESPACE", description = ParentRegistration.NAMESPACE)
          String namespace) {
    change(
        contract,
        "This ends the parent's access to " + namespace + ".",
        session -> {
          Namespace released = contract.output().checked(() -> Namespace.parse(namespace));
          ParentRegistration.requireStored(session.view(), released);
          return ParentRegistration.releasing(session.view(), released);
        });
  }

  private static void change(
      ChangeOptions contract,
      String preview,
      Function<ContractSession, Optional<ContractCall>> plan) {
    contract.change(session ->
        new Change(
            preview,
            new JsonObject(),
            plan.apply(session)
                .orElseGet(() -> new ContractCall.UpdateSettings(session.view().settings()))));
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
            .remove(name, isForced, () -> keyToAskNodes(session));
      }
    });
  }

  private static ClusterKey keyToAskNodes(ContractSession session) {
    if (!session.mayAskNodes()) {
      throw new CommandException(
          "a removal must wait for the nodes, so it needs the right cluster key");
    }
    return session.clusterKey();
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
