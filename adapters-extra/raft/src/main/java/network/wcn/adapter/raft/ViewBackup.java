package network.wcn.adapter.raft;

import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Ledger;
import network.wcn.domain.voters.GroupState;
import network.wcn.wire.MalformedMessageException;

/**
 * A network's address and view, as a file: to restore a Raft group, or to carry a contract's view
 * over to one.
 */
public record ViewBackup(OperatorId network, ContractView view) {
  /**
   * Reads a file's content.
   *
   * @throws MalformedMessageException if it is no backup, or is damaged
   */
  public static ViewBackup decode(Bytes file) {
    CheckedFormat format =
        CheckedFormat.MARKED_BACKUP.isFormatOf(file)
            ? CheckedFormat.MARKED_BACKUP
            : CheckedFormat.BACKUP;
    return format.decode(
        file, in -> new ViewBackup(LedgerCodec.account(in), LedgerCodec.ledger(in).view()));
  }

  static ViewBackup of(GroupState state) {
    return new ViewBackup(state.network(), state.ledger().view());
  }

  public Bytes encode() {
    return encode(CheckedFormat.BACKUP);
  }

  /**
   * Returns the file from which the machines of a new or restored network start. Releases before
   * 0.8.0 refuse it: at the first start, no running peer can keep them out.
   */
  public Bytes encodeAsGenesis() {
    return encode(CheckedFormat.MARKED_BACKUP);
  }

  private Bytes encode(CheckedFormat format) {
    return format.encode(out -> {
      LedgerCodec.put(out, network);
      LedgerCodec.put(out, Ledger.showing(view));
    });
  }

  /** Returns the same network with another owner. */
  public ViewBackup withOwner(OperatorId owner) {
    return new ViewBackup(
        network,
        new ContractView(
            owner,
            view.settings(),
            view.operatorSlots(),
            view.keyspaces(),
            view.keyspaceVersion(),
            view.migration(),
            view.maintenance(),
            view.version()));
  }
}
