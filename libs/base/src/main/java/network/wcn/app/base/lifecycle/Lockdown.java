package network.wcn.app.base.lifecycle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import network.wcn.app.base.environment.ConfigurationException;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.Problem;
import network.wcn.app.base.environment.SettingType;
import network.wcn.port.storage.engine.FileTree;

/**
 * Stops servers after a break-in, and keeps them stopped: no server runs while the lockdown file
 * exists.
 *
 * @param file the lockdown file, which contains the reason
 * @see "docs/operate/keys.md#after-a-break-in"
 */
public record Lockdown(Path file) {
  private static final String VARIABLE = "LOCKDOWN_FILE";

  /**
   * Reads only this setting: a mistake in another one must not delay a lockdown.
   *
   * @throws ConfigurationException if it is wrong
   */
  public static Lockdown from(Map<String, String> variables) {
    Environment in = new Environment(variables);
    Lockdown lockdown = read(in);
    List<Problem> lockdownProblems =
        in.problems().stream().filter(problem -> problem.toString().contains(VARIABLE)).toList();
    if (!lockdownProblems.isEmpty()) {
      throw new ConfigurationException(lockdownProblems);
    }
    return lockdown;
  }

  /** Reads the setting; a problem is noted in {@code in}. */
  public static Lockdown read(Environment in) {
    return new Lockdown(
        in.optional(
                VARIABLE,
                SettingType.PATH,
                "lockdown file: the server refuses to run while it exists; by default"
                    + " .wcn-lockdown in the user's home")
            .orElseGet(() -> Path.of(System.getProperty("user.home"), ".wcn-lockdown")));
  }

  public boolean isOn() {
    return Files.exists(file);
  }

  /** Creates the lockdown file, which stops all servers within a second. */
  public void begin(String reason) throws IOException {
    Path folder = file.toAbsolutePath().resolveSibling("");
    FileTree.createDirectories(folder);
    try {
      FileTree.sync(Files.writeString(file, reason + "\n"));
      FileTree.sync(folder);
    } catch (IOException e) {
      // Ignore the failure if the file exists. On a full disk it stays empty, which still stops the
      // servers.
      if (!isOn()) {
        throw e;
      }
    }
  }

  /** Lets servers start again. */
  public void end() throws IOException {
    Files.deleteIfExists(file);
  }

  /** Returns the message for a user who tries to start a server. */
  public String message() {
    return "servers are locked down while "
        + file.toAbsolutePath()
        + " exists; when keys and machine are safe again, run wcn node lockdown --clear";
  }
}
