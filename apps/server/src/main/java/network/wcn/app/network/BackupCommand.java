package network.wcn.app.network;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.wcn.app.backup.FolderStore;
import network.wcn.app.backup.NetworkBackup;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.command.ProgressLine;
import network.wcn.app.base.command.WorkProgress;
import network.wcn.app.base.disk.ScratchDirectory;
import network.wcn.app.base.input.InputException;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.network.plan.NetworkPlan;
import network.wcn.app.network.plan.SealedPlan;
import network.wcn.app.network.running.RunningNetwork;
import network.wcn.cli.contract.Amounts;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.wire.onchain.OnChainData;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code wcn network backup}: copies view, keys and records into one file. */
@Command(
    name = "backup",
    description = {
      "Backs up the cluster view, all keys and all records to one encrypted file, and verifies it.",
      "To restore it you need owner/owner.key, and nothing else."
    })
final class BackupCommand implements Callable<Integer> {
  private static final String UNVERIFIED = "unverified";

  @Mixin private DirectoryOptions options = new DirectoryOptions();

  @Parameters(paramLabel = "FILE", description = "File to write. It must not exist yet.")
  private Path file = Path.of("");

  @Override
  public Integer call() throws IOException {
    if (Files.exists(file)) {
      throw new CommandException(file + " already exists; name another file");
    }
    try (RunningNetwork network = options.connect()) {
      if (!SealedPlan.open(network.view(), network.plan().owner())
          .equals(Optional.of(network.plan()))) {
        try (Closeable _ = options.directory().lock()) {
          network.synchronize();
        }
      }
      long records = write(network);
      options.answer(
          String.format(
              Locale.ROOT,
              "%s is verified (records: %,d, size: %s). Keep a copy of %s in another place.",
              file,
              records,
              Amounts.size(Files.size(file)),
              options.directory().keyFile("owner")),
          new JsonObject()
              .put("result", "done")
              .put("file", file)
              .put("records", records)
              .put("bytes", Files.size(file)));
    }
    return ExitStatus.DONE;
  }

  private long write(RunningNetwork network) {
    NetworkPlan plan = network.plan();

    WorkProgress progress = new WorkProgress();
    Path folder = file.toAbsolutePath().resolveSibling("");
    try (ScratchDirectory scratch = ScratchDirectory.in(folder);
        RpcTransport transport = network.openAsNode();
        ProgressLine.Ticking _ =
            options.progress().ticking(_ -> progress.text().orElse("Connecting"))) {
      long records =
          new NetworkBackup(
                  transport,
                  new NodeAddresses(Optional.empty()),
                  new OnChainData(plan.clusterKey()),
                  plan.address(),
                  network::view,
                  plan.owner().cipher())
              .writeTo(new FolderStore(scratch.path()), UNVERIFIED, progress);
      Files.move(scratch.path().resolve(UNVERIFIED), file);
      FileTree.sync(folder);
      return records;
    } catch (IOException e) {
      throw new CommandException("no backup was made: " + InputException.describe(e), e);
    }
  }
}
