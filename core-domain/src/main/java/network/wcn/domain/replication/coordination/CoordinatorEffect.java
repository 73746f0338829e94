package network.wcn.domain.replication.coordination;

import java.time.Duration;
import network.wcn.domain.replication.ReplicaMessages;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;

/**
 * What the rules for one client's operation, a {@link Coordination}, want their caller to do: call
 * a replica, answer the client, or set a timer.
 */
public sealed interface CoordinatorEffect {
  /**
   * Send {@code request} to a replica and report the reply.
   *
   * @param call number of this ask, for the report
   * @param replica slot of the operator to ask, any of its nodes
   * @param keyspaceVersion by which the replica was chosen, unsigned 64 bits
   */
  record Ask(int call, int replica, ReplicaRequest request, long keyspaceVersion)
      implements CoordinatorEffect {
    /** Returns the request in the form in which it is sent. */
    public StorageRequest message() {
      return ReplicaMessages.toWire(request, keyspaceVersion);
    }
  }

  /** Answer the client; comes exactly once. */
  record Answer(StorageResponse response) implements CoordinatorEffect {}

  /** Report back after {@code delay}, unless the operation has ended. */
  record WakeAfter(int wake, Duration delay) implements CoordinatorEffect {}
}
