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
 * Encodes and decodes the ledger (the state that the voters replicate) and its calls, events and
 * refusals, in the postcard binary format.
 *
 * <p>Logs and snapshots hold these bytes, so no tag may change. Readers throw {@link
 * MalformedMessageException} or, for a value out of range, {@link IllegalArgumentException}.
 */
final class LedgerCodec {
  // Tags of calls.
  private static final int START_MIGRATION = 0;
  private static final int COMPLETE_MIGRATION = 1;
  private static final int ABORT_MIGRATION = 2;
  private static final int ADD_OPERATOR = 3;
  private static final int UPDATE_OPERATOR = 4;
  private static final int REMOVE_OPERATOR = 5;
  private static final int SET_MAINTENANCE = 6;
  private static final int UPDATE_SETTINGS = 7;
  private static final int TRANSFER_OWNERSHIP = 8;
  private static final int ACCEPT_OWNERSHIP = 9;
  private static final int RENOUNCE_OWNERSHIP = 10;
  private static final int FORCE_MIGRATION = 11;
  private static final int CALL_KINDS = 12;

  // Tags of events.
  private static final int MIGRATION_STARTED = 0;
  private static final int DATA_PULL_COMPLETED = 1;
  private static final int MIGRATION_COMPLETED = 2;
  private static final int MIGRATION_ABORTED = 3;
  private static final int OPERATOR_ADDED = 4;
  private static final int OPERATOR_UPDATED = 5;
  private static final int OPERATOR_REMOVED = 6;
  private static final int MAINTENANCE_TOGGLED = 7;
  private static final int SETTINGS_UPDATED = 8;
  private static final int EVENT_KINDS = 9;

  // Tags of refusals.
  private static final int NAMED_REASON = 0;
  private static final int UNAUTHORIZED_ACCOUNT = 1;
  private static final int INVALID_OWNER = 2;
  private static final int REFUSAL_KINDS = 3;

  private LedgerCodec() {}

  /**
   * Reads a whole message.
   *
   * @throws MalformedMessageException if the message is invalid or has trailing bytes
   */
  static <T> T decode(Bytes bytes, Function<PostcardReader, T> decoder) {
    PostcardReader in = new PostcardReader(bytes);
    try {
      T decoded = decoder.apply(in);
      if (in.remaining() > 0) {
        throw new MalformedMessageException(in.remaining() + " bytes follow the message");
      }
      return decoded;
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
      case ContractCall.StartMigration(KeyspaceSpec keyspace) ->
          put(tagged(out, START_MIGRATION), keyspace);
      case ContractCall.ForceMigration(KeyspaceSpec keyspace) ->
          put(tagged(out, FORCE_MIGRATION), keyspace);
      case ContractCall.CompleteMigration(long id) -> tagged(out, COMPLETE_MIGRATION).u64(id);
      case ContractCall.AbortMigration(long id) -> tagged(out, ABORT_MIGRATION).u64(id);
      case ContractCall.AddNodeOperator(OperatorEntry operator) ->
          put(tagged(out, ADD_OPERATOR), operator);
      case ContractCall.UpdateNodeOperatorData(OperatorId id, Bytes data) ->
          put(tagged(out, UPDATE_OPERATOR), new OperatorEntry(id, data));
      case ContractCall.RemoveNodeOperator(OperatorId id) -> put(tagged(out, REMOVE_OPERATOR), id);
      case ContractCall.SetMaintenance(boolean isOn) -> tagged(out, SET_MAINTENANCE).bool(isOn);
      case ContractCall.UpdateSettings(ContractSettings settings) ->
          put(tagged(out, UPDATE_SETTINGS), settings);
      case ContractCall.TransferOwnership(OperatorId next) ->
          put(tagged(out, TRANSFER_OWNERSHIP), next);
      case ContractCall.AcceptOwnership _ -> out.variant(ACCEPT_OWNERSHIP);
      case ContractCall.RenounceOwnership _ -> out.variant(RENOUNCE_OWNERSHIP);
    }
  }

  static void put(PostcardWriter out, ContractEvent event) {
    switch (event) {
      case ContractEvent.Initialized _ ->
          throw new IllegalArgumentException("a group begins with a ledger, not with an event");
      case ContractEvent.MigrationStarted started -> {
        tagged(out, MIGRATION_STARTED).u64(started.migrationId());
        put(out, started.newKeyspace());
        out.u64(started.newKeyspaceVersion());
        out.u64(started.at());
      }
      case ContractEvent.MigrationDataPullCompleted pulled -> {
        tagged(out, DATA_PULL_COMPLETED).u64(pulled.migrationId());
        put(out, pulled.operator());
      }
      case ContractEvent.MigrationCompleted completed -> {
        tagged(out, MIGRATION_COMPLETED).u64(completed.migrationId());
        put(out, completed.operator());
      }
      case ContractEvent.MigrationAborted aborted -> {
        tagged(out, MIGRATION_ABORTED).u64(aborted.migrationId());
        out.u64(aborted.at());
      }
      case ContractEvent.NodeOperatorAdded added -> {
        tagged(out, OPERATOR_ADDED).u8(added.slot());
        put(out, added.operator());
      }
      case ContractEvent.NodeOperatorUpdated updated -> {
        tagged(out, OPERATOR_UPDATED).u8(updated.slot());
        put(out, updated.operator());
      }
      case ContractEvent.NodeOperatorRemoved removed -> {
        tagged(out, OPERATOR_REMOVED).u8(removed.slot());
        put(out, removed.operator());
      }
      case ContractEvent.MaintenanceToggled toggled -> {
        put(tagged(out, MAINTENANCE_TOGGLED), toggled.by());
        out.bool(toggled.active());
      }
      case ContractEvent.SettingsUpdated updated -> {
        put(tagged(out, SETTINGS_UPDATED), updated.settings());
        put(out, updated.by());
      }
    }
    put(out, event.version());
  }

  static void put(PostcardWriter out, ContractRefusal refusal) {
    switch (refusal) {
      case ContractRefusal.Named(Reason reason) -> tagged(out, NAMED_REASON).string(reason.name());
      case ContractRefusal.OwnableUnauthorizedAccount(OperatorId id) ->
          put(tagged(out, UNAUTHORIZED_ACCOUNT), id);
      case ContractRefusal.OwnableInvalidOwner(OperatorId id) ->
          put(tagged(out, INVALID_OWNER), id);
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
    Map<OperatorId, Integer> slotByOperator = new HashMap<>();
    operators(view).forEach(operator -> slotByOperator.put(operator, in.u8()));
    return Ledger.restored(view, pendingOwner, slotByOperator);
  }

  static ContractCall call(PostcardReader in) {
    return switch (in.variant(CALL_KINDS)) {
      case START_MIGRATION -> new ContractCall.StartMigration(keyspace(in));
      case COMPLETE_MIGRATION -> new ContractCall.CompleteMigration(in.u64());
      case ABORT_MIGRATION -> new ContractCall.AbortMigration(in.u64());
      case ADD_OPERATOR -> new ContractCall.AddNodeOperator(operator(in));
      case UPDATE_OPERATOR -> new ContractCall.UpdateNodeOperatorData(account(in), in.bytes());
      case REMOVE_OPERATOR -> new ContractCall.RemoveNodeOperator(account(in));
      case SET_MAINTENANCE -> new ContractCall.SetMaintenance(in.bool());
      case UPDATE_SETTINGS -> new ContractCall.UpdateSettings(settings(in));
      case TRANSFER_OWNERSHIP -> new ContractCall.TransferOwnership(account(in));
      case ACCEPT_OWNERSHIP -> new ContractCall.AcceptOwnership();
      case RENOUNCE_OWNERSHIP -> new ContractCall.RenounceOwnership();
      default -> new ContractCall.ForceMigration(keyspace(in));
    };
  }

  static ContractEvent event(PostcardReader in) {
    return switch (in.variant(EVENT_KINDS)) {
      case MIGRATION_STARTED ->
          new ContractEvent.MigrationStarted(
              in.u64(), keyspace(in), in.u64(), in.u64(), number(in));
      case DATA_PULL_COMPLETED ->
          new ContractEvent.MigrationDataPullCompleted(in.u64(), account(in), number(in));
      case MIGRATION_COMPLETED ->
          new ContractEvent.MigrationCompleted(in.u64(), account(in), number(in));
      case MIGRATION_ABORTED -> new ContractEvent.MigrationAborted(in.u64(), in.u64(), number(in));
      case OPERATOR_ADDED -> new ContractEvent.NodeOperatorAdded(in.u8(), operator(in), number(in));
      case OPERATOR_UPDATED ->
          new ContractEvent.NodeOperatorUpdated(in.u8(), operator(in), number(in));
      case OPERATOR_REMOVED ->
          new ContractEvent.NodeOperatorRemoved(in.u8(), account(in), number(in));
      case MAINTENANCE_TOGGLED ->
          new ContractEvent.MaintenanceToggled(account(in), in.bool(), number(in));
      default -> new ContractEvent.SettingsUpdated(settings(in), account(in), number(in));
    };
  }

  static ContractRefusal refusal(PostcardReader in) {
    return switch (in.variant(REFUSAL_KINDS)) {
      case NAMED_REASON -> ContractRefusal.of(Reason.valueOf(in.string()));
      case UNAUTHORIZED_ACCOUNT -> new ContractRefusal.OwnableUnauthorizedAccount(account(in));
      default -> new ContractRefusal.OwnableInvalidOwner(account(in));
    };
  }
}
