package network.wcn.domain.replication;

import java.util.Optional;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replication.coordination.Coordination;

/** How a call to a replica ended, for the {@link Coordination} that made it. */
public sealed interface ReplicaReply {
  /** Returns whether the replica acknowledged a write. */
  default boolean isDone() {
    return this
        instanceof Answered(StorageResponse.Succeeded(Answer.Done unused, var unusedMetadata));
  }

  /** Returns whether the replica answered with a refusal of this kind. */
  default boolean isRefused(Refusal.Kind kind) {
    return this instanceof Answered(StorageResponse.Refused(var refusal)) && refusal.kind() == kind;
  }

  /** Returns the answer, unless the call has failed or was refused. */
  default Optional<Answer> answer() {
    return this instanceof Answered(StorageResponse.Succeeded succeeded)
        ? Optional.of(succeeded.answer())
        : Optional.empty();
  }

  /** Returns the metadata of a successful answer. */
  default Optional<ReplicaMetadata> metadata() {
    return this instanceof Answered(StorageResponse.Succeeded succeeded)
        ? succeeded.metadata()
        : Optional.empty();
  }

  /** The replica answered, maybe with a refusal. */
  record Answered(StorageResponse response) implements ReplicaReply {}

  record Failed(Reason reason) implements ReplicaReply {}

  enum Reason {
    /** No node of the operator was connected: nothing was sent. */
    UNREACHABLE,
    /** No reply came in time; the replica may have executed the request. */
    TIMED_OUT,
    /** The call was reset or its connection lost; the replica may have executed the request. */
    BROKEN
  }

  /** Returns whether the replica has stored a write, or committed a key's log. */
  default boolean isStored() {
    return isDone()
        || (this instanceof Answered(var response) && response.equals(ReplicaMessages.COMMITTED));
  }

  /** Returns the replica's vote on an accept request. */
  default Optional<ReplicaMetadata.Vote> vote() {
    return metadata().orElse(null) instanceof ReplicaMetadata.Vote vote
        ? Optional.of(vote)
        : Optional.empty();
  }
}
