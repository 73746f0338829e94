package network.wcn.app.base.input;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Reads paths where no shell has replaced the tilde: in files, and in {@code --option=~/x}. */
public final class UserPath {
  private UserPath() {}

  /**
   * Returns the path, with the user's home in place of a leading {@code ~}.
   *
   * @throws WrongValueException if the system cannot have such a path
   */
  public static Path parse(String text) {
    try {
      return text.equals("~") || text.startsWith("~/")
          ? Path.of(System.getProperty("user.home"), text.substring(1))
          : Path.of(text);
    } catch (InvalidPathException _) {
      throw new WrongValueException(
          "has characters that file names cannot have in this locale; set LC_ALL=C.UTF-8");
    }
  }
}
