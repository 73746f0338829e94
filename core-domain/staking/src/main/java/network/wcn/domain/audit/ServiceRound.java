package network.wcn.domain.audit;

import java.util.List;
import java.util.Map;
import network.wcn.domain.keyspace.ReplicaSet;

/**
 * Decides which operators are up in one round of an auditing oracle. An operator is up if its
 * database accepted a write and answered, and one of its nodes coordinated a client's write.
 *
 * <p>A coordinator depends on other operators, so its failure is excused if another operator could
 * have caused it: if the key had no replica to spare, or if no majority of coordinators succeeded.
 *
 * @param bySlot the observations of each operator of the cluster
 */
public record ServiceRound(Map<Integer, Service> bySlot) {
  /** The result of probing an operator's database. */
  public enum Storage {
    SERVED,
    FAILED,
    /** The operator holds no shard, or too few operators could forward a call to it. */
    NOT_ASKED
  }

  /**
   * The observations of one operator.
   *
   * @param quorums the replica sets that its coordinator needed: two during a migration
   */
  public record Service(Storage storage, boolean hasCoordinated, List<ReplicaSet> quorums) {
    public Service {
      quorums = List.copyOf(quorums);
    }
  }

  public ServiceRound {
    bySlot = Map.copyOf(bySlot);
  }

  public boolean isUp(int slot) {
    Service service = bySlot.get(slot);
    if (service == null || service.storage == Storage.FAILED) {
      return false;
    }
    return service.hasCoordinated
        || !haveMostCoordinated()
        || !service.quorums.stream().allMatch(this::hasSpare);
  }

  /** Returns how many operators have answered at all. */
  public int answers() {
    return (int)
        bySlot.values().stream()
            .filter(service -> service.hasCoordinated || service.storage == Storage.SERVED)
            .count();
  }

  /**
   * Returns how many operators show that the oracle's probes could be passed. If a database has
   * failed, only other databases show that: coordinators also serve an oracle whose clock or view
   * is wrong.
   */
  public int witnesses() {
    return count(Storage.FAILED) == 0 ? answers() : count(Storage.SERVED);
  }

  private int count(Storage result) {
    return (int) bySlot.values().stream().filter(service -> service.storage == result).count();
  }

  private boolean haveMostCoordinated() {
    return 2 * bySlot.values().stream().filter(Service::hasCoordinated).count() > bySlot.size();
  }

  private boolean hasSpare(ReplicaSet replicas) {
    return replicas.slots().stream().filter(this::mayStore).count() > replicas.majority();
  }

  private boolean mayStore(int slot) {
    Service service = bySlot.get(slot);
    return service != null
        && (service.storage == Storage.SERVED
            || (service.storage == Storage.NOT_ASKED && service.hasCoordinated));
  }
}
