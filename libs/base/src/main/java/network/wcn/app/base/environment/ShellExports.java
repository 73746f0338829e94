package network.wcn.app.base.environment;

import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import network.wcn.app.base.environment.SettingsFile.Assignment;

/**
 * Prints the files of settings as {@code export} commands, so that the start script need not parse
 * them. It needs some before the server's JVM exists: {@code JAVA_OPTS}, {@code WCN_CLASS_PATH}.
 *
 * <p>Wrong lines are left out here. The server reads the files itself, and reports them.
 */
public final class ShellExports {
  private ShellExports() {}

  public static void main(String[] arguments) {
    StandardOutput.connect();
    System.out.writeBytes(of(GivenVariables.ofProcess()).getBytes(StandardCharsets.UTF_8));
    System.out.flush();
  }

  static String of(GivenVariables variables) {
    return variables.all().stream()
        .filter(given -> !given.name().equals(GivenVariables.FILES))
        .flatMap(given -> given.assignment().stream())
        .map(ShellExports::command)
        .collect(Collectors.joining());
  }

  private static String command(Assignment line) {
    return "export " + line.name() + "=" + ShellWords.quoted(line.value()) + "\n";
  }
}
