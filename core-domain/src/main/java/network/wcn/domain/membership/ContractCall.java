package network.wcn.domain.membership;

import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;

/** A transaction with which an operator or the owner changes the network's smart contract. */
public sealed interface ContractCall {
  /** A call that only the owner may make. */
  sealed interface ByOwner extends ContractCall {}

  record StartMigration(KeyspaceSpec newKeyspace) implements ByOwner {}

  /**
   * Starts a migration even while the maintenance permit is held, because its holder could
   * otherwise block migrations by taking it repeatedly. Only our contract and our voters support
   * this call.
   */
  record ForceMigration(KeyspaceSpec newKeyspace) implements ByOwner {}

  record CompleteMigration(long migrationId) implements ContractCall {}

  record AbortMigration(long migrationId) implements ByOwner {}

  record AddNodeOperator(OperatorEntry operator) implements ByOwner {}

  record UpdateNodeOperatorData(OperatorId id, Bytes data) implements ContractCall {}

  record RemoveNodeOperator(OperatorId id) implements ByOwner {}

  record SetMaintenance(boolean inMaintenance) implements ContractCall {}

  record UpdateSettings(ContractSettings settings) implements ByOwner {}

  record TransferOwnership(OperatorId newOwner) implements ByOwner {}

  record AcceptOwnership() implements ContractCall {}

  /** The owner leaves; from then on nobody can administer the contract. */
  record RenounceOwnership() implements ByOwner {}
}
