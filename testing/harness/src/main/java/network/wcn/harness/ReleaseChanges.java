package network.wcn.harness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The files of a checkout that differ from the latest release, whose commit the compatibility page
 * names. Without Git or that commit, as in a source archive, every file counts as changed.
 */
public final class ReleaseChanges {
  private static final String RELEASES_PAGE = "docs/reference/compatibility.md";
  private static final Pattern RELEASE_ROW =
      Pattern.compile("^\\| [0-9.]+ \\| (\\p{XDigit}{7,40}) \\|$", Pattern.MULTILINE);

  /** Paths relative to the checkout; empty if they are unknown. */
  private final Optional<Set<String>> changed;

  private ReleaseChanges(Optional<Set<String>> changed) {
    this.changed = changed;
  }

  /**
   * Compares the checkout at {@code root}, including edits and new files that are not committed.
   */
  public static ReleaseChanges of(Path root) throws InterruptedException {
    try {
      String release =
          RELEASE_ROW
              .matcher(Files.readString(root.resolve(RELEASES_PAGE)))
              .results()
              .reduce((_, later) -> later)
              .orElseThrow(() -> new IOException(RELEASES_PAGE + " lists no release"))
              .group(1);
      Set<String> files = new TreeSet<>();
      files.addAll(
          git(root, "diff", "--name-only", "--no-renames", "--relative", "-z", release, "--"));
      files.addAll(git(root, "ls-files", "--others", "--exclude-standard", "-z"));
      return new ReleaseChanges(Optional.of(files));
    } catch (IOException _) {
      return new ReleaseChanges(Optional.empty());
    }
  }

  private static List<String> git(Path root, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git", "-C", root.toString()));
    command.addAll(List.of(arguments));
    Process git =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    String names = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (git.waitFor() != 0) {
      throw new IOException(command + " has failed");
    }
    return List.of(names.split("\0", -1));
  }

  /** Returns whether a file, or anything in a directory, has changed. */
  public boolean includes(String pathInCheckout) {
    return changed
        .map(files ->
            files.contains(pathInCheckout)
                || files.stream().anyMatch(file -> file.startsWith(pathInCheckout + "/")))
        .orElse(true);
  }
}
