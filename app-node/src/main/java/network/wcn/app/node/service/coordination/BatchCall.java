package network.wcn.app.node.service.coordination;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BiConsumer;
import network.wcn.domain.Payload;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.PayloadCall;
import network.wcn.port.time.Deadline;
import network.wcn.wire.storage.StoragePayloads;
import org.jspecify.annotations.Nullable;

/**
 * Serves each part of a client's batch as a separate call, so that limits, quotas and admission
 * control apply to each. The parts run in stages. The response ends before the first part that
 * failed or would exceed the size limit. Thread-safe; never blocks.
 */
final class BatchCall {
  private final InboundCall call;
  private final Operation.Batch batch;
  private final BiConsumer<InboundCall, Operation> coordinator;
  private final AtomicReferenceArray<@Nullable Payload> responses;
  private final AtomicInteger runningCount = new AtomicInteger();
  private final AtomicLong responseBytes = new AtomicLong();

  /** Used only by the thread that ends a stage. */
  private final List<Answer> answers = new ArrayList<>();

  BatchCall(
      InboundCall call, Operation.Batch batch, BiConsumer<InboundCall, Operation> coordinator) {
    this.call = call;
    this.batch = batch;
    this.coordinator = coordinator;
    this.responses = new AtomicReferenceArray<>(batch.parts().size());
  }

  /** Starts the parts of the next stage. The last part to finish ends the stage. */
  void runStage() {
    int first = answers.size();
    int end = first + batch.next(answers).size();
    runningCount.set(end - first);
    for (int index = first; index < end; index++) {
      coordinator.accept(new Part(index), batch.parts().get(index));
    }
  }

  private void endStage(Runnable whenSent) {
    for (Operation part : batch.next(answers)) {
      Payload response = responses.get(answers.size());
      if (response == null
          || !(StoragePayloads.readResponse(part, response)
              instanceof StorageResponse.Succeeded(Answer answer, _))) {
        respond(whenSent);
        return;
      }
      answers.add(answer);
    }
    if (batch.next(answers).isEmpty() || responseBytes.get() > Operation.Batch.MAX_BYTES) {
      respond(whenSent);
    } else {
      whenSent.run();
      runStage();
    }
  }

  private void respond(Runnable whenSent) {
    Payload first = responses.get(0);
    if (first == null) {
      call.fail();
      whenSent.run();
    } else if (answers.size() <= 1 || first.size() > Operation.Batch.MAX_BYTES) {
      call.answer(first, whenSent);
    } else {
      call.answer(StoragePayloads.of(StorageResponse.of(new Answer.Batch(answers))), whenSent);
    }
  }

  private final class Part implements PayloadCall {
    private final int index;

    Part(int index) {
      this.index = index;
    }

    @Override
    public void answer(Payload response, Runnable whenSent) {
      if (responseBytes.addAndGet(response.size()) <= Operation.Batch.MAX_BYTES || index == 0) {
        responses.set(index, response);
      }
      end(whenSent);
    }

    @Override
    public void fail() {
      end(() -> {});
    }

    /**
     * Completes this part. Only the last part of a stage counts against the connection's limit of
     * unsent responses until the response is sent: if earlier parts did so too, they could prevent
     * the last one from starting.
     */
    private void end(Runnable whenSent) {
      if (runningCount.decrementAndGet() == 0) {
        endStage(whenSent);
      } else {
        whenSent.run();
      }
    }

    @Override
    public PeerId peer() {
      return call.peer();
    }

    @Override
    public Object connection() {
      return call.connection();
    }

    @Override
    public RpcMethod method() {
      return call.method();
    }

    @Override
    public Payload payload() {
      return call.payload();
    }

    @Override
    public Deadline deadline() {
      return call.deadline();
    }

    @Override
    public boolean isAbandoned() {
      return call.isAbandoned();
    }
  }
}
