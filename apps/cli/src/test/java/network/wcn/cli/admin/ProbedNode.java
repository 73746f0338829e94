package network.wcn.cli.admin;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import network.wcn.client.wiring.QuicTransports;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.ClusterMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.Ipv4Address;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.release.FeatureList;
import network.wcn.domain.release.Release;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.PeerClass;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.ClusterJson;

/** A node on the loopback address that answers only what the owner's commands ask. */
final class ProbedNode implements RpcService, AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int LIMIT = 1_000;

  private final SecretKey key = SecretKey.random();
  private final RpcTransport transport = QuicTransports.open(key);
  private volatile List<String> features;
  private final AtomicInteger unsettledReplies = new AtomicInteger();
  private final int port;
  private volatile Supplier<ContractView> view;

  /** A node without features behaves like the reference, which does not know the request. */
  ProbedNode(Supplier<ContractView> view, String... features) {
    this.view = view;
    this.features = List.of(features);
    ServerSettings settings =
        new ServerSettings(
            "primary", 0, TIMEOUT, LIMIT, LIMIT, LIMIT, LIMIT, TIMEOUT, Priority.HIGH);
    port =
        transport
            .serve(settings.withAddress(InetAddress.getLoopbackAddress()), List.of(this))
            .port();
  }

  NodeEndpoint endpoint() {
    return new NodeEndpoint(
        key.peerId(), Ipv4Address.parse("127.0.0.1"), Optional.empty(), port, port);
  }

  void upgradeTo(Release release) {
    features = FeatureList.of(release, Optional.of(release));
  }

  /** Reports a database that is still repairing, in the next {@code count} replies. */
  void stayUnsettledFor(int count) {
    unsettledReplies.set(count);
  }

  int unsettledRepliesLeft() {
    return unsettledReplies.get();
  }

  /** Serves from the present view from now on, whatever the contract says later. */
  void keepView() {
    ContractView last = view.get();
    view = () -> last;
  }

  @Override
  public Api api() {
    return Api.CLUSTER;
  }

  @Override
  public Admission admit(PeerId peer, InetAddress address) {
    return new Admission.Accepted(PeerClass.CLIENT);
  }

  @Override
  public void serve(InboundCall call) {
    if (call.method().equals(ClusterMethod.GET_CLUSTER_VIEW)) {
      call.answer(ClusterJson.VIEW.encode(new ApiResult.Ok<>(view.get())));
    } else if (!features.isEmpty()) {
      List<String> listed = new ArrayList<>(features);
      if (unsettledReplies.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
        listed.add(FeatureList.UNSETTLED);
      }
      call.answer(ClusterJson.FEATURES.encode(listed));
    } else {
      call.fail();
    }
  }

  @Override
  public void close() {
    transport.close();
  }
}
