package network.wcn.devnet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import network.wcn.tck.process.ChildProcess;

/** Lets the processes of tests start from what {@code packaging/checkout/pack-servers} makes. */
public final class PackedServers {
  private PackedServers() {}

  /** Packs the servers for all later devnets, unless the build has made no jars, as in an IDE. */
  static synchronized void prepare() {
    if (System.getProperty(ServerClasses.PACKED_PROPERTY) != null) {
      return;
    }
    if (!Devnet.class
        .getProtectionDomain()
        .getCodeSource()
        .getLocation()
        .getPath()
        .endsWith(".jar")) {
      return;
    }
    Path root = ProjectDirectory.root();
    String packed = root.resolve("testing/devnet/target/servers").toString();
    try {
      ChildProcess.run(
          new ProcessBuilder(
              root.resolve("packaging/checkout/pack-servers").toString(),
              System.getProperty("java.home"),
              packed));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the servers were packed", e);
    }
    System.setProperty(ServerClasses.PACKED_PROPERTY, packed);
  }

  /** Changes a command of {@link ChildProcess#java}, so that it runs the code of the servers. */
  public static void applyTo(ProcessBuilder java) {
    prepare();
    ServerClasses classes = ServerClasses.find();
    List<String> command = java.command();
    command.set(command.indexOf("-cp") + 1, classes.classPath());
    command.add(1, "-Djava.library.path=" + classes.libraryPath());
    classes
        .archive()
        .ifPresent(archive ->
            command.addAll(
                1,
                List.of(
                    "@" + ProjectDirectory.serverOptions(), // The archive was made with these.
                    "-XX:SharedArchiveFile=" + archive,
                    "-Xlog:disable")));
  }
}
