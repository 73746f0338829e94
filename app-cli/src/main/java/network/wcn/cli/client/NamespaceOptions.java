package network.wcn.cli.client;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.environment.GivenVariables;
import network.wcn.app.base.input.TypedAddress;
import network.wcn.cli.file.NetworkFile;
import network.wcn.cli.key.KeyText;
import network.wcn.client.ClientConfig;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.identity.Namespace;
import network.wcn.wire.identity.SecretKey;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options of {@code wcn client} that name the namespace: an operator's, or a private one. */
final class NamespaceOptions {
  private static final String ENCRYPTED_VARIABLE = "WCN_PRIVATE_NAMESPACE_KEY";
  private static final String PLAIN_VARIABLE = "WCN_NAMESPACE_KEY";

  @Option(
      names = "--namespace",
      paramLabel = "NS",
      description = "<operator address>/<0 to 255>; default: the first one of --config.")
  private @Nullable String namespace;

  @Option(
      names = "--private-namespace",
      paramLabel = "KEY_FILE",
      description =
          "Instead: the private namespace of this key, with encrypted values; or give the key in "
              + ENCRYPTED_VARIABLE
              + ".")
  private @Nullable Path keyFile;

  @Option(
      names = "--namespace-key",
      paramLabel = "BASE64",
      description =
          "Instead: the private namespace of this key, with values that operators can read; or "
              + "give the key in "
              + PLAIN_VARIABLE
              + ".")
  private @Nullable String plainKey;

  /** Returns how to open the namespace that an option names, else a variable, else the file. */
  Function<WcnClient, Records> opener(Optional<NetworkFile> file, Output output) {
    if (Stream.of(namespace, keyFile, plainKey).filter(Objects::nonNull).count() > 1) {
      throw output.wrongUsage(
          "--namespace, --private-namespace and --namespace-key exclude each other");
    }
    if (namespace != null) {
      String text = namespace;
      return ofOperator(output.checked(() -> TypedAddress.parseNamespace(text)));
    }
    if (keyFile != null) {
      return encrypted(KeyText.inFile(keyFile));
    }
    if (plainKey != null) {
      return plain(KeyText.parse("--namespace-key", plainKey, output));
    }
    return ofVariables(output)
        .or(() -> file.flatMap(NetworkFile::firstNamespace).map(NamespaceOptions::ofOperator))
        .or(() ->
            file.flatMap(NetworkFile::clientConfig)
                .flatMap(ClientConfig::namespaceKey)
                .map(NamespaceOptions::plain))
        .orElseThrow(() ->
            output.wrongUsage(
                "no namespace: give --namespace, --private-namespace or a --config with"
                    + " /client/namespaces"));
  }

  /** Returns whether the namespace of {@link #opener} has encrypted values without a secret. */
  boolean isEncrypted() {
    return keyFile != null
        || (namespace == null
            && plainKey == null
            && GivenVariables.lookUp(ENCRYPTED_VARIABLE) != null);
  }

  private static Optional<Function<WcnClient, Records>> ofVariables(Output output) {
    Optional<SecretKey> encrypted = variable(ENCRYPTED_VARIABLE, output);
    Optional<SecretKey> plain = variable(PLAIN_VARIABLE, output);
    if (encrypted.isPresent() && plain.isPresent()) {
      throw output.wrongUsage(ENCRYPTED_VARIABLE + " and " + PLAIN_VARIABLE + " are both set");
    }
    return encrypted.map(NamespaceOptions::encrypted).or(() -> plain.map(NamespaceOptions::plain));
  }

  private static Optional<SecretKey> variable(String name, Output output) {
    return Optional.ofNullable(GivenVariables.lookUp(name))
        .map(text -> KeyText.parse(name, text, output));
  }

  private static Function<WcnClient, Records> ofOperator(Namespace namespace) {
    return client -> client.namespace(namespace);
  }

  private static Function<WcnClient, Records> encrypted(SecretKey key) {
    return client -> client.privateNamespace(key);
  }

  private static Function<WcnClient, Records> plain(SecretKey key) {
    return client -> client.namespace(key);
  }
}
