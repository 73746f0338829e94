package network.wcn.cli.admin;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.app.base.command.CommandException;

/** The copy of the cluster view that the owner of a private network keeps beside the key. */
public final class SavedView {
  public static final String NAME = "view";

  private SavedView() {}

  /**
   * Returns the copy in {@code folder}, if it is of the same network as {@code view}, and newer.
   */
  public static Optional<Path> newerThan(ViewBackup view, Path folder) {
    return Optional.of(folder.resolve(NAME))
        .filter(Files::isRegularFile)
        .filter(file -> isNewer(file, view));
  }

  private static boolean isNewer(Path file, ViewBackup view) {
    try {
      ViewBackup saved = ImportCommand.read(file);
      return saved.network().equals(view.network())
          && saved.view().version().compareTo(view.view().version()) > 0;
    } catch (CommandException _) {
      return false; // A damaged copy proves nothing, and the next command replaces it.
    }
  }
}
