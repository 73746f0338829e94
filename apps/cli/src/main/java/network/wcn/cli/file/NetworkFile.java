package network.wcn.cli.file;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.environment.GivenVariables;
import network.wcn.app.base.environment.SettingType;
import network.wcn.app.base.input.InputException;
import network.wcn.app.base.input.JsonFile;
import network.wcn.app.base.input.TextFile;
import network.wcn.app.base.input.TypedAddress;
import network.wcn.app.base.input.UserPath;
import network.wcn.client.ClientConfig;
import network.wcn.client.ClientNode;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.wire.identity.SecretKey;

/**
 * Reads a network file, which lists a network's nodes, contract and secret keys so that commands
 * need no options.
 *
 * <p>The file is a {@code devnet.json}, written by {@code wcn devnet} or by hand for a client, or
 * one of the files of {@code wcn network}: the owner's file, which has the same fields, or a {@code
 * client.json}.
 *
 * <p>Values are addressed by JSON Pointer, for example {@code /chain/contract_address}. Every
 * method throws {@link InputException} for a value that it cannot use.
 */
public final class NetworkFile {
  private static final SettingType<Integer> PORT = SettingType.integer(1, 65_535);

  private final JsonFile json;

  private final Optional<ClientConfig> client;

  private final Optional<String> warning;

  private NetworkFile(Path path) {
    TextFile file = TextFile.read(path);
    this.warning = TypedAddress.warningAbout(file.text());
    this.json = JsonFile.of(file);
    boolean isClientConfig =
        !json.has("/operators") && (json.has("/nodes") || json.has("/secret_key"));
    try {
      this.client =
          isClientConfig
              ? Optional.of(ClientConfig.parse(path.toString(), file.text()))
              : Optional.empty();
    } catch (IllegalArgumentException e) {
      throw new CommandException(String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Returns the path in {@code WCN_CONFIG}, or else the default devnet's file under the directory
   * in the system property {@code wcn.home}.
   */
  public static Path defaultPath() {
    return Optional.ofNullable(GivenVariables.lookUp("WCN_CONFIG"))
        .map(UserPath::parse)
        .orElseGet(() -> Path.of(System.getProperty("wcn.home", ""), ".build/devnet/devnet.json"));
  }

  public static NetworkFile read(Path file) {
    return new NetworkFile(requireExists(file));
  }

  /** Reads the file, and warns of an address in it that looks mistyped. */
  public static NetworkFile read(Path file, Output output) {
    NetworkFile networkFile = read(file);
    networkFile.warning.ifPresent(output::warn);
    return networkFile;
  }

  public static <T> T read(Path file, JsonFile.Reader<T> reader) {
    return JsonFile.read(requireExists(file), reader);
  }

  private static Path requireExists(Path file) {
    if (!Files.exists(file)) {
      throw new CommandException(
          "there is no network at "
              + file
              + "; start one with wcn devnet, or name one with --config");
    }
    return file;
  }

  /** Returns the file's content if it is a {@code client.json}. */
  public Optional<ClientConfig> clientConfig() {
    return client;
  }

  /** Returns the secret key of the file's client. */
  public Optional<SecretKey> clientKey() {
    return client
        .map(ClientConfig::secretKey)
        .or(() -> find("/client/secret_key", SettingType.SECRET_KEY));
  }

  /** Returns the cluster key, which encrypts the nodes' addresses. */
  public Optional<ClusterKey> clusterKey() {
    return client
        .flatMap(ClientConfig::clusterKey)
        .or(() -> find("/encryption_key", SettingType.CLUSTER_KEY));
  }

  public Optional<String> find(String pointer) {
    return json.find(pointer);
  }

  /** Returns a value of that type, if the file has one there. */
  public <T> Optional<T> find(String pointer, SettingType<T> type) {
    return find(pointer).map(_ -> value(pointer, type));
  }

  /** Returns a value that the file must have. */
  public <T> T value(String pointer, SettingType<T> type) {
    return type.secret()
        ? json.secret(pointer, type.expected(), type.parser())
        : json.value(pointer, type.expected(), type.parser());
  }

  /** Returns the namespace that the file's client uses unless it names another. */
  public Optional<Namespace> firstNamespace() {
    String list = "/client/namespaces";
    return json.has(list)
        ? json.elements(list).stream()
            .findFirst()
            .map(first -> json.value(first, "<operator address>/<0 to 255>", Namespace::parse))
        : client.flatMap(ClientConfig::namespace);
  }

  /** Returns the client-side addresses of all listed nodes, including those that are down. */
  public List<ClientNode> clientNodes() {
    if (client.isPresent()) {
      return client.get().nodes();
    }
    List<ClientNode> nodes = nodePointers().stream().map(this::clientNode).toList();
    if (nodes.isEmpty()) {
      throw json.refusal("/operators", "has no node");
    }
    return nodes;
  }

  private ClientNode clientNode(String node) {
    String operator = node.substring(0, node.indexOf("/nodes/"));
    return new ClientNode(
        find(operator + "/id", SettingType.ADDRESS),
        value(node + "/peer_id", SettingType.PEER_ID),
        new InetSocketAddress(
            value(node + "/address", SettingType.HOST), value(node + "/primary_port", PORT)));
  }

  /** Returns the metrics URLs of all listed nodes, including those that are down. */
  public List<URI> metricsUrls() {
    return json.has("/operators")
        ? nodePointers().stream().map(this::metricsUrl).toList()
        : List.of();
  }

  /** A devnet with regions lists its nodes at the loopback address of its relay for QUIC. */
  private URI metricsUrl(String node) {
    InetAddress listed = value(node + "/address", SettingType.HOST);
    String host = listed.isLoopbackAddress() ? "127.0.0.1" : listed.getHostAddress();
    return URI.create("http://" + host + ":" + value(node + "/metrics_port", PORT));
  }

  /** Returns the pointer of each node, for example {@code /operators/0/nodes/1}. */
  private List<String> nodePointers() {
    return json.elements("/operators").stream()
        .filter(operator -> json.has(operator + "/nodes"))
        .flatMap(operator -> json.elements(operator + "/nodes").stream())
        .toList();
  }
}
