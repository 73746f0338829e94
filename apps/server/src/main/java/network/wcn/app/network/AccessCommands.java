package network.wcn.app.network;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.client.ClientConfig;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.AuthorizedClient;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.wire.identity.SecretKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code wcn network grant} and {@code revoke}. Every machine lists every client, so that any may
 * leave.
 */
final class AccessCommands {
  private AccessCommands() {}

  private static List<AuthorizedClient> others(NodeOperator operator, PeerId peer) {
    return operator.clients().stream().filter(client -> !client.peerId().equals(peer)).toList();
  }

  /** {@code wcn network grant}. */
  @Command(
      name = "grant",
      description = {
        "Gives a client access, and writes its file.",
        "It gets a namespace of its own. After revoke it gets a new key, and the namespace that it had."
      })
  static final class Grant implements Callable<Integer> {
    @Mixin private DirectoryOptions options = new DirectoryOptions();

    @Parameters(paramLabel = "NAME", description = "Of the client, and of its file.")
    private String name = "";

    @Option(
        names = "--share-with",
        paramLabel = "NAME",
        description = "Use the namespace of this client. That of client.json is called client.")
    private Optional<String> partner = Optional.empty();

    @Override
    public Integer call() throws IOException {
      String _ = options.checked(() -> NetworkDirectory.clientName(name));
      NetworkDirectory directory = options.directory();
      try (Closeable _ = directory.lock();
          RunningNetwork network = RunningNetwork.connect(directory.read())) {
        NetworkPlan plan = withClient(directory.read());
        directory.save(plan);
        PeerId peer = Optional.ofNullable(plan.clients().get(name)).orElseThrow();
        plan.machines()
            .forEach(machine -> network.update(machine, operator -> listing(operator, peer)));
        Path file = directory.clientFile(name);
        options.answer(
            "%s has access. Give it %s, and keep a copy: that is the only key to its data."
                .formatted(name, file),
            new JsonObject()
                .put("result", "done")
                .put("name", name)
                .put("peer_id", peer)
                .put("client_file", file));
      }
      return ExitStatus.DONE;
    }

    private NetworkPlan withClient(NetworkPlan plan) throws IOException {
      NetworkDirectory directory = options.directory();
      Optional<ClientConfig> old = directory.client(name);
      Optional<SecretKey> own = old.flatMap(ClientConfig::namespaceKey);
      Optional<SecretKey> shared = partner.map(this::namespaceOf);
      if (own.isPresent() && shared.isPresent() && !own.equals(shared)) {
        throw new CommandException(
            directory.clientFile(name) + " has the key of another namespace; choose another name");
      }
      if (plan.clients().containsKey(name)) {
        if (old.isEmpty()) {
          throw new CommandException(
              "%s has access already, but %s is gone; put it back, or revoke first"
                  .formatted(name, directory.clientFile(name)));
        }
        return plan;
      }
      ClientConfig client =
          NetworkDirectory.newClient(plan, own.or(() -> shared).orElseGet(SecretKey::random));
      directory.writeClient(name, client);
      return plan.withClient(name, client.secretKey().peerId());
    }

    private SecretKey namespaceOf(String other) {
      NetworkDirectory directory = options.directory();
      return directory
          .client(options.checked(() -> NetworkDirectory.clientName(other)))
          .flatMap(ClientConfig::namespaceKey)
          .orElseThrow(() ->
              new CommandException(
                  "there is no " + directory.clientFile(other) + " with a namespace_key"));
    }

    private static NodeOperator listing(NodeOperator operator, PeerId peer) {
      return others(operator, peer).equals(operator.clients())
          ? operator.withClients(
              Stream.concat(operator.clients().stream(), Stream.of(AuthorizedClient.of(peer)))
                  .toList())
          : operator;
    }
  }

  /** {@code wcn network revoke}. */
  @Command(
      name = "revoke",
      description = "Takes a client's access away. Its file and its data stay.")
  static final class Revoke implements Callable<Integer> {
    @Mixin private DirectoryOptions options = new DirectoryOptions();

    @Parameters(paramLabel = "NAME", description = "As it was given to grant.")
    private String name = "";

    @Override
    public Integer call() throws IOException {
      NetworkDirectory directory = options.directory();
      try (Closeable _ = directory.lock()) {
        NetworkPlan plan = directory.read();
        PeerId peer = plan.clients().get(name);
        if (peer == null) {
          throw new CommandException(
              name + " has no access; the clients are " + plan.clients().keySet());
        }
        try (RunningNetwork network = RunningNetwork.connect(plan)) {
          plan.machines()
              .forEach(machine ->
                  network.update(
                      machine, operator -> operator.withClients(others(operator, peer))));
        }
        directory.save(plan.withoutClient(name));
        options.answer(
            name + " has no access any more.",
            new JsonObject().put("result", "done").put("name", name).put("peer_id", peer));
      }
      return ExitStatus.DONE;
    }
  }
}
