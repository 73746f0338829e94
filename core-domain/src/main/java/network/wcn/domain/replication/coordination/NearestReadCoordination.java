package network.wcn.domain.replication.coordination;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.quorum.ReadPlan;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.ReplicaMetadata.OfKey;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.routing.NearestRead;

/**
 * Answers a read from one replica, which {@link NearestRead} has allowed. If that replica fails or
 * is slow, a majority answers instead.
 *
 * <p>A replica is not told of a missed write if its coordinator crashes. So the read plan
 * occasionally selects all replicas. Such a read is repeated on all of them after the client has
 * its answer, which repairs the records that are read often.
 */
public final class NearestReadCoordination extends ParentCoordination {
  private static final Duration FALLBACK_DELAY = Duration.ofMillis(250);

  private final Operation read;
  private final int replica;
  private final Supplier<Coordination> majorityRead;

  private boolean hasAskedMajority;

  public NearestReadCoordination(
      Operation read,
      int replica,
      CoordinationContext context,
      Supplier<Coordination> majorityRead) {
    super(context);
    this.read = read;
    this.replica = replica;
    this.majorityRead = majorityRead;
  }

  @Override
  protected void askFirst() {
    ReplicaRequest request =
        switch (read) {
          // Without a trailer, the page would have the limits of the reference.
          case Operation.HScan scan ->
              new ReplicaRequest.Read(
                  scan,
                  Optional.of(
                      new RequestTrailer.Read(
                          Detail.FULL,
                          context.nowUnixMillis() / 1_000,
                          RequestTrailer.Scope.LIVE)));
          case Operation.Read plain -> calls.plainRequest(plain);
          case Operation.ReadKey(var selection) ->
              new ReplicaRequest.ReadKey(selection, Detail.FULL, context.nowUnixMillis());
          default -> throw new IllegalArgumentException("one replica cannot answer " + read);
        };
    int round = calls.newRound();
    calls.ask(replica, round, request);
    calls.wakeAfter(round, FALLBACK_DELAY);
  }

  @Override
  protected void onReply(PendingCalls.Pending call, ReplicaReply reply) {
    // Once the majority read has begun, ignore the nearest replica's reply. Answering the client
    // with it would cancel the timers that the majority read needs.
    if (nested.onReply(call, reply) || hasAskedMajority || calls.isAnswered()) {
      return;
    }
    Optional<Answer> answer = answerIn(reply);
    answer.map(StorageResponse::of).ifPresent(calls::answer);
    if (answer.isEmpty() || isReadRepairDue()) {
      askMajority();
    }
  }

  private Optional<Answer> answerIn(ReplicaReply reply) {
    if (!(reply
        instanceof ReplicaReply.Answered(StorageResponse.Succeeded(var answer, var metadata)))) {
      return Optional.empty();
    }
    if (!(read instanceof Operation.ReadKey(var selection))) {
      return Optional.of(answer);
    }
    if (metadata.orElse(null) instanceof OfKey key
        && !selection.hasStamp()
        && key.view().covers(selection)
        && key.view().servesAt(key.clockUnixMillis())
        && key.log().holds() != LogStatus.Holds.SOME) {
      return Optional.of(new Answer.Snapshot(key.view().snapshotAt(key.clockUnixMillis())));
    }
    return Optional.empty();
  }

  private boolean isReadRepairDue() {
    ReadPlan plan = context.plan();
    boolean contactsAll = plan.first() == plan.order().size();
    return contactsAll
        && plan.order().size() > 1
        && read instanceof Operation.Read
        && !context.isOverloaded();
  }

  @Override
  protected void wakeUp(int timerId) {
    if (!nested.wakeUp(timerId) && !hasAskedMajority && !calls.isAnswered()) {
      askMajority();
    }
  }

  private void askMajority() {
    hasAskedMajority = true;
    nested.begin(majorityRead.get(), calls::answer);
  }
}
