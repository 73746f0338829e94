package network.wcn.port.incentive;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.incentive.AuditedReport;
import network.wcn.domain.incentive.Epoch;
import network.wcn.domain.incentive.OracleQuorum;
import network.wcn.domain.incentive.Penalty;
import network.wcn.domain.incentive.PenaltyRules;
import network.wcn.domain.incentive.Suspension;

/** Reads the penalties for failed audits, the oracle quorum, and the hashes of usage accounts. */
public interface PenaltyReader {
  PenaltyRules rules(Epoch epoch);

  /** Returns an operator's penalty; it has no failed audits while the epoch has no report. */
  Penalty penalty(Epoch epoch, long id);

  Suspension suspension(long id);

  OracleQuorum quorum();

  /**
   * Returns the hash that the chain keeps of a report. It is computed locally, not by a chain
   * provider.
   */
  Bytes hash(AuditedReport report);

  /** Returns the hash that the chain keeps of a report's accounts, computed locally. */
  Bytes accountsHash(AuditedReport report);

  /**
   * Returns the accounts hash stored on the chain; empty if the epoch has no report with accounts.
   */
  Optional<Bytes> acceptedAccountsHash(Epoch epoch);

  /** Returns the 32 bytes that an oracle signs for a revision of a report, computed locally. */
  Bytes digest(AuditedReport report, long revision);
}
