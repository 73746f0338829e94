package network.wcn.cli.key;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.environment.StandardOutput;
import network.wcn.app.base.input.SecretFiles;
import network.wcn.app.base.input.TextFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Reads the passphrase of a key file from a file or the terminal, never from an argument. */
final class PassphraseSource {
  private static final int MIN_CHARACTERS = 8;

  private final Terminal terminal;

  @Option(
      names = "--passphrase-file",
      paramLabel = "FILE",
      description = "File with the passphrase (default: prompt on the terminal).")
  private @Nullable Path file;

  /** Asks the user for a secret; empty without a terminal. */
  @FunctionalInterface
  interface Terminal {
    Optional<char[]> ask(String prompt);
  }

  /** Creates options that prompt on this process's terminal. */
  PassphraseSource() {
    this(prompt ->
        StandardOutput.terminal()
            .flatMap(console -> Optional.ofNullable(console.readPassword("%s", prompt))));
  }

  PassphraseSource(Terminal terminal) {
    this.terminal = terminal;
  }

  /** Reads the passphrase of an existing key file. */
  char[] readExisting() {
    return file != null ? read(file) : ask("Passphrase: ");
  }

  /**
   * Reads a new passphrase. On a terminal, it must be typed twice.
   *
   * @throws CommandException if it is too short, or the two entries differ
   */
  char[] readNew() {
    char[] passphrase = readExisting();
    if (passphrase.length < MIN_CHARACTERS) {
      throw new CommandException(
          "a passphrase must have at least "
              + MIN_CHARACTERS
              + " characters, got "
              + passphrase.length);
    }
    if (file == null && !Arrays.equals(passphrase, ask("The same passphrase again: "))) {
      throw new CommandException("the passphrases differ; nothing was written");
    }
    return passphrase;
  }

  private static char[] read(Path file) {
    return SecretFiles.read(file, "a passphrase", String::toCharArray);
  }

  /** Returns the file's passphrase as earlier releases read it, with any byte order mark. */
  Optional<char[]> verbatim() {
    // Reread only a regular file, because a pipe can be read only once.
    return Optional.ofNullable(file)
        .filter(Files::isRegularFile)
        .map(path -> TextFile.readBytes(path).toUtf8().strip().toCharArray());
  }

  private char[] ask(String prompt) {
    return terminal
        .ask(prompt)
        .orElseThrow(() ->
            new CommandException(
                "no terminal to ask for the passphrase: give a file with --passphrase-file"));
  }
}
