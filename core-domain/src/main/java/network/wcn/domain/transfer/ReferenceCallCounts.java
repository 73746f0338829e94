package network.wcn.domain.transfer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.transfer.TransferSchedule.Finding;

/**
 * The calls that another operator's database has counted since it started. Outside a migration,
 * nodes of the reference reveal nothing else about their data. So in a new network, these counts
 * decide whether an empty replica beside them may serve reads.
 *
 * @param total all calls, of any method
 * @param writes the calls of each of {@link #WRITES}; a method that is absent has none
 */
public record ReferenceCallCounts(long total, Map<RpcMethod, Long> writes) {
  /** The methods that can put a value into an empty database. */
  public static final List<RpcMethod> WRITES =
      List.of(StorageMethod.SET, StorageMethod.HSET, StorageMethod.WRITE_DATA);

  public ReferenceCallCounts {
    writes = Map.copyOf(writes);
  }

  /** Returns whether the network has never had a migration. */
  public static boolean mayBeNewNetwork(ContractView view) {
    return view.migration().id() == 0;
  }

  /**
   * Returns whether the counts may replace a failed probe: only if the operator refused the probe,
   * and the network has never had a migration.
   */
  public static boolean mayReplace(
      boolean mayBeNewNetwork, TransferSchedule.FailureKind failureKind) {
    return mayBeNewNetwork && failureKind == TransferSchedule.FailureKind.REFUSED;
  }

  /** Returns what the counts show, or empty if the database does not count its calls. */
  public Optional<Finding> finding() {
    // A total of 0 means that calls are not counted, because the request for these counts is itself
    // a call.
    if (total == 0) {
      return Optional.empty();
    }
    boolean isWritten = WRITES.stream().anyMatch(write -> writes.getOrDefault(write, 0L) > 0);
    return Optional.of(isWritten ? Finding.HOLDS_DATA : Finding.UNWRITTEN);
  }
}
