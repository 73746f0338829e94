package network.wcn.client.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.wcn.cli.Main;
import network.wcn.cli.file.NetworkFile;
import network.wcn.devnet.DevnetFile;
import network.wcn.domain.identity.Namespace;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.tck.process.ChildProcess;
import network.wcn.tck.process.CommandRun;
import network.wcn.tck.process.TestPorts;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.support.TypeBasedParameterResolver;

/** A devnet that starts for the first test that needs it, and stops after the last of all. */
final class SharedDevnet implements AutoCloseable {
  private final Path directory;

  private SharedDevnet(Path directory) {
    this.directory = directory;
  }

  /** Gives the devnet to parameters of that type. */
  static final class Resolver extends TypeBasedParameterResolver<SharedDevnet> {
    @Override
    public SharedDevnet resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return context
          .getRoot()
          .getStore(ExtensionContext.Namespace.GLOBAL)
          .computeIfAbsent(SharedDevnet.class, _ -> start(), SharedDevnet.class);
    }
  }

  private static SharedDevnet start() {
    SharedDevnet devnet = new SharedDevnet(Path.of("target", "devnet").toAbsolutePath());
    try {
      FileTree.remove(devnet.directory);
      packServers();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot prepare the devnet", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the servers were packed", e);
    }
    String port = String.valueOf(TestPorts.reserve(TestPorts.MAX_COUNT));
    CommandRun started = devnet.run("--detach", "--base-port", port);
    assertEquals(0, started.status(), started::told);
    return devnet;
  }

  private static void packServers() throws IOException, InterruptedException {
    String root = System.getProperty("wcn.root");
    String packed = root + "/devnet/target/servers";
    String script = root + "/packaging/pack-servers";
    ChildProcess.run(new ProcessBuilder(script, System.getProperty("java.home"), packed));
    System.setProperty("wcn.packedServers", packed);
  }

  private CommandRun run(String... words) {
    List<String> command = new ArrayList<>(List.of("devnet"));
    command.addAll(List.of(words));
    command.addAll(List.of("--dir", directory.toString()));
    return CommandRun.of(Main::commandLine, "", command.toArray(String[]::new));
  }

  private Path file() {
    return directory.resolve(DevnetFile.NAME);
  }

  SecretKey clientKey() {
    return DevnetFile.read(file()).clientSecretKey();
  }

  Namespace namespace() {
    return DevnetFile.read(file()).clientNamespaces().getFirst();
  }

  /** Returns a node as a program names it. */
  String node() {
    return NetworkFile.read(file()).clientNodes().getFirst().toString();
  }

  @Override
  public void close() {
    CommandRun stopped = run("stop");
    assertEquals(0, stopped.status(), stopped::told);
  }
}
