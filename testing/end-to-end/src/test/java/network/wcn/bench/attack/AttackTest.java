package network.wcn.bench.attack;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.ClusterMethod;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.InboundStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.PeerClass;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcService;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;

/**
 * Checks that a server answers its client while unknown peers attack. A small version of {@link
 * AttackIT}.
 */
class AttackTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Bytes VIEW = Bytes.wrap(new byte[5_000]);
  private static final SecretKey SERVER = SecretKey.random();
  private static final SecretKey CLIENT = SecretKey.random();
  private static final int ATTACKERS = 24;

  /** Serves views and streams of events to everybody, and knows one client. */
  private static final class Views implements RpcService {
    @Override
    public Api api() {
      return Api.CLUSTER;
    }

    @Override
    public Admission admit(PeerId peer, InetAddress address) {
      return new Admission.Accepted(
          peer.equals(CLIENT.peerId()) ? PeerClass.CLIENT : PeerClass.UNKNOWN);
    }

    @Override
    public void serve(InboundCall call) {
      call.answer(VIEW);
    }

    @Override
    public void serveStream(InboundStream stream) {
      try (FrameStream frames = stream.frames()) {
        while (frames.canSend()) {
          frames.send(VIEW);
        }
      } catch (LinkException _) {
        // The attacker has left, or was sent away.
      }
    }
  }

  /** Asks until there is an answer, as clients do: on a busy machine a link may be lost. */
  private static Bytes ask(RpcLink node) {
    return await()
        .ignoreException(LinkException.class)
        .until(
            () -> {
              Deadline deadline = Deadline.after(Ticker.system(), LONG);
              assertTrue(node.awaitOpen(deadline), "the client cannot connect");
              return node.callAndWait(ClusterMethod.GET_CLUSTER_VIEW, Bytes.utf8("null"), deadline);
            },
            _ -> true);
  }

  @Test
  void aClientIsServedWhileUnknownPeersAttack() throws Exception {
    ServerSettings settings =
        new ServerSettings("primary", 0, LONG, 2000, 1000, 1000, 10_000, LONG, Priority.HIGH);
    try (RpcTransport server = QuicLibrary.chosen().open(QuicSettings.of(SERVER));
        RpcTransport client = QuicLibrary.chosen().open(QuicSettings.of(CLIENT))) {
      InetSocketAddress address =
          new InetSocketAddress(
              InetAddress.getLoopbackAddress(),
              server.serve(settings, List.of(new Views())).port());
      RpcLink node =
          client.dial(
              new LinkTarget(SERVER.peerId(), address, Api.CLUSTER),
              new LinkSettings(LONG, Duration.ofMillis(100), 10, LONG, Priority.HIGH));

      try (Attackers attackers = new Attackers(ATTACKERS, List.of(address))) {
        while (attackers.connectionCount() < ATTACKERS / 2) {
          assertEquals(VIEW, ask(node));
        }
        for (int i = 0; i < 200; i++) {
          assertEquals(VIEW, ask(node));
        }
      }
    }
  }
}
