package network.wcn.devnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.tck.process.ChildProcess;

/**
 * Makes the packages' folders in a moment. {@code packaging/build} writes their start scripts and
 * options, but Java, the jar and the class archive are links to those of the tests.
 */
final class TestPackages implements AutoCloseable {
  static final List<String> NAMES =
      List.of("wcn", "wcn-server", "wcn-db", "wcn-node", "wcn-voter", "wcn-gateway", "wcn-relay");

  private static final String SCRIPT =
      """
      source "$1/packaging/build"
      out=$2 work=$2 jdk=$3 packed=$4
      java_and_jars() {
        ln -s "$jdk" "$out/$1/java"
        ln -s "$packed/classes.jsa" "$out/$1"
        ln -s "$packed"/*.jar "$out/$1/lib"
        mv "$out/$1/lib/servers.jar" "$out/$1/lib/$1.jar"
        echo "-Djava.library.path=$packed/native" >>"$out/$1/java.options"
      }
      for name in "${programs[@]}"; do
        mkdir -p "$work/manual/$name/share"
        program_folder "$name"
      done
      """;

  private final Path directory;

  TestPackages(Path directory) throws IOException, InterruptedException {
    this.directory = Files.createDirectories(directory);
    PackedServers.prepare();
    ChildProcess.run(
        new ProcessBuilder(
            "bash",
            "-c",
            SCRIPT,
            "bash",
            ProjectDirectory.root().toString(),
            directory.toString(),
            System.getProperty("java.home"),
            packed().toString()));
  }

  /** Returns the directory with the jar and the class archive. */
  static Path packed() {
    return Path.of(System.getProperty(ServerClasses.PACKED_PROPERTY));
  }

  /** Returns a command as the package's image runs it, without this JVM's variables. */
  ProcessBuilder command(String packageName, String program, String... arguments) {
    Path bin = directory.resolve(packageName).resolve("bin");
    ProcessBuilder command = new ProcessBuilder(bin.resolve(program).toString());
    command.command().addAll(List.of(arguments));
    command.environment().clear();
    command.environment().put("PATH", bin + ":" + System.getenv("PATH"));
    return command;
  }

  /** Removes the links, each of which JUnit would report when it cleans a temporary directory. */
  @Override
  public void close() throws IOException {
    FileTree.remove(directory);
  }
}
