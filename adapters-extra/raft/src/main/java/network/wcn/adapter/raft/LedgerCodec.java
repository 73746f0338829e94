package network.wcn.adapter.raft;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.domain.membership.ContractMigration;
import network.wcn.domain.membership.ContractRefusal;
import network.wcn.domain.membership.ContractRefusal.Reason;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.Ledger;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.SlotMask;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Writes the ledger, its calls, events and refusals in postcard, and reads them.
 *
 * <p>Logs and snapshots hold these bytes, so no tag may change. Readers throw {@link
 * MalformedMessageException} or, for a value out of range, {@link IllegalArgumentException}.
 */
final class LedgerCodec {
  private static final int CALL_KINDS = 12;
  private static final int EVENT_KINDS = 9;

  private LedgerCodec() {}

  /**
   * Reads a whole message.
   *
   * @throws MalformedMessageException if it is no such value, or has more bytes than that
   */
  static <T> T decode(Bytes bytes, Function<PostcardReader, T> value) {
    PostcardReader in = new PostcardReader(bytes);
    try {
      T read = value.apply(in);
      if (in.remaining() > 0) {
        throw new MalformedMessageException(in.remaining() + " bytes follow the message");
      }
      return read;
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException(String.valueOf(e.getMessage()), e);
    }
  }

  static void put(PostcardWriter out, OperatorId account) {
    out.fixed(account.address());
  }

  static void put(PostcardWriter out, BigInteger number) {
    out.bytes(Bytes.wrap(number.toByteArray()));
  }

  static void put(PostcardWriter out, PeerId peer) {
    out.string(peer.toString());
  }

  private static void put(PostcardWriter out, OperatorEntry operator) {
    put(out, operator.id());
    out.bytes(operator.data());
  }

  private static void put(PostcardWriter out, KeyspaceSpec keyspace) {
    put(out, keyspace.operators().bits());
    out.u8(keyspace.replicationStrategy());
  }

  private static void put(PostcardWriter out, ContractSettings settings) {
    out.u16(settings.maxOperatorDataBytes());
    out.u8(settings.minOperators());
    out.bytes(settings.extra());
  }

  static void put(PostcardWriter out, Ledger ledger) {
    ContractView view = ledger.view();
    put(out, view.owner());
    put(out, view.settings());
    out.list(view.operatorSlots(), (_, slot) -> out.option(slot, LedgerCodec::put));
    out.list(view.keyspaces(), LedgerCodec::put);
    out.u64(view.keyspaceVersion());
    out.u64(view.migration().id());
    out.u64(view.migration().startedAt());
    out.u64(view.migration().abortedAt());
    put(out, view.migration().pulling().bits());
    out.option(view.maintenance(), LedgerCodec::put);
    put(out, view.version());
    put(out, ledger.pendingOwner());
    operators(view).forEach(operator -> out.u8(ledger.slotOf(operator)));
  }

  static void put(PostcardWriter out, ContractCall call) {
    switch (call) {
      case ContractCall.StartMigration(KeyspaceSpec keyspace) -> put(tagged(out, 0), keyspace);
      case ContractCall.ForceMigration(KeyspaceSpec keyspace) -> put(tagged(out, 11), keyspace);
      case ContractCall.CompleteMigration(long id) -> tagged(out, 1).u64(id);
      case ContractCall.AbortMigration(long id) -> tagged(out, 2).u64(id);
      case ContractCall.AddNodeOperator(OperatorEntry operator) -> put(tagged(out, 3), operator);
      case ContractCall.UpdateNodeOperatorData(OperatorId id, Bytes data) ->
          put(tagged(out, 4), new OperatorEntry(id, data));
      case ContractCall.RemoveNodeOperator(OperatorId id) -> put(tagged(out, 5), id);
      case ContractCall.SetMaintenance(boolean isOn) -> tagged(out, 6).bool(isOn);
      case ContractCall.UpdateSettings(ContractSettings settings) -> put(tagged(out, 7), settings);
      case ContractCall.TransferOwnership(OperatorId next) -> put(tagged(out, 8), next);
      case ContractCall.AcceptOwnership _ -> out.variant(9);
      case ContractCall.RenounceOwnership _ -> out.variant(10);
    }
  }

  static void put(PostcardWriter out, ContractEvent event) {
    switch (event) {
      case ContractEvent.Initialized _ ->
          throw new IllegalArgumentException("a group begins with a ledger, not with an event");
      case ContractEvent.MigrationStarted started -> {
        tagged(out, 0).u64(started.migrationId());
        put(out, started.newKeyspace());
        out.u64(started.newKeyspaceVersion());
        out.u64(started.at());
      }
      case ContractEvent.MigrationDataPullCompleted pulled -> {
        tagged(out, 1).u64(pulled.migrationId());
        put(out, pulled.operator());
      }
      case ContractEvent.MigrationCompleted completed -> {
        tagged(out, 2).u64(completed.migrationId());
        put(out, completed.operator());
      }
      case ContractEvent.MigrationAborted aborted -> {
        tagged(out, 3).u64(aborted.migrationId());
        out.u64(aborted.at());
      }
      case ContractEvent.NodeOperatorAdded added -> {
        tagged(out, 4).u8(added.slot());
        put(out, added.operator());
      }
      case ContractEvent.NodeOperatorUpdated updated -> {
        tagged(out, 5).u8(updated.slot());
        put(out, updated.operator());
      }
      case ContractEvent.NodeOperatorRemoved removed -> {
        tagged(out, 6).u8(removed.slot());
        put(out, removed.operator());
      }
      case ContractEvent.MaintenanceToggled toggled -> {
        put(tagged(out, 7), toggled.by());
        out.bool(toggled.active());
      }
      case ContractEvent.SettingsUpdated updated -> {
        put(tagged(out, 8), updated.settings());
        put(out, updated.by());
      }
    }
    put(out, event.version());
  }

  static void put(PostcardWriter out, ContractRefusal refusal) {
    switch (refusal) {
      case ContractRefusal.Named(Reason reason) -> tagged(out, 0).string(reason.name());
      case ContractRefusal.OwnableUnauthorizedAccount(OperatorId id) -> put(tagged(out, 1), id);
      case ContractRefusal.OwnableInvalidOwner(OperatorId id) -> put(tagged(out, 2), id);
    }
  }

  /** Writes the tag of a variant, and returns {@code out} for its content. */
  static PostcardWriter tagged(PostcardWriter out, int tag) {
    out.variant(tag);
    return out;
  }

  static OperatorId account(PostcardReader in) {
    return new OperatorId(in.fixed(OperatorId.SIZE_BYTES));
  }

  static BigInteger number(PostcardReader in) {
    return new BigInteger(1, in.bytes().toArray());
  }

  static PeerId peer(PostcardReader in) {
    return PeerId.parse(in.string());
  }

  private static OperatorEntry operator(PostcardReader in) {
    return new OperatorEntry(account(in), in.bytes());
  }

  private static KeyspaceSpec keyspace(PostcardReader in) {
    return new KeyspaceSpec(new SlotMask(number(in)), in.u8());
  }

  private static ContractSettings settings(PostcardReader in) {
    return new ContractSettings(in.u16(), in.u8(), in.bytes());
  }

  private static List<OperatorId> operators(ContractView view) {
    return view.operatorSlots().stream().flatMap(Optional::stream).map(OperatorEntry::id).toList();
  }

  static Ledger ledger(PostcardReader in) {
    ContractView view =
        new ContractView(
            account(in),
            settings(in),
            in.list(1, _ -> in.option(LedgerCodec::operator)),
            in.list(1, LedgerCodec::keyspace),
            in.u64(),
            new ContractMigration(in.u64(), in.u64(), in.u64(), new SlotMask(number(in))),
            in.option(LedgerCodec::account),
            number(in));
    OperatorId pendingOwner = account(in);
    Map<OperatorId, Integer> index = new HashMap<>();
    operators(view).forEach(operator -> index.put(operator, in.u8()));
    return Ledger.restored(view, pendingOwner, index);
  }

  static ContractCall call(PostcardReader in) {
    return switch (in.variant(CALL_KINDS)) {
      case 0 -> new ContractCall.StartMigration(keyspace(in));
      case 1 -> new ContractCall.CompleteMigration(in.u64());
      case 2 -> new ContractCall.AbortMigration(in.u64());
      case 3 -> new ContractCall.AddNodeOperator(operator(in));
      case 4 -> new ContractCall.UpdateNodeOperatorData(account(in), in.bytes());
      case 5 -> new ContractCall.RemoveNodeOperator(account(in));
      case 6 -> new ContractCall.SetMaintenance(in.bool());
      case 7 -> new ContractCall.UpdateSettings(settings(in));
      case 8 -> new ContractCall.TransferOwnership(account(in));
      case 9 -> new ContractCall.AcceptOwnership();
      case 10 -> new ContractCall.RenounceOwnership();
      default -> new ContractCall.ForceMigration(keyspace(in));
    };
  }

  static ContractEvent event(PostcardReader in) {
    return switch (in.variant(EVENT_KINDS)) {
      case 0 ->
          new ContractEvent.MigrationStarted(
              in.u64(), keyspace(in), in.u64(), in.u64(), number(in));
      case 1 -> new ContractEvent.MigrationDataPullCompleted(in.u64(), account(in), number(in));
      case 2 -> new ContractEvent.MigrationCompleted(in.u64(), account(in), number(in));
      case 3 -> new ContractEvent.MigrationAborted(in.u64(), in.u64(), number(in));
      case 4 -> new ContractEvent.NodeOperatorAdded(in.u8(), operator(in), number(in));
      case 5 -> new ContractEvent.NodeOperatorUpdated(in.u8(), operator(in), number(in));
      case 6 -> new ContractEvent.NodeOperatorRemoved(in.u8(), account(in), number(in));
      case 7 -> new ContractEvent.MaintenanceToggled(account(in), in.bool(), number(in));
      default -> new ContractEvent.SettingsUpdated(settings(in), account(in), number(in));
    };
  }

  static ContractRefusal refusal(PostcardReader in) {
    return switch (in.variant(3)) {
      case 0 -> ContractRefusal.of(Reason.valueOf(in.string()));
      case 1 -> new ContractRefusal.OwnableUnauthorizedAccount(account(in));
      default -> new ContractRefusal.OwnableInvalidOwner(account(in));
    };
  }
}
