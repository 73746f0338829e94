package network.wcn.domain.transfer;

import java.util.List;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.replica.ShardChange;

/**
 * An action that {@link MigrationDriver} asks its node to do, such as copying shards. The node
 * reports the result once.
 */
public sealed interface MigrationEffect {
  /** An action on our own database or the contract. Only one runs at a time. */
  sealed interface Step extends MigrationEffect {}

  /** A call to other operators. Many run concurrently. */
  sealed interface Scheduled extends MigrationEffect {
    /** Returns which of the driver's schedules it belongs to. */
    int scheduleId();
  }

  /** Send the shards that are known to be missing to the database, and get its updated list. */
  record Check(MissingShards known) implements Step {}

  /** Read the {@link TransferRecord} from the operator's database. */
  record Load() implements Step {}

  /** Write the {@link TransferRecord} to the operator's database. */
  record Save(TransferRecord record) implements Step {}

  /**
   * Get {@link ViewEvidence} from the chain or, without a current block, from the other operators.
   */
  record ConfirmView() implements MigrationEffect {}

  /** Tell the operator's database which shards it holds and expects. */
  record Announce(List<ShardChange> changes) implements Step {}

  /** Remove everything that the operator's database holds of these shards. */
  record DropShards(ShardChange removal) implements Step {}

  /** Tell the database, and then the contract, that the operator has all of its data. */
  record Complete(long migration, ShardChange arrival) implements Step {}

  /**
   * Copy shards from other operators into our own database, as a {@link ShardCopy} directs.
   *
   * @param keyspaceVersion the newest keyspace version
   */
  record Copy(int scheduleId, TransferSchedule.Attempt attempt, long keyspaceVersion)
      implements Scheduled {}

  /** Get the repair status of a database, not from a cache, to find out why it is incomplete. */
  record Poll(int scheduleId, LossSurvey.Poll poll) implements Scheduled {}

  /**
   * Find out whether another operator holds any record of some shards.
   *
   * @param keyspaceVersion the newest keyspace version
   * @param mayBeNewNetwork whether the network has never had a migration, and our operator no data.
   *     Only then may the result be {@link TransferSchedule.Finding#UNWRITTEN}
   */
  record Probe(
      int scheduleId, TransferSchedule.Probe probe, long keyspaceVersion, boolean mayBeNewNetwork)
      implements Scheduled {}
}
