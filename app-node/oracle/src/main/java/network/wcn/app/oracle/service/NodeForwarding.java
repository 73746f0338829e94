package network.wcn.app.oracle.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import network.wcn.app.oracle.service.OperatorCalls.Route;
import network.wcn.app.oracle.settings.ProbeSettings;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.AuthMethod;
import network.wcn.domain.api.DirectMethod;
import network.wcn.domain.audit.AuditedReplica;
import network.wcn.domain.auth.TokenClaims;
import network.wcn.domain.auth.TokenRequest;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.identity.Nonce;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.json.AuthJson;
import network.wcn.wire.storage.DirectCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the calls of hidden audits through another operator's node, using its direct API. To the
 * replica, such a call looks like any client operation that this node coordinates. Unlike a client
 * of a coordinator, the oracle sees each replica's answer. Thread-safe.
 */
final class NodeForwarding implements Forwarding {
  private static final Logger log = LoggerFactory.getLogger(NodeForwarding.class);

  private final OperatorCalls calls;
  private final ListedNodes nodes;
  private final PeerId self;
  private final Duration timeout;
  private final Ticker ticker;

  /**
   * One lock per forwarder's slot, because a connection has only one nonce and one token at a time.
   */
  private final Map<Integer, Lock> locks = new ConcurrentHashMap<>();

  NodeForwarding(OperatorCalls calls, ListedNodes nodes, ProbeSettings settings, Ticker ticker) {
    this.calls = calls;
    this.nodes = nodes;
    this.self = settings.secretKey().peerId();
    this.timeout = settings.timeout();
    this.ticker = ticker;
  }

  @Override
  public boolean through(ClusterView view, int forwarder, SecretKey owner, Predicate<Replicas> work)
      throws InterruptedException {
    List<NodeEndpoint> candidates = new ArrayList<>();
    view.operator(forwarder)
        .ifPresent(operator -> candidates.addAll(nodes.of(view, operator.id())));
    Collections.shuffle(candidates);
    Lock lock = locks.computeIfAbsent(forwarder, _ -> new ReentrantLock(true));
    if (!lock.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
      return false;
    }
    try {
      Deadline deadline = newDeadline();
      for (NodeEndpoint node : candidates) {
        Optional<RpcLink> direct = openNamespace(node, owner, deadline);
        if (direct.isPresent()) {
          return work.test(new ThroughNode(view, forwarder, direct.get()));
        }
      }
      return false;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Authenticates for the private namespace of {@code owner}, and returns the direct link. The
   * token comes from the same node, so no other operator learns whose namespace it is.
   */
  private Optional<RpcLink> openNamespace(NodeEndpoint node, SecretKey owner, Deadline deadline)
      throws InterruptedException {
    Optional<RpcLink> auth = calls.openLink(node, Api.AUTH);
    Optional<RpcLink> direct = calls.openLink(node, Api.DIRECT);
    if (auth.isEmpty() || direct.isEmpty()) {
      return Optional.empty();
    }
    try {
      Bytes hello = DirectCodec.encodeHello(Optional.of(requestToken(auth.get(), owner, deadline)));
      var _ =
          valueOf(
              DirectCodec.decodeWelcome(
                  direct.get().callAndWait(DirectMethod.HELLO, hello, deadline)));
      return direct;
    } catch (LinkException | MalformedMessageException e) {
      log.atInfo()
          .addKeyValue("node", node.peerId())
          .addKeyValue("reason", e.getMessage())
          .log("A node did not open the namespace of a hidden audit");
      return Optional.empty();
    }
  }

  private String requestToken(RpcLink auth, SecretKey owner, Deadline deadline)
      throws InterruptedException {
    Nonce nonce =
        valueOf(
            AuthJson.NONCE.decode(
                auth.callAndWait(AuthMethod.CREATE_NONCE, Bytes.utf8("{}"), deadline)));
    Bytes request =
        AuthJson.TOKEN_REQUEST.encode(
            new TokenRequest(
                TokenClaims.STORAGE, Optional.empty(), List.of(nonce.prove(owner, self))));
    return valueOf(
            AuthJson.TOKEN.decode(auth.callAndWait(AuthMethod.CREATE_TOKEN, request, deadline)))
        .text();
  }

  private static <T> T valueOf(ApiResult<T> result) {
    return switch (result) {
      case ApiResult.Ok<T>(T value) -> value;
      case ApiResult.Err<T>(var error) ->
          throw new LinkException(
              LinkException.Kind.REJECTED, error.message().orElse("no reason given"));
    };
  }

  private Deadline newDeadline() {
    return Deadline.after(ticker, timeout);
  }

  private final class ThroughNode implements Replicas {
    private final ClusterView view;
    private final int forwarder;
    private final RpcLink link;

    ThroughNode(ClusterView view, int forwarder, RpcLink link) {
      this.view = view;
      this.forwarder = forwarder;
      this.link = link;
    }

    @Override
    public Set<Integer> write(Operation.Write write) {
      Set<Integer> slots = AuditedReplica.recipients(view, ShardId.of(write.key()));
      return slots.stream()
          .gather(
              Gatherers.mapConcurrent(
                  slots.size(),
                  slot -> Map.entry(slot, calls.write(view, routeTo(slot), write, newDeadline()))))
          .filter(Map.Entry::getValue)
          .map(Map.Entry::getKey)
          .collect(Collectors.toSet());
    }

    @Override
    public Optional<StorageResponse.Succeeded> read(int slot, RecordKey key) {
      return calls.read(view, routeTo(slot), key, newDeadline());
    }

    private Route routeTo(int slot) {
      return new Route(link, view.operator(slot).orElseThrow().id(), OptionalInt.of(forwarder));
    }
  }
}
