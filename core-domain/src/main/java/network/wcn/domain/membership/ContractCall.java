package network.wcn.domain.membership;

import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;

/** A transaction with which an operator or the owner changes the network's smart contract. */
public sealed interface ContractCall {
  /** Only the owner may make it. */
  sealed interface ByOwner extends ContractCall {}

  record StartMigration(KeyspaceSpec newKeyspace) implements ByOwner {}

  /**
   * Starts a migration although somebody has the maintenance permit, who could otherwise take it
   * again and again. Only our contract and our voters know this call, from 0.5.0 on.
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
