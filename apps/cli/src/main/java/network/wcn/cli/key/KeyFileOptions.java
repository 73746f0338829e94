package network.wcn.cli.key;

import java.nio.file.Path;
import java.util.Optional;
import network.wcn.cli.file.SecretFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Command-line options for the file that a secret key is written to. */
final class KeyFileOptions {
  @Option(names = "--out", description = "The file to write, readable by its owner only.")
  private @Nullable Path file;

  @Option(names = "--force", description = "Replace the file if there is one.")
  private boolean mayReplace;

  /** Returns the file, if one is named; throws if it must not be written. */
  Optional<Path> file() {
    Optional<Path> named = Optional.ofNullable(file);
    named.ifPresent(path -> SecretFile.requireWritable(path, mayReplace));
    return named;
  }

  void write(Path named, String text) {
    SecretFile.write(named, text, mayReplace);
  }
}
