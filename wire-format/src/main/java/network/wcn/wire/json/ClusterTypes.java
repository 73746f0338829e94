package network.wcn.wire.json;

import static network.wcn.wire.json.JsonRecord.field;
import static network.wcn.wire.json.JsonRecord.omitted;
import static network.wcn.wire.json.JsonType.BYTES;
import static network.wcn.wire.json.JsonType.U128;
import static network.wcn.wire.json.JsonType.U16;
import static network.wcn.wire.json.JsonType.U64;
import static network.wcn.wire.json.JsonType.U8;

import java.util.Optional;
import java.util.Set;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.Keyspace;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.domain.membership.ContractMigration;
import network.wcn.domain.membership.ContractSettings;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.domain.membership.SlotMask;

/**
 * Converts the contract's content (operators, keyspaces, migration) and its changes to and from
 * JSON, for the messages of {@link ClusterJson}.
 */
final class ClusterTypes {
  private static final JsonType<OperatorId> OPERATOR_ID =
      BYTES.map(OperatorId::new, OperatorId::address);

  private static final JsonType<SlotMask> SLOTS =
      U8.list().map(slots -> SlotMask.of(Set.copyOf(slots)), SlotMask::slots);

  private static final JsonType<OperatorEntry> OPERATOR =
      new JsonRecord<>(OperatorEntry.class, field("id", OPERATOR_ID), field("data", BYTES));

  private static final JsonType<KeyspaceSpec> KEYSPACE =
      new JsonRecord<>(
          KeyspaceSpec.class, field("operators", SLOTS), field("replication_strategy", U8));

  /**
   * Omits the minimum number of operators, which always decodes as {@link Keyspace#MIN_OPERATORS}.
   */
  private static final JsonType<ContractSettings> SETTINGS =
      new JsonRecord<>(
          ContractSettings.class,
          field("max_node_operator_data_bytes", U16),
          omitted(Keyspace.MIN_OPERATORS),
          field("extra", BYTES));

  private static final JsonType<ContractMigration> MIGRATION =
      new JsonRecord<>(
              Migration.class,
              field("id", U64),
              field("pulling_operators", SLOTS),
              field("started_at", U64),
              field("aborted_at", U64.optional()))
          .map(Migration::read, Migration::of);

  private static final JsonType<Optional<OperatorId>> MAINTENANCE =
      new JsonRecord<>(Maintenance.class, field("slot", OPERATOR_ID.optional()))
          .map(Maintenance::slot, Maintenance::new);

  static final JsonType<ContractView> VIEW =
      new JsonRecord<>(
          ContractView.class,
          field("owner", OPERATOR_ID),
          field("settings", SETTINGS),
          field("node_operators", OPERATOR.optional().list()),
          field("keyspaces", KEYSPACE.list()),
          field("keyspace_version", U64),
          field("migration", MIGRATION),
          field("maintenance", MAINTENANCE),
          field("cluster_version", U128));

  private static final JsonRecord.Field MIGRATION_ID = field("migration_id", U64);
  private static final JsonRecord.Field OPERATOR_FIELD = field("operator", OPERATOR);
  private static final JsonRecord.Field AT = field("at", U64);
  private static final JsonRecord.Field VERSION = field("cluster_version", U128);

  /** The contract's events. Their JSON omits some of the fields that the contract emits. */
  static final JsonType<ContractEvent> EVENT =
      JsonType.oneOf(
          ClusterTypes::nameOf,
          new JsonRecord<>(
              ContractEvent.MigrationStarted.class,
              MIGRATION_ID,
              field("new_keyspace", KEYSPACE),
              omitted(0L),
              AT,
              VERSION),
          new JsonRecord<>(
              ContractEvent.MigrationDataPullCompleted.class,
              MIGRATION_ID,
              field("operator_id", OPERATOR_ID),
              VERSION),
          new JsonRecord<>(
              ContractEvent.MigrationCompleted.class,
              MIGRATION_ID,
              field("operator_id", OPERATOR_ID),
              VERSION),
          new JsonRecord<>(ContractEvent.MigrationAborted.class, MIGRATION_ID, AT, VERSION),
          new JsonRecord<>(
              "MaintenanceStarted",
              ContractEvent.MaintenanceToggled.class,
              field("by", OPERATOR_ID),
              omitted(true),
              VERSION),
          new JsonRecord<>(
              "MaintenanceFinished",
              ContractEvent.MaintenanceToggled.class,
              omitted(OperatorId.ZERO),
              omitted(false),
              VERSION),
          new JsonRecord<>(
              ContractEvent.NodeOperatorAdded.class, field("idx", U8), OPERATOR_FIELD, VERSION),
          new JsonRecord<>(
              ContractEvent.NodeOperatorUpdated.class, omitted(0), OPERATOR_FIELD, VERSION),
          new JsonRecord<>(
              ContractEvent.NodeOperatorRemoved.class,
              omitted(0),
              field("id", OPERATOR_ID),
              VERSION),
          new JsonRecord<>(
              ContractEvent.SettingsUpdated.class,
              field("settings", SETTINGS),
              omitted(OperatorId.ZERO),
              VERSION));

  private ClusterTypes() {}

  private static String nameOf(ContractEvent event) {
    return event
            instanceof
            ContractEvent.MaintenanceToggled(var unusedBy, boolean active, var unusedVersion)
        ? active ? "MaintenanceStarted" : "MaintenanceFinished"
        : event.getClass().getSimpleName();
  }

  /** The operator that holds the maintenance permit, if any. */
  record Maintenance(Optional<OperatorId> slot) {}

  /**
   * A migration in its JSON form, which has {@code abortedAt} only if this migration was aborted.
   */
  record Migration(long id, SlotMask pulling, long startedAt, Optional<Long> abortedAt) {
    static Migration of(ContractMigration latest) {
      return new Migration(
          latest.id(),
          latest.pulling(),
          latest.startedAt(),
          latest.isAborted() ? Optional.of(latest.abortedAt()) : Optional.empty());
    }

    /** Converts to the contract's form, in which the abort time is 0 before the first abort. */
    ContractMigration read() {
      return new ContractMigration(id, startedAt, abortedAt.orElse(0L), pulling);
    }
  }
}
