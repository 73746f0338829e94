package network.wcn.app.backup;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.function.Supplier;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.app.base.command.WorkProgress;
import network.wcn.app.base.peer.NodeAddresses;
import network.wcn.app.node.service.transfer.NetworkReader;
import network.wcn.app.node.service.transfer.TransferException;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractDataReader;
import network.wcn.domain.membership.ContractView;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.wire.onchain.PrivateSettings;
import network.wcn.wire.onchain.ReleaseSettings;

/**
 * Backs up a running network.
 *
 * @param transport has the identity of one of the network's nodes
 * @param views returns the network's current view
 */
public record NetworkBackup(
    RpcTransport transport,
    NodeAddresses addresses,
    ContractDataReader data,
    OperatorId network,
    Supplier<ContractView> views,
    AccountCipher cipher) {
  /** Writes the file, reads it back, and returns how many records it has. */
  @CanIgnoreReturnValue
  public long writeTo(BackupStore store, String name, WorkProgress progress) throws IOException {
    try {
      store.write(name, out -> write(out, progress));
    } catch (TransferException | ChainException | LinkException e) {
      throw new IOException(e.getMessage(), e);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    try (InputStream in = open(store, name, progress)) {
      return new BackupReader(in).read(cipher, _ -> {});
    }
  }

  private static InputStream open(BackupStore store, String name, WorkProgress progress)
      throws IOException {
    try {
      return store.open(name).reporting(progress, "Verifying the backup");
    } catch (IOException e) {
      throw new UnreadableBackupException(e);
    }
  }

  private void write(OutputStream out, WorkProgress progress) throws IOException {
    ContractView view = views.get();
    if (!PrivateSettings.in(view).hasPlan()) {
      throw new IOException(
          "the network does not store its keys yet; the owner must run wcn network pull once");
    }
    BackupWriter writer =
        new BackupWriter(out, new ViewBackup(network, view), cipher, Instant.now());
    try (NetworkReader reader = new NetworkReader(transport, addresses, views, data)) {
      progress.begin("Copying the records", 100);
      reader.read(writer::add, progress::reach);
    }
    // The header must describe the records: a restored network has the header's settings.
    if (!ReleaseSettings.in(views.get().settings())
        .finalized()
        .equals(ReleaseSettings.in(view.settings()).finalized())) {
      throw new IOException("a release was finalized during the backup; repeat it");
    }
    writer.finish();
  }
}
