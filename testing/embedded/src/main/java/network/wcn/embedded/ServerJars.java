package network.wcn.embedded;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * The server's jars, which are resources of this library so that they stay off the application's
 * class path.
 */
final class ServerJars {
  private ServerJars() {}

  /** Copies the jars into {@code directory}, and returns a command that starts them there. */
  static ProcessBuilder unpack(Path directory) throws IOException {
    List<String> jars =
        List.of(Files.readString(copy("server.classpath", directory)).strip().split(":", -1));
    Files.createDirectory(directory.resolve("lib"));
    for (String jar : jars) {
      copy(jar, directory);
    }
    ProcessBuilder command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "@" + copy("server.options", directory),
            "-Xmx512m",
            // A test's server is short-lived, so it uses what starts fastest.
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            // These two sizes spare the start several full collections.
            "-Xms128m",
            "-XX:MetaspaceSize=128m",
            "-Djava.io.tmpdir=" + directory,
            "-cp",
            String.join(File.pathSeparator, jars),
            "network.wcn.app.server.ChildMain");
    // The application's variables, such as SECRET_KEY, would be taken for the server's settings.
    command.environment().keySet().retainAll(Set.of("PATH", "LD_LIBRARY_PATH", "LANG", "LC_ALL"));
    return command.directory(directory.toFile());
  }

  @CanIgnoreReturnValue
  private static Path copy(String name, Path directory) throws IOException {
    try (InputStream resource = ServerJars.class.getResourceAsStream(name)) {
      if (resource == null) {
        throw new IOException("wcn-embedded lacks " + name + "; build it with mvn package");
      }
      Path file = directory.resolve(name);
      Files.copy(resource, file);
      return file;
    }
  }
}
