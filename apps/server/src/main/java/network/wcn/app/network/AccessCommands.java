package network.wcn.app.network;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.plan.Client;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.ObservedNetwork;
import network.wcn.app.network.running.RunningNetwork;
import network.wcn.cli.admin.KeySpaceEditor;
import network.wcn.client.ClientConfig;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.AuthorizedClient;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.wire.identity.SecretKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code wcn network grant} and {@code revoke}. Every machine's operator lists every client, so
 * that clients keep their access when any machine leaves.
 */
final class AccessCommands {
  private AccessCommands() {}

  static void listOnAllMachines(RunningNetwork network, PeerId peer) {
    network.update((plan, operator) ->
        plan.findByAccount(operator.id()).isPresent()
            ? withClientListed(operator, peer)
            : operator);
  }

  static void unlist(RunningNetwork network, PeerId peer) {
    network.update((_, operator) -> operator.withClients(clientsExcept(operator, peer)));
  }

  private static NodeOperator withClientListed(NodeOperator operator, PeerId peer) {
    return clientsExcept(operator, peer).equals(operator.clients())
        ? operator.withClients(
            Stream.concat(operator.clients().stream(), Stream.of(AuthorizedClient.of(peer)))
                .toList())
        : operator;
  }

  private static List<AuthorizedClient> clientsExcept(NodeOperator operator, PeerId peer) {
    return operator.clients().stream().filter(client -> !client.peerId().equals(peer)).toList();
  }

  /** {@code wcn network grant}. */
  @Command(
      name = "grant",
      description = {
        "Gives a client access, and writes its configuration file.",
        "The client gets its own namespace. A client that was revoked earlier gets a new"
            + " key and its previous namespace."
      })
  static final class Grant implements Callable<Integer> {
    private static final String REOPENED =
        "\nIts namespace was closed. It is open again, also for the key in earlier files.";

    @Mixin private DirectoryOptions options = new DirectoryOptions();

    @Parameters(
        paramLabel = "NAME",
        description = "Name of the client, also used for its configuration file.")
    private String name = "";

    @Option(
        names = "--share-with",
        paramLabel = "NAME",
        description =
            "Share the namespace of this existing client. The client in client.json is named \"client\".")
    private Optional<String> partner = Optional.empty();

    @Override
    public Integer call() throws IOException {
      String _ = options.checked(() -> Client.checkedName(name));
      NetworkDirectory directory = options.directory();
      try (Closeable _ = directory.lock();
          RunningNetwork network = options.connect()) {
        ObservedNetwork before = network.observe();
        Client client = client(before);
        boolean reopens = client.namespace().filter(before::isClosed).isPresent();
        network.change(plan ->
            plan.client(name)
                    .filter(known -> known.hasAccess() || known.peer().equals(client.peer()))
                    .isPresent()
                ? plan
                : plan.withClient(name, client.withAccess(false)));
        PeerId peer = network.plan().client(name).orElseThrow().peer();
        listOnAllMachines(network, peer);

        network.synchronize();
        client.namespace().ifPresent(key -> awaitKeySpace(network, key));
        Path file = directory.clientFile(name);
        options.answer(
            "%s has access. Give it %s, which has the key to its data.%s"
                .formatted(name, file, reopens ? REOPENED : ""),
            new JsonObject()
                .put("result", "done")
                .put("name", name)
                .put("peer_id", peer)
                .put("client_file", file)
                .put("reopened", reopens));
      }
      return ExitStatus.DONE;
    }

    private void awaitKeySpace(RunningNetwork network, SecretKey namespaceKey) {
      try {
        KeySpaceCommand.editor(network, options)
            .awaitGrant(Namespace.ofKey(namespaceKey.publicKey()), network.plan().clusterKey());
      } catch (CommandException e) {
        throw new CommandException(
            "the grant is stored, but not in force everywhere: " + e.getMessage(), e);
      }
    }

    private Client client(ObservedNetwork network) {
      NetworkPlan plan = network.plan();
      Path file = options.directory().clientFile(name);
      Optional<SecretKey> ownNamespace = namespaceOf(plan, name);
      Optional<SecretKey> sharedNamespace =
          partner.map(other ->
              namespaceOf(plan, options.checked(() -> Client.checkedName(other)))
                  .orElseThrow(() ->
                      new CommandException(
                          "there is no "
                              + options.directory().clientFile(other)
                              + " with a namespace_key")));
      if (ownNamespace.isPresent()
          && sharedNamespace.isPresent()
          && !ownNamespace.equals(sharedNamespace)) {
        throw new CommandException(file + " has the key of another namespace; choose another name");
      }
      if (ownNamespace.isEmpty() && sharedNamespace.filter(network::isClosed).isPresent()) {
        throw new CommandException(
            "%s is revoked, so its namespace is closed. To open it again, also for a key that has leaked, first run wcn network grant %1$s"
                .formatted(partner.orElseThrow()));
      }
      Optional<Client> activeClient = plan.client(name).filter(Client::hasAccess);
      if (activeClient.isPresent() && ownNamespace.isEmpty() && !Files.exists(file)) {
        throw new CommandException(
            "%s has access already, but %s is gone; put it back, or revoke first"
                .formatted(name, file));
      }
      return activeClient.orElseGet(
          () -> Client.of(ownNamespace.or(() -> sharedNamespace).orElseGet(SecretKey::random)));
    }

    private Optional<SecretKey> namespaceOf(NetworkPlan plan, String client) {
      return plan.client(client)
          .flatMap(Client::namespace)
          .or(() -> options.directory().client(client).flatMap(ClientConfig::namespaceKey));
    }
  }

  /** {@code wcn network revoke}. */
  @Command(
      name = "revoke",
      description =
          "Revokes a client's access, and closes its namespace unless another client shares it. Its configuration file and its data are kept.")
  static final class Revoke implements Callable<Integer> {
    @Mixin private DirectoryOptions options = new DirectoryOptions();

    @Parameters(
        paramLabel = "NAME",
        description = "Name of the client, as shown by wcn network status.")
    private String name = "";

    @Override
    public Integer call() throws IOException {
      try (Closeable _ = options.directory().lock();
          RunningNetwork network = options.connect()) {
        ObservedNetwork before = network.observe();
        // An interrupted revocation can be repeated.
        if (!before.clientNames().contains(name) && before.plan().client(name).isEmpty()) {
          throw new CommandException(
              name + " has no access; the clients are " + before.clientNames());
        }
        PeerId peer =
            before.plan().client(name).map(Client::peer).orElseGet(() -> PeerId.parse(name));
        unlist(network, peer);
        network.synchronize();
        ObservedNetwork after = network.observe();
        if (after.listedClients().contains(peer)) {
          throw new CommandException(
              "a concurrent change has listed " + name + " again; repeat the command");
        }
        KeySpaceEditor editor = KeySpaceCommand.editor(network, options);
        try {
          editor.awaitRevocation(after.plan().clusterKey());
          if (after
              .plan()
              .client(name)
              .flatMap(Client::namespace)
              .filter(after::isClosed)
              .isPresent()) {
            editor.requireClosedNamespaces(after.operators());
          }
        } catch (CommandException e) {
          throw new CommandException(
              "the revocation is stored, but not in force everywhere: " + e.getMessage(), e);
        }
        List<String> remainingClients = after.clientNames();
        options.answer(
            "%s has no access any more. The clients are %s.%n%s"
                .formatted(name, remainingClients, describeNamespace(after.plan())),
            new JsonObject()
                .put("result", "done")
                .put("name", name)
                .put("peer_id", peer)
                .put("clients", remainingClients));
      }
      return ExitStatus.DONE;
    }

    private String describeNamespace(NetworkPlan plan) {
      Optional<SecretKey> key = plan.client(name).flatMap(Client::namespace);
      if (key.isEmpty()) {
        return "The network does not know its namespace, so other clients can still use its key.";
      }
      List<String> partners =
          plan.namesWithAccess().stream()
              .filter(other -> plan.client(other).flatMap(Client::namespace).equals(key))
              .toList();
      return partners.isEmpty()
          ? "Its namespace is closed to every client until you grant %s again.".formatted(name)
          : "Its namespace key stays valid, because %s share the namespace.".formatted(partners);
    }
  }
}
