package network.wcn.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.identity.Namespace;
import network.wcn.wire.identity.SecretKey;

/**
 * The content of {@code client.json}: all that a client needs to use a network. {@code wcn network}
 * writes the file, and {@link WcnClient#connect(Path)} reads it.
 *
 * @param nodes the bootstrap nodes, with unresolved host names
 * @param secretKey the client's identity
 * @param clusterKey lets the client find the other nodes
 * @param namespace a namespace that an operator has granted
 * @param namespaceKey the key of a private namespace, instead of {@code namespace}
 * @see "client/README.md#clientjson"
 */
public record ClientConfig(
    List<ClientNode> nodes,
    SecretKey secretKey,
    Optional<ClusterKey> clusterKey,
    Optional<Namespace> namespace,
    Optional<SecretKey> namespaceKey) {
  private static final int MAX_FILE_BYTES = 1 << 20;

  /**
   * Copies the list.
   *
   * @throws IllegalArgumentException if there is no node, or there are two namespaces
   */
  public ClientConfig {
    nodes = List.copyOf(nodes);
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("\"nodes\" needs at least one node");
    }
    if (namespace.isPresent() && namespaceKey.isPresent()) {
      throw new IllegalArgumentException(
          "\"namespace\" and \"namespace_key\" are mutually exclusive");
    }
  }

  /**
   * Reads a file.
   *
   * @throws UncheckedIOException if it cannot be read
   * @throws IllegalArgumentException if its content is invalid; the message names line and field,
   *     and never contains a key
   */
  public static ClientConfig read(Path file) {
    byte[] content;
    try (InputStream in = Files.newInputStream(file)) {
      content = in.readNBytes(MAX_FILE_BYTES + 1);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file + ": " + e, e);
    }
    if (content.length > MAX_FILE_BYTES) {
      throw new IllegalArgumentException(file + ": is larger than 1 MiB; is it the right file?");
    }
    return ClientConfigJson.decode(file.toString(), content);
  }

  /**
   * Parses the content of a {@code client.json}, for example one from a secret manager.
   *
   * @param source where the text is from, for messages
   * @throws IllegalArgumentException as {@link #read} does
   */
  public static ClientConfig parse(String source, String json) {
    return ClientConfigJson.decode(source, json.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the text of the file, with its secret keys. */
  public String secretText() {
    return ClientConfigJson.encode(this);
  }

  public ClientConfig withNodes(List<ClientNode> next) {
    return new ClientConfig(next, secretKey, clusterKey, namespace, namespaceKey);
  }

  /** Returns the operations of the namespace that this file names, if it names one. */
  public Optional<Records> records(WcnClient client) {
    return namespaceKey.map(client::namespace).or(() -> namespace.map(client::namespace));
  }
}
