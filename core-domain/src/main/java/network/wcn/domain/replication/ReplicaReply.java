package network.wcn.domain.replication;

import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.coordination.Coordination;

/** How a call to a replica ended, for the {@link Coordination} that made it. */
public sealed interface ReplicaReply {
  /** Returns whether the replica took a write. */
  default boolean isDone() {
    return this instanceof Answered(StorageResponse.Succeeded(Answer.Done _, _));
  }

  /** Returns whether the replica answered with a refusal of this kind. */
  default boolean isRefused(Refusal.Kind kind) {
    return this instanceof Answered(StorageResponse.Refused(var refusal)) && refusal.kind() == kind;
  }

  /** The replica answered, maybe with a refusal. */
  record Answered(StorageResponse response) implements ReplicaReply {}

  record Failed(Reason reason) implements ReplicaReply {}

  enum Reason {
    /** No node of the operator was connected: nothing was sent. */
    UNREACHABLE,
    /** Nothing came in time; the replica may have acted. */
    TIMED_OUT,
    /** The call was reset or its connection lost; the replica may have acted. */
    BROKEN
  }
}
