package network.wcn.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.client.internal.Addresses;
import network.wcn.client.internal.NodeFailures;
import network.wcn.client.internal.cluster.ClusterReader;
import network.wcn.client.wiring.QuicTransports;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.onchain.PrivateSettings;

/**
 * Checks single nodes, for example before a migration: whether they answer, have the listed
 * identity, and know the current view. Thread-safe.
 *
 * @see "docs/internals/protocol.md#cluster-api"
 */
public final class NodeProbe implements AutoCloseable {
  private static final LinkSettings SETTINGS =
      new LinkSettings(
          Duration.ofSeconds(2), Duration.ofMillis(500), 4, Duration.ofSeconds(5), Priority.HIGH);

  private final RpcTransport transport;
  private final Ticker ticker = Ticker.system();

  private final Map<PeerId, String> hostNames;

  private NodeProbe(Map<PeerId, String> hostNames) {
    this.transport = Addresses.resolving(QuicTransports.open(SecretKey.random()));
    this.hostNames = hostNames;
  }

  /** Returns a probe with a random identity. */
  public static NodeProbe open() {
    return new NodeProbe(Map.of());
  }

  /** Returns a probe that finds nodes by their host names, where {@code view} gives them one. */
  public static NodeProbe open(ContractView view) {
    return new NodeProbe(PrivateSettings.in(view).hostNames());
  }

  /**
   * Returns a node's current cluster view, blocking until it arrives.
   *
   * @param timeout for connecting and answering together
   * @throws LinkException if the node cannot be reached in that time, has another identity or gives
   *     a malformed answer
   */
  public ContractView view(NodeEndpoint node, Duration timeout) throws InterruptedException {
    return viewOf(locate(node), timeout);
  }

  /** Like {@link #view}, for a node that is given by its address and peer ID. */
  public ContractView viewOf(ClientNode node, Duration timeout) throws InterruptedException {
    return call(node, timeout, ClusterReader::view);
  }

  /**
   * Returns the optional features that a node supports, such as {@code placement}; blocks. A node
   * of the reference implementation has none.
   *
   * @param timeout for connecting and answering together
   * @throws LinkException as {@link #view} does
   */
  public List<String> features(NodeEndpoint node, Duration timeout) throws InterruptedException {
    return call(locate(node), timeout, ClusterReader::features);
  }

  private interface Request<T> {
    T send(ClusterReader reader, Deadline deadline) throws InterruptedException;
  }

  private ClientNode locate(NodeEndpoint node) {
    return new ClientNode(Optional.empty(), node.peerId(), Addresses.of(node, hostNames));
  }

  private <T> T call(ClientNode node, Duration timeout, Request<T> request)
      throws InterruptedException {
    LinkTarget target = new LinkTarget(node.peer(), node.address(), Api.CLUSTER);
    Deadline deadline = Deadline.after(ticker, timeout);
    try (RpcLink link = transport.dial(target, SETTINGS)) {
      if (!link.awaitOpen(deadline)) {

        throw new LinkException(
            LinkException.Kind.CONNECT,
            NodeFailures.of(node, link.lastFailure(), Optional.empty()).message());
      }
      return request.send(new ClusterReader(link), deadline);
    } catch (LinkException e) {
      throw new LinkException(e.kind(), String.valueOf(e.getMessage()), e);
    } catch (MalformedMessageException e) {
      throw new LinkException(LinkException.Kind.CODEC, "malformed response: " + e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    transport.close();
  }
}
