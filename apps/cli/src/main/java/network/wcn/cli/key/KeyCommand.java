package network.wcn.cli.key;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.CommandGroup;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.input.TextFile;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.PeerId;
import network.wcn.wire.identity.SecretKey;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code wcn key} and {@code wcn operator key}: generates, checks and encrypts the Ed25519 keys of
 * nodes, databases and clients.
 */
@Command(
    name = "key",
    description = "Generates, inspects, exports and imports keys for servers and clients.",
    footer = {
      "",
      "A key is 32 bytes in base64, the format of the SECRET_KEY setting.",
      "An exported key is encrypted PKCS #8 in PEM; openssl pkey reads it, too."
    })
public final class KeyCommand extends CommandGroup {
  /** An exported key and its passphrase. */
  static final class ExportedKey {
    @Option(names = "--in", paramLabel = "FILE", required = true, description = "The exported key.")
    private Path file = Path.of("");

    @Mixin private PassphraseSource passphrase = new PassphraseSource();

    SecretKey decrypt() {
      char[] entered = passphrase.readExisting();
      try {
        return KeyCommand.decrypt(file, entered);
      } catch (CommandException refused) {
        char[] verbatim =
            passphrase
                .verbatim()
                .filter(other -> !Arrays.equals(other, entered))
                .orElseThrow(() -> refused);
        return KeyCommand.decrypt(file, verbatim);
      }
    }
  }

  @Command(
      name = "generate",
      description = "Generates a new key and prints it with its peer ID, or writes it to a file.")
  void generate(@Mixin KeyFileOptions target, @Mixin Output output) {
    Optional<Path> file = target.file();
    printOrWrite(SecretKey.random(), target, file, output);
  }

  @Command(name = "validate", description = "Reads a secret key and prints it with its peer ID.")
  void validate(@Mixin KeySource source, @Mixin Output output) {
    printSecret(source.read(output), output);
  }

  @Command(
      name = "peer-id",
      description = "Prints the peer ID of a secret or a public key, or the public key of an ID.")
  void peerId(
      @Mixin KeySource source,
      @Option(
              names = "--public-key",
              paramLabel = "BASE64",
              description = "A 32-byte public key to use instead of a secret key.")
          @Nullable String publicKey,
      @Option(
              names = {"-i", "--peer-id"},
              paramLabel = "ID",
              description = "A peer ID whose public key to print.")
          @Nullable PeerId peerId,
      @Mixin Output output) {
    boolean isPublic = publicKey != null || peerId != null;
    if ((isPublic && source.isGiven()) || (publicKey != null && peerId != null)) {
      throw wrongUsage("pass only one of a secret key, --public-key or --peer-id");
    }
    PeerId subject;
    if (publicKey != null) {
      subject = parsePublicKey(publicKey);
    } else if (peerId != null) {
      subject = peerId;
    } else {
      subject = source.read(output).peerId();
    }
    output.answer("Public key: " + publicKey(subject) + "\nPeer ID: " + subject, json(subject));
  }

  private PeerId parsePublicKey(String text) {
    try {
      return PeerId.ofEd25519(Bytes.wrap(Base64.getDecoder().decode(text)));
    } catch (IllegalArgumentException e) {
      throw wrongUsage("a public key must be 32 bytes in base64: " + e.getMessage());
    }
  }

  private static String publicKey(PeerId peerId) {
    Bytes key =
        peerId
            .publicKey()
            .orElseThrow(() ->
                new CommandException(peerId + " is not the peer ID of an Ed25519 public key"));
    return Base64.getEncoder().encodeToString(key.unsafeArray());
  }

  @Command(
      name = "export",
      description = "Writes a secret key to a file, encrypted under a passphrase.")
  void export(
      @Mixin KeySource source,
      @Mixin PassphraseSource passphrase,
      @Mixin KeyFileOptions target,
      @Mixin Output output) {
    SecretKey key = source.read(output);
    Path file =
        target
            .file()
            .orElseThrow(() -> wrongUsage("missing --out FILE, the file to export the key to"));
    char[] typed = passphrase.readNew();
    target.write(file, EncryptedKey.write(key, typed, new SecureRandom()));
    // Verify the file now: an unreadable backup would otherwise be noticed too late.
    if (!decrypt(file, typed).equals(key)) {
      throw new CommandException(
          file + " does not hold what was written; check the disk for errors");
    }
    printFile("Exported to " + file + " and verified.", key, file, output);
  }

  @Command(
      name = "import",
      description = "Decrypts a secret key that was written by wcn key export.")
  void importKey(
      @Mixin ExportedKey exported,
      @Mixin KeyFileOptions target,
      @Option(names = "--print", description = "Print the secret key instead of writing it.")
          boolean print,
      @Mixin Output output) {
    Optional<Path> file = target.file();
    if (file.isPresent() == print) {
      throw wrongUsage("pass --out FILE to write the secret key to a file, or --print to print it");
    }
    printOrWrite(exported.decrypt(), target, file, output);
  }

  @Command(
      name = "verify",
      description = "Checks that a passphrase decrypts an exported key, and prints its peer ID.")
  void verify(
      @Mixin ExportedKey exported,
      @Option(
              names = {"-i", "--peer-id"},
              paramLabel = "ID",
              description = "Fail unless the key has this peer ID.")
          @Nullable PeerId expected,
      @Mixin Output output) {
    SecretKey key = exported.decrypt();
    Path file = exported.file;
    if (expected != null && !expected.equals(key.peerId())) {
      throw new CommandException(
          file + " holds the key of " + key.peerId() + ", not of " + expected);
    }
    printFile("OK. " + file + " can be decrypted with this passphrase.", key, file, output);
  }

  private static SecretKey decrypt(Path file, char[] passphrase) {
    try {
      return EncryptedKey.read(TextFile.read(file).text(), passphrase);
    } catch (IllegalArgumentException e) {
      throw new CommandException(file + " " + e.getMessage(), e);
    }
  }

  private static void printOrWrite(
      SecretKey key, KeyFileOptions target, Optional<Path> file, Output output) {
    if (file.isEmpty()) {
      output.warnUnused("--force", "without --out");
      printSecret(key, output);
      return;
    }
    target.write(file.get(), key.secretText() + "\n");
    printFile("The secret key is in " + file.get() + ".", key, file.get(), output);
  }

  private static void printSecret(SecretKey key, Output output) {
    output.answer(
        "Secret key: " + key.secretText() + "\nPeer ID: " + key.peerId(),
        new JsonObject().put("secret_key", key.secretText()).putAll(json(key.peerId())));
  }

  private static void printFile(String text, SecretKey key, Path file, Output output) {
    output.answer(text + "\nPeer ID: " + key.peerId(), json(key.peerId()).put("file", file));
  }

  private static JsonObject json(PeerId peerId) {
    return new JsonObject().put("public_key", publicKey(peerId)).put("peer_id", peerId);
  }
}
