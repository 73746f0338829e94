package network.wcn.app.node.service.repair;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import network.wcn.app.node.service.instance.OwnershipCheckSender;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.storage.RepairCodec;

/** Sends the requests of full repair. */
public final class RepairCalls {
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private RepairCalls() {}

  /**
   * Sends a request to a database, directly or through its node, and blocks until there is a reply
   * or a failure.
   */
  public static RepairReply ask(RpcLink link, RepairRequest request, Ticker ticker) {
    return ask(link, request, Deadline.after(ticker, TIMEOUT));
  }

  static RepairReply ask(RpcLink link, RepairRequest request, Deadline deadline) {
    RpcMethod method =
        link.target().api() == Api.DATABASE ? StorageMethod.REPAIR_DATABASE : StorageMethod.REPAIR;
    CompletableFuture<Bytes> answer = new CompletableFuture<>();
    link.call(method, RepairCodec.encodeRequest(request), deadline, CallOutcome.completing(answer));
    try {
      return RepairCodec.decodeReply(answer.get());
    } catch (ExecutionException e) {
      return e.getCause() instanceof LinkException fault
              && OwnershipCheckSender.isUnknownMethod(fault)
          ? new RepairReply.Unsupported()
          : new RepairReply.Failed("it does not answer");
    } catch (MalformedMessageException _) {
      return new RepairReply.Failed("its reply is malformed");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new RepairReply.Failed("interrupted");
    }
  }
}
