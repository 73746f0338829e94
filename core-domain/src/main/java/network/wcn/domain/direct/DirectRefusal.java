package network.wcn.domain.direct;

import network.wcn.domain.operation.Refusal;

/**
 * Why a node does not serve a {@link DirectRequest}. No reason is final: the client falls back to a
 * coordinator.
 *
 * @see "docs/internals/protocol.md#direct-api"
 */
public enum DirectRefusal {
  NAMESPACE(Refusal.unauthorized()),
  KEYSPACE(Refusal.keyspaceVersionMismatch()),
  NOT_A_REPLICA(Refusal.internal("DIRECT: the operator holds no replica of this key")),
  CLOCK(Refusal.network("the node's clock is wrong")),
  LIMITS(Refusal.invalid("the size, version or expiration is beyond the limits")),
  SET_EXP(Refusal.internal("DIRECT: only a coordinator changes an expiration")),
  REPAIR(Refusal.internal("DIRECT: only a node makes this repair")),
  READ_TIME(Refusal.internal("DIRECT: a read names the present time")),
  SCOPE(Refusal.internal("DIRECT: only a coordinator reads a map with this scope")),
  EXPIRED_VALUE(Refusal.internal("DIRECT: only a coordinator reads an expired value"));

  @SuppressWarnings("ImmutableEnumChecker") // Refusal is deeply immutable.
  private final Refusal refusal;

  DirectRefusal(Refusal refusal) {
    this.refusal = refusal;
  }

  /** Returns the error that is sent to the client. */
  public Refusal refusal() {
    return refusal;
  }
}
