package network.wcn.domain.membership;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import network.wcn.domain.identity.OperatorId;

/**
 * Everything that the smart contract stores, still encoded: nodes read their view from it.
 *
 * @param owner the account that administers the network
 * @param settings limits and undecoded network settings
 * @param operatorSlots one per slot up to the highest that was used, empty where nobody is
 * @param keyspaces exactly two; {@code keyspaceVersion % 2} is the newest
 * @param keyspaceVersion unsigned 64 bits
 * @param migration the latest migration
 * @param maintenance the account that holds the maintenance permit
 * @param version the version of this view, unsigned 128 bits; grows by one per change
 * @see "docs/internals/contract.md#the-view"
 */
public record ContractView(
    OperatorId owner,
    ContractSettings settings,
    List<Optional<OperatorEntry>> operatorSlots,
    List<KeyspaceSpec> keyspaces,
    long keyspaceVersion,
    ContractMigration migration,
    Optional<OperatorId> maintenance,
    BigInteger version) {
  /**
   * Copies the lists.
   *
   * @throws IllegalArgumentException if there are not exactly two keyspaces
   */
  public ContractView {
    operatorSlots = List.copyOf(operatorSlots);
    keyspaces = List.copyOf(keyspaces);
    if (keyspaces.size() != 2) {
      throw new IllegalArgumentException("a view has 2 keyspaces, got " + keyspaces.size());
    }
  }

  /** Returns the keyspace that was set last: while a migration runs, its target. */
  public KeyspaceSpec newestKeyspace() {
    return keyspaceOf(keyspaceVersion);
  }

  /** Returns the keyspace in force: while a migration runs, the one that it replaces. */
  public KeyspaceSpec keyspaceInForce() {
    return keyspaceOf(keyspaceVersion - (migration.isRunning() ? 1 : 0));
  }

  private KeyspaceSpec keyspaceOf(long wantedVersion) {
    return keyspaces.get((int) (wantedVersion & 1));
  }

  /** Returns the first slot that holds {@code operator}, if any does. */
  public OptionalInt slotOf(OperatorId operator) {
    for (int slot = 0; slot < operatorSlots.size(); slot++) {
      Optional<OperatorEntry> entry = operatorSlots.get(slot);
      if (entry.isPresent() && entry.get().id().equals(operator)) {
        return OptionalInt.of(slot);
      }
    }
    return OptionalInt.empty();
  }

  /** Returns the entry in the first slot that holds {@code operator}, if any does. */
  public Optional<OperatorEntry> entryOf(OperatorId operator) {
    return operatorSlots.stream()
        .flatMap(Optional::stream)
        .filter(entry -> entry.id().equals(operator))
        .findFirst();
  }

  ContractView withOwner(OperatorId next) {
    return new ContractView(
        next, settings, operatorSlots, keyspaces, keyspaceVersion, migration, maintenance, version);
  }

  ContractView withVersion(BigInteger next) {
    return new ContractView(
        owner, settings, operatorSlots, keyspaces, keyspaceVersion, migration, maintenance, next);
  }

  public ContractView withSettings(ContractSettings next) {
    return new ContractView(
        owner, next, operatorSlots, keyspaces, keyspaceVersion, migration, maintenance, version);
  }

  public ContractView withOperatorSlots(List<Optional<OperatorEntry>> next) {
    return new ContractView(
        owner, settings, next, keyspaces, keyspaceVersion, migration, maintenance, version);
  }

  ContractView withMigration(
      long nextVersion, List<KeyspaceSpec> nextKeyspaces, ContractMigration next) {
    return new ContractView(
        owner, settings, operatorSlots, nextKeyspaces, nextVersion, next, maintenance, version);
  }

  ContractView withMaintenance(Optional<OperatorId> next) {
    return new ContractView(
        owner, settings, operatorSlots, keyspaces, keyspaceVersion, migration, next, version);
  }
}
