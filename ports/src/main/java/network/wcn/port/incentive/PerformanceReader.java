package network.wcn.port.incentive;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.AcceptedReport;
import network.wcn.domain.incentive.Claim;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.IncentiveContract;
import network.wcn.domain.incentive.OperatorRegistry;
import network.wcn.domain.incentive.RegistryMessage;
import network.wcn.domain.incentive.RewardParameters;
import network.wcn.domain.incentive.Role;

/** Reads the registry, the reports and the performance rewards. */
public interface PerformanceReader {
  /** Returns all operators that were ever registered, but not the retired keys. */
  OperatorRegistry registry();

  /** Returns the account that is paid for an operator's epoch: its owner at the start. */
  OperatorId ownerAt(long id, Epoch epoch);

  /** Returns the first epoch that is paid. */
  Epoch firstEpoch();

  /** Returns the first epoch without a report. */
  Epoch nextEpoch();

  Optional<AcceptedReport> accepted(Epoch epoch);

  /**
   * Returns the time from which an epoch's rewards can be claimed; 0 while it has no report, or a
   * voided one.
   */
  default long claimableAt(Epoch epoch) {
    return accepted(epoch).map(AcceptedReport::claimableAt).orElse(0L);
  }

  /** Returns whether a guardian has voided an epoch's report, and none has replaced it. */
  default boolean isVoided(Epoch epoch) {
    return accepted(epoch).isPresent() && claimableAt(epoch) == 0;
  }

  /** Returns whether the admin has recorded that it pays an operator's epoch by hand. */
  boolean isPaidByHand(long id, Epoch epoch);

  RewardParameters parameters(Epoch epoch);

  /** Returns an account's claims of the epochs from {@code first} up to {@code end} (exclusive). */
  List<Claim> claims(OperatorId account, Epoch first, Epoch end);

  /** Returns where an owner's rewards go: to itself, unless it named another account. */
  OperatorId recipient(OperatorId owner);

  /** Returns whether the registry, the performance manager or the rewards contract is paused. */
  boolean isPaused(IncentiveContract contract);

  boolean hasRole(IncentiveContract contract, Role role, OperatorId account);

  /** Returns the 32 bytes that keys and accounts sign for this registry, computed locally. */
  Bytes digest(RegistryMessage message);

  PenaltyReader penalties();
}
