package network.wcn.app.network;

import static network.wcn.app.network.Commands.wcn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.input.SecretFiles;
import network.wcn.app.network.folder.FolderWriter;
import network.wcn.app.network.folder.LocalEdits;
import network.wcn.app.network.folder.NetworkDirectory;
import network.wcn.app.network.plan.Client;
import network.wcn.app.network.plan.HostSpec;
import network.wcn.app.network.plan.Machine;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.Site;
import network.wcn.harness.Directories;
import network.wcn.harness.Extended;
import network.wcn.harness.InterruptedFiles;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Interrupts the commands that write files after each change that they make, and repeats them. */
@Extended
class InterruptedCommandsTest {
  private static final String THREE = "192.0.2.1,192.0.2.2,192.0.2.3";
  private static final String BACKUP = "src/test/resources/backup";

  @TempDir private Path root;

  /** Returns the files below a directory with their content, without those that only mark work. */
  private static Map<String, String> contentOf(Path directory) throws IOException {
    Map<String, String> content = new TreeMap<>();
    for (Path file : FileTree.filesOf(directory)) {
      String name = directory.relativize(file).toString();
      if (!name.startsWith(".")) {
        content.put(name, Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return content;
  }

  /** It must have the same files as {@code model}, and all must belong to one plan. */
  private static void assertWhole(Path directory, Path model) throws IOException {
    Map<String, String> found = contentOf(directory);
    assertEquals(contentOf(model).keySet(), found.keySet());
    NetworkPlan plan = new NetworkDirectory(directory).read();
    for (Machine machine : plan.machines()) {
      assertTrue(FolderWriter.isFolderOf(new NetworkDirectory(directory).folder(machine), machine));
    }
    assertEquals(plan.owner(), Machine.Account.read(directory.resolve("owner/owner.key")));
    assertEquals(plan.configOf("client").orElseThrow().secretText(), found.get("client.json"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "init --gateway --compose --prometheus --host 192.0.2.1",
        "restore "
            + BACKUP
            + "/format-1.wcn --key-file "
            + BACKUP
            + "/owner.key --key-space none --grant client,gateway --rehearsal --host 192.0.2.1"
      })
  void aNewDirectoryIsWholeOnceTheCommandIsRepeated(String command) throws IOException {
    Path model = root.resolve("model");
    String _ = wcn("network %s --out %s", command, model).done();

    int changes =
        InterruptedFiles.afterEachChange(
            root,
            (out, files) -> {
              Files.writeString(out.resolve(".notes"), "the owner's");
              String line = "network " + command + " --out " + out;
              Commands.Result _ = Commands.interrupted(files, line);
              if (Files.notExists(new NetworkDirectory(out).planFile())) {
                String _ = wcn(line).done();
              }
              assertWhole(out, model);
              assertThat(out.resolve(".notes")).exists();
            });

    assertThat(changes).isGreaterThan(30);
  }

  @CommandLine.Command
  private static final class Server {
    @CommandLine.Mixin private SingleMachine single = new SingleMachine();

    static void prepare(Path folder) {
      Server server = new Server();
      var _ =
          new CommandLine(server)
              .setOut(new PrintWriter(new StringWriter()))
              .parseArgs("--single", "--gateway");
      server.single.prepare(folder);
    }
  }

  @Test
  void theFirstStartOfASingleMachineCanBeRepeated() throws IOException {
    Path model = root.resolve("model");
    Server.prepare(model);

    int changes =
        InterruptedFiles.afterEachChange(
            root,
            (folder, files) -> {
              try {
                Server.prepare(files.wrap(folder));
              } catch (CommandException e) {
                assertThat(e).hasMessageContaining("interrupted");
              }
              Server.prepare(folder);
              assertWhole(folder, model);
            });

    assertThat(changes).isGreaterThan(30);
  }

  @Test
  void anUnfinishedDirectoryInWhichAServerHasRunIsNotDeleted() throws IOException {
    Files.writeString(root.resolve(".unfinished"), "192.0.2.1");
    Path records = Files.createDirectories(root.resolve("192.0.2.1/data")).resolve("records");
    Files.writeString(records, "precious");

    assertThat(wcn("network init --host 192.0.2.1 --out %s", root).err())
        .contains("a server has run in");
    assertThat(wcn("network status --dir %s", root).err())
        .contains("repeat the interrupted command");
    assertThat(records).exists();
  }

  /** Does what {@code pull} and every change do once they have the network's plan. */
  private static NetworkPlan synchronize(Path directory, NetworkPlan network) throws IOException {
    NetworkDirectory own = new NetworkDirectory(directory);
    NetworkPlan next = new LocalEdits(own).appliedTo(network);
    own.save(next);
    return next;
  }

  @Test
  void aRepeatedChangeEndsWithTheSameFilesAndTheSameCustomSettings() throws IOException {
    Path outdated = root.resolve("outdated");
    String _ = wcn("network init --gateway --host %s --out %s", THREE, outdated).done();
    Files.writeString(outdated.resolve("192.0.2.3/backup.env"), "NETWORK_BACKUP_TO=/mnt\n");
    NetworkPlan before = synchronize(outdated, new NetworkDirectory(outdated).read());
    FileTree.remove(outdated.resolve("192.0.2.3"));
    Machine rotated = before.machine("192.0.2.1");
    NetworkPlan network =
        before
            .withSiteAndKeys(rotated, rotated.site(), rotated.keys().renewed())
            .withNewMachine(HostSpec.parse("192.0.2.4"), 3000, Machine.Stage.ADDING)
            .withClient("shop", Client.of(SecretKey.random()))
            .withOwner(Machine.Account.random());

    assertRepeatable(outdated, network);
  }

  @Test
  void valuesThatAnInterruptedMoveHasGeneratedDoNotBecomeCustomSettings() throws IOException {
    Path outdated = root.resolve("outdated");
    Server.prepare(outdated);
    NetworkPlan before = new NetworkDirectory(outdated).read();
    Machine machine = before.machines().getFirst();

    assertRepeatable(
        outdated, before.withSiteAndKeys(machine, Site.of("192.0.2.1"), machine.keys()));
  }

  private void assertRepeatable(Path outdated, NetworkPlan network) throws IOException {
    Path model = root.resolve("model");
    Directories.copy(outdated, model);
    assertEquals(network, synchronize(model, network));

    int changes =
        InterruptedFiles.afterEachChange(
            root,
            (directory, files) -> {
              Directories.copy(outdated, directory);
              try {
                NetworkPlan _ = synchronize(files.wrap(directory), network);
              } catch (IOException e) {
                assertThat(e).hasMessage("interrupted");
              }
              assertEquals(
                  network.customSettings(), synchronize(directory, network).customSettings());
              assertEquals(contentOf(model), contentOf(directory));
            });

    assertThat(changes).isGreaterThan(10);
  }

  @Test
  void aKeyFileIsAbsentOrWhole() throws IOException {
    int changes =
        InterruptedFiles.afterEachChange(
            root,
            (directory, files) -> {
              Path key = directory.resolve("node.key");
              Commands.Result _ = Commands.interrupted(files, "key generate --out " + key);
              if (Files.notExists(key)) {
                String _ = wcn("key generate --out %s", key).done();
              }
              assertEquals(List.of("node.key"), FileTree.namesIn(directory));
              SecretKey _ = SecretFiles.read(key, "a key", SecretKey::parse);
            });

    assertEquals(3, changes);
  }

  @Test
  void aDashIsNotTakenForTheNameOfAFile() {
    Commands.Result result = wcn("network backup - --dir %s", root);

    assertEquals(2, result.status());
    assertThat(result.err()).contains("cannot be standard input or output");
  }
}
