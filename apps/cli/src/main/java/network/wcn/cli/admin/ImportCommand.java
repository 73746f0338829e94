package network.wcn.cli.admin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.wcn.adapter.raft.RaftDeployment;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.command.JsonObject;
import network.wcn.app.base.input.InputException;
import network.wcn.cli.contract.ChangeOptions;
import network.wcn.cli.wiring.VoterAccess;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.DataMark;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.port.cluster.AccountSigner;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.onchain.OperatorDataCodec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code wcn admin import}: imports an exported network into an empty Raft group. */
@Command(
    name = "import",
    description = {
      "Imports a file from wcn admin export into a new Raft group.",
      "The address, versions and keyspaces are preserved, so no shard moves. The"
          + " signing account becomes the owner.",
      "It fails if nodes or the owner's directory know a newer view than the file."
    })
final class ImportCommand implements Runnable {
  /** Exceeds the size of a view with 256 operators that all have entries of the maximum size. */
  private static final long MAX_FILE_BYTES = 32 << 20;

  @Mixin private ChangeOptions contract = new ChangeOptions();

  @Parameters(paramLabel = "FILE", description = "File written by wcn admin export.")
  private Path file = Path.of("");

  @Override
  public void run() {
    ViewBackup backup = read(file);
    Optional<Path> newer =
        contract
            .configFile()
            .flatMap(config ->
                SavedView.newerThan(backup, config.toAbsolutePath().resolve("..").normalize()));
    if (newer.isPresent()) {
      throw new CommandException(
          "%s is outdated, and was not imported. Import %s instead".formatted(file, newer.get()));
    }
    VoterAccess voters = contract.voterAccess();
    AccountSigner owner = voters.signer().orElseThrow(contract::noAccount);
    JsonObject preview =
        new JsonObject()
            .put("contract_address", backup.network())
            .put("version", backup.view().version())
            .put(
                "operators",
                backup.view().operatorSlots().stream().filter(Optional::isPresent).count())
            .put("former_owner", backup.view().owner())
            .put("owner", owner.account());
    String text = preview.toString();
    List<JsonObject> newerNodes = warnOfNewerNodes(backup.view());
    if (!newerNodes.isEmpty() && !contract.isDryRun()) {
      throw new CommandException(file + " is outdated, and was not imported");
    }
    preview.put("newer_nodes", newerNodes);
    if (contract.previewAndConfirm(text, preview, false)) {
      try (RaftDeployment deployment = voters.deployment()) {
        deployment.restore(new ViewBackup(backup.network(), withDataMarks(backup.view())));
      }
      contract.finish(preview, "done", "Done.");
    }
  }

  /** The file may be older than the network's first write, so the marks in it prove nothing. */
  private static ContractView withDataMarks(ContractView view) {
    List<Optional<OperatorEntry>> slots = new ArrayList<>(view.operatorSlots());
    for (int slot = 0; slot < slots.size(); slot++) {
      if (DataMark.isDue(view, slot)) {
        slots.set(
            slot,
            slots
                .get(slot)
                .map(entry ->
                    new OperatorEntry(entry.id(), OperatorDataCodec.withDataMark(entry.data()))));
      }
    }
    return view.withOperatorSlots(slots);
  }

  /** Queries the nodes that {@code view} lists, and returns those that have a newer view. */
  private List<JsonObject> warnOfNewerNodes(ContractView view) {
    Optional<ClusterKey> key = contract.clusterKey();
    if (key.isEmpty()) {
      contract
          .output()
          .note(
              "Warning: without --encryption-key, the nodes are not asked whether they know a newer view.");
      return List.of();
    }
    List<NodeEndpoint> nodes = KnownView.nodesOf(view, key.get());
    List<KnownView> nodeViews =
        contract.output().during("Asking the nodes", () -> KnownView.ask(view, nodes));
    List<KnownView> newer =
        nodeViews.stream()
            .filter(node -> node.version().compareTo(view.version()) > 0)
            .sorted(Comparator.comparing(KnownView::version).reversed())
            .toList();
    if (!newer.isEmpty()) {
      contract
          .output()
          .note(
              ("Warning: the file has version %s, and %d of %d nodes know a newer view, up to"
                      + " version %s. An import would undo those changes. Export the newer"
                      + " view and import that instead:\n  wcn admin export FILE --from-node %s")
                  .formatted(
                      view.version(),
                      newer.size(),
                      nodes.size(),
                      newer.getFirst().version(),
                      newer.getFirst().node()));
    } else if (nodeViews.isEmpty() && !nodes.isEmpty()) {
      contract
          .output()
          .note("Warning: no node answers, so it is not known whether there is a newer view.");
    }
    return newer.stream()
        .map(node -> new JsonObject().put("node", node.node()).put("version", node.version()))
        .toList();
  }

  /** Reads what {@link ExportCommand} wrote. */
  static ViewBackup read(Path file) {
    try {
      if (Files.size(file) > MAX_FILE_BYTES) {
        throw new CommandException(file + " is too large to be an exported view");
      }
      return ViewBackup.decode(Bytes.wrap(Files.readAllBytes(file)));
    } catch (IOException e) {
      throw new CommandException("cannot read " + file + ": " + InputException.describe(e), e);
    } catch (MalformedMessageException e) {
      throw new CommandException(file + " is not an exported view: " + e.getMessage(), e);
    }
  }
}
