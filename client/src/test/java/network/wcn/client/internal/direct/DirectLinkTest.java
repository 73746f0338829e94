package network.wcn.client.internal.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import network.wcn.client.ClientNode;
import network.wcn.client.internal.Nodes;
import network.wcn.client.internal.auth.AccessToken;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.auth.AuthRefusal;
import network.wcn.domain.identity.Namespace;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.json.ApiError;
import network.wcn.wire.json.ApiResult;
import network.wcn.wire.storage.DirectCodec;
import network.wcn.wire.storage.Welcome;
import org.junit.jupiter.api.Test;

/**
 * Checks when a client connects to a node's direct API, and says hello. The test moves the time.
 */
class DirectLinkTest {
  private static final Namespace PRIVATE = Namespace.ofKey(SecretKey.random().publicKey());
  private static final AccessToken TOKEN = new AccessToken("token", Set.of(PRIVATE));
  private static final ClientNode NODE = ClientNode.of(SecretKey.random().peerId(), "127.0.0.1", 1);

  private final List<Connection> dialled = new ArrayList<>();
  private final Deque<CallOutcome> hellos = new ArrayDeque<>();
  private final List<AccessToken> refusedTokens = new ArrayList<>();
  private Optional<LinkException> refusal = Optional.empty();
  private long nowNanos;
  private final DirectLink link =
      new DirectLink(NODE, this::dial, (_, _, _) -> true, refusedTokens::add, () -> nowNanos);

  private RpcLink dial() {
    dialled.add(new Connection());
    return dialled.getLast();
  }

  /** Lets time pass, and then the link do what is due: connect, and say hello. */
  private void passSeconds(long seconds) {
    nowNanos += Duration.ofSeconds(seconds).toNanos();
    link.maintain(TOKEN);
    link.maintain(TOKEN);
  }

  private void welcome(boolean mustReconnect) {
    Welcome welcome = new Welcome(OptionalLong.of(1), mustReconnect);
    hellos.remove().answered(DirectCodec.encodeWelcome(new ApiResult.Ok<>(welcome)));
  }

  private void refuseToken() {
    ApiError error = new ApiError(AuthRefusal.TOKEN_ISSUER.code(), Optional.empty());
    hellos.remove().answered(DirectCodec.encodeWelcome(new ApiResult.Err<>(error)));
  }

  private boolean isReady() {
    return link.isReady(Optional.of(PRIVATE));
  }

  @Test
  void aLinkServesTheNamespacesOfItsTokenOnceTheNodeHasAcceptedIt() {
    passSeconds(0);
    assertFalse(isReady());

    welcome(false);

    assertTrue(isReady());
    assertFalse(link.isReady(Optional.of(Namespace.SHARED)));
  }

  @Test
  void anUnknownClientConnectsAgainAfterItsTokenHasAdmittedIt() {
    passSeconds(0);
    welcome(true);
    assertFalse(isReady());

    passSeconds(0);
    welcome(false);

    assertEquals(2, dialled.size());
    assertTrue(isReady());
  }

  @Test
  void aHelloWithoutAnAnswerDoesNotEndAConnectionThatServes() {
    passSeconds(0);
    welcome(false);
    passSeconds(30);

    hellos.remove().failed(new LinkException(LinkException.Kind.TIMEOUT, "busy"));

    assertTrue(isReady());
  }

  @Test
  void aRefusedTokenIsReportedAndTriedAgainLessAndLessOften() {
    passSeconds(0);
    refuseToken();
    passSeconds(1);
    refuseToken();
    passSeconds(1);
    assertEquals(0, hellos.size());

    passSeconds(1);

    assertEquals(1, hellos.size());
    assertEquals(List.of(TOKEN, TOKEN), refusedTokens);
  }

  @Test
  void aNodeWithoutTheApiIsAskedAgainAfterHalfAMinute() {
    refusal = Optional.of(new LinkException(LinkException.Kind.UNKNOWN_API, "the reference"));
    passSeconds(0);
    passSeconds(29);
    assertTrue(link.isUnsupported());
    assertEquals(1, dialled.size());

    refusal = Optional.empty();
    passSeconds(1);
    welcome(false);

    assertFalse(link.isUnsupported());
    assertTrue(isReady());
  }

  /** Opens at once, unless the node refuses. */
  private final class Connection implements RpcLink {
    private boolean isClosed;

    @Override
    public LinkTarget target() {
      return Nodes.direct(NODE);
    }

    @Override
    public boolean isOpen() {
      return !isClosed && refusal.isEmpty();
    }

    @Override
    public Optional<LinkException> lastFailure() {
      return refusal;
    }

    @Override
    public void call(RpcMethod method, Bytes request, Deadline deadline, CallOutcome outcome) {
      assertEquals(Optional.of(TOKEN.text()), DirectCodec.decodeHello(request));
      hellos.add(outcome);
    }

    @Override
    public FrameStream open(RpcMethod method, Deadline deadline) {
      throw new UnsupportedOperationException("the direct API has no streams");
    }

    @Override
    public boolean awaitOpen(Deadline deadline) {
      return isOpen();
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }
}
