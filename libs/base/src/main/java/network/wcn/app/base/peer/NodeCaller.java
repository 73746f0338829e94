package network.wcn.app.base.peer;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.ClusterMethod;
import network.wcn.domain.api.MetricsMethod;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.json.ApiError;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.ClusterJson;
import network.wcn.wire.json.MetricsJson;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks a server for its metrics or its view. Each question opens its own connection. Methods block,
 * for use by virtual threads.
 */
public record NodeCaller(RpcTransport transport, LinkSettings settings, NodeAddresses addresses) {
  /** How many questions should be under way at the same time. */
  public static final int MAX_CONCURRENT = 1_000;

  private static final Logger log = LoggerFactory.getLogger(NodeCaller.class);

  private interface Question<T> {
    ApiResult<T> ask(RpcLink link) throws InterruptedException;
  }

  /** Returns what a node says about {@code what}, a name of {@link MetricsJson}. */
  public ApiResult<String> metrics(NodeEndpoint node, String what, Deadline deadline) {
    return metrics(addresses.secondary(node, Api.METRICS), what, deadline);
  }

  /** Returns the same of any server. */
  public ApiResult<String> metrics(LinkTarget server, String what, Deadline deadline) {
    Bytes request = MetricsJson.REQUEST.encode(what);
    return ask(
        server,
        deadline,
        "the metrics were not fetched: ",
        link ->
            MetricsJson.RESPONSE.decode(
                link.callAndWait(MetricsMethod.GET_METRICS, request, deadline)));
  }

  /** Returns the view that a node serves from; nothing unless it tells that in time. */
  public Optional<ContractView> view(NodeEndpoint node, Deadline deadline) {
    Bytes request = ClusterJson.VIEW_REQUEST.encode("");
    ApiResult<ContractView> answer =
        ask(
            addresses.primary(node, Api.CLUSTER),
            deadline,
            "the view was not fetched: ",
            link ->
                ClusterJson.VIEW.decode(
                    link.callAndWait(ClusterMethod.GET_CLUSTER_VIEW, request, deadline)));
    return answer instanceof ApiResult.Ok<ContractView>(ContractView view)
        ? Optional.of(view)
        : Optional.empty();
  }

  private <T> ApiResult<T> ask(
      LinkTarget server, Deadline deadline, String failure, Question<T> question) {
    String cause;
    try (RpcLink link = transport.dial(server, settings)) {
      if (link.awaitOpen(deadline)) {
        return question.ask(link);
      }
      cause = "connection timed out";
    } catch (LinkException | MalformedMessageException | IllegalArgumentException e) {
      log.atDebug()
          .addKeyValue("server", server.peer())
          .setCause(e)
          .log("A server did not respond");
      cause = e.getClass().getSimpleName();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      cause = "interrupted";
    }
    return new ApiResult.Err<>(ApiError.internal(failure + cause));
  }
}
