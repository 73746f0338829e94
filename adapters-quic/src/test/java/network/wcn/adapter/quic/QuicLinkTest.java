package network.wcn.adapter.quic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.domain.api.Api;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks when a client gives up an attempt to connect, and tries again. */
@SuppressWarnings("NullAway.Init") // Each test begins with a link.
class QuicLinkTest {
  private static final Duration SILENCE = Duration.ofSeconds(2);
  private static final Duration PAUSE = Duration.ofMillis(500);

  private final SecretKey key = SecretKey.random();
  private QuicTransport transport;
  private final FakeStack stack = new FakeStack();
  private final AtomicLong heldUpNanos = new AtomicLong();

  @BeforeEach
  void dial() {
    QuicSettings settings =
        new QuicSettings(
            key,
            true,
            1_000_000,
            false,
            Metrics.none(),
            () -> stack.ticker().nanos() + heldUpNanos.get());
    LinkTarget target =
        new LinkTarget(
            key.peerId(), new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), Api.DATABASE);
    transport = new QuicTransport(settings, stack);
    transport.dial(target, new LinkSettings(SILENCE, PAUSE, 10, SILENCE, Priority.HIGH));
    stack.advance(Duration.ZERO);
  }

  @Test
  void aSilentPeerIsTriedAgain() {
    assertEquals(1, stack.connecting().size());

    stack.advance(SILENCE.multipliedBy(2));

    assertEquals(2, stack.connecting().size());
  }

  @Test
  void aNodeThatShowsItselfIsDialledWithoutAPause() {
    stack.connecting().getLast().closed(new LinkException(LinkException.Kind.CONNECTION, "down"));

    transport.reconnectTo(key.peerId());
    assertEquals(2, stack.connecting().size());

    stack.advance(PAUSE);
    assertEquals(2, stack.connecting().size(), "the pause's end begins no further attempt");
  }

  @Test
  void aSlowPeerHasTimeWhileItsPacketsCome() {
    for (int i = 0; i < 9; i++) {
      stack.advance(SILENCE.minusMillis(500));
      stack.connecting().getLast().onPacket();
    }
    assertEquals(1, stack.connecting().size());

    for (int i = 0; i < 9; i++) {
      stack.advance(SILENCE.minusMillis(500));
      stack.connecting().getLast().onPacket();
    }
    assertEquals(2, stack.connecting().size(), "not for ever");
  }

  @Test
  void anAttemptSurvivesThatThisProcessWasHeldUp() {
    heldUpNanos.addAndGet(Duration.ofMinutes(1).toNanos());
    stack.advance(SILENCE.dividedBy(2));

    assertEquals(1, stack.connecting().size());
  }
}
