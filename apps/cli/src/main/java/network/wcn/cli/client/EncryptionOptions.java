package network.wcn.cli.client;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.wcn.app.base.command.Output;
import network.wcn.cli.key.KeyText;
import network.wcn.client.WcnClientBuilder;
import network.wcn.domain.Bytes;
import network.wcn.wire.encryption.EncryptionMode;
import network.wcn.wire.identity.SecretKey;
import picocli.CommandLine.Option;

/** Options of {@code wcn client} that say under which secrets and in which format it encrypts. */
final class EncryptionOptions {
  @Option(
      names = "--secret-file",
      paramLabel = "FILE",
      description =
          "Encrypt values under the secret in this file: 32 bytes in base64, as wcn key generate"
              + " prints them. Repeat it while the secret changes: the first encrypts, all decrypt.")
  private List<Path> secretFiles = List.of();

  @Option(
      names = "--encryption-mode",
      paramLabel = "MODE",
      description = {
        "reference: write format 1, which earlier clients read; the default in an operator's namespace.",
        "lenient: write format 2, which is bound to its key, and read all of format 1; the default in a private namespace.",
        "standard: the same, but read no empty value of format 1.",
        "strict: format 2 only."
      })
  private Optional<EncryptionMode> mode = Optional.empty();

  /** Reads the secrets, and returns what sets them and the mode. */
  Consumer<WcnClientBuilder> settings(boolean isEncryptedByDefault, Output output) {
    List<Bytes> secrets =
        secretFiles.stream().map(KeyText::inFile).map(SecretKey::secretBytes).toList();
    if (secrets.isEmpty() && !isEncryptedByDefault) {
      output.warnUnused("--encryption-mode", "without --private-namespace or --secret-file");
    }
    return builder -> {
      mode.ifPresent(builder::encryptionMode);
      if (!secrets.isEmpty()) {
        builder.encryptValues(secrets);
      }
    };
  }
}
