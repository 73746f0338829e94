package network.wcn.adapter.quic.kwik;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.SplittableRandom;
import network.wcn.adapter.quic.QuicStack;
import network.wcn.adapter.quic.udp.Route;
import network.wcn.harness.Extended;
import network.wcn.harness.Seeds;
import network.wcn.port.rpc.Priority;
import network.wcn.tck.process.TestTier;
import network.wcn.wire.handshake.IssuedCertificate;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import tech.kwik.core.common.EncryptionLevel;

/**
 * Checks that random QUIC frames are read or refused, and do not use up the memory.
 *
 * <p>{@code -Dwcn.fuzz.rounds=N} and {@code -Dwcn.seed=N} try more and others.
 */
@Extended
class FrameFuzzIT {
  private static final long SEED = Seeds.first(20_260_211);
  private static final int ROUNDS =
      Integer.getInteger("wcn.fuzz.rounds", TestTier.size(4_000, 20_000));
  private static final int MAX_PAYLOAD_BYTES = 60;
  private static final int FRAME_TYPES = 0x20;
  private static final IssuedCertificate CERTIFICATE = IssuedCertificate.issue(SecretKey.random());

  @Test
  void noFramesHarmTheProcess() {
    SplittableRandom random = new SplittableRandom(SEED);
    KwikConnection connection = connection();
    int refused = 0;
    for (int round = 0; round < ROUNDS; round++) {
      if (connection.end().isPresent()) {
        connection = connection(); // The frames have closed the old one.
      }
      byte[] payload = new byte[1 + random.nextInt(MAX_PAYLOAD_BYTES)];
      random.nextBytes(payload);
      payload[0] = (byte) random.nextInt(FRAME_TYPES);
      connection.receiveFrames(ByteBuffer.wrap(payload), connection.space(EncryptionLevel.App), 0);
      refused += connection.end().isPresent() ? 1 : 0;
    }

    assertTrue(refused > 0 && refused < ROUNDS, refused + " of " + ROUNDS + " refused");
  }

  @Test
  void noDatagramOfAnybodyEndsAConnection() {
    SplittableRandom random = new SplittableRandom(SEED);
    KwikConnection connection = connection();
    for (int round = 0; round < ROUNDS; round++) {
      byte[] datagram = new byte[1 + random.nextInt(MAX_PAYLOAD_BYTES)];
      for (int i = 0; i < datagram.length; i++) {
        // Small numbers make lengths that fit.
        datagram[i] = (byte) random.nextInt(i == 0 || random.nextInt(8) == 0 ? 256 : 4);
      }
      connection.receive(ByteBuffer.wrap(datagram), connection.peer());
    }

    assertTrue(connection.end().isEmpty());
  }

  private static KwikConnection connection() {
    InetSocketAddress nowhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 9);
    return new KwikConnection(
        CERTIFICATE,
        new QuicStack.Parameters(Priority.HIGH, 100, 1 << 20, Duration.ofSeconds(30)),
        Route.to(nowhere, nowhere),
        () -> 0);
  }
}
