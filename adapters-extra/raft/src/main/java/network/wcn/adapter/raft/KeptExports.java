package network.wcn.adapter.raft;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import network.wcn.domain.Bytes;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.wire.MalformedMessageException;
import org.slf4j.LoggerFactory;

/**
 * The exports that a voter writes automatically: one file {@code view-VERSION} for each of the
 * newest views.
 */
record KeptExports(Path directory) {
  static final int MAX_FILES = 20;

  private static final String PREFIX = "view-";
  private static final Pattern NAME = Pattern.compile(PREFIX + "(0|[1-9]\\d*)");

  /** Writes an export, and removes the oldest. */
  void add(ViewBackup backup) throws IOException {
    FileTree.createDirectories(directory);
    FileTree.replace(directory.resolve(PREFIX + backup.view().version()), backup.encode());
    for (Path old : newestFirst().stream().skip(MAX_FILES).toList()) {
      Files.deleteIfExists(old);
    }
  }

  /** Returns the newest export that can be read. */
  Optional<ViewBackup> newest() throws IOException {
    for (Path file : newestFirst()) {
      try {
        return Optional.of(ViewBackup.decode(Bytes.wrap(Files.readAllBytes(file))));
      } catch (IOException | MalformedMessageException e) {
        LoggerFactory.getLogger(KeptExports.class)
            .atWarn()
            .addKeyValue("file", file)
            .addKeyValue("reason", e.toString())
            .log("An export cannot be read");
      }
    }
    return Optional.empty();
  }

  private List<Path> newestFirst() throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    return FileTree.namesIn(directory).stream()
        .filter(NAME.asMatchPredicate())
        .map(name -> new BigInteger(name.substring(PREFIX.length())))
        .sorted(Comparator.reverseOrder())
        .map(version -> directory.resolve(PREFIX + version))
        .toList();
  }
}
