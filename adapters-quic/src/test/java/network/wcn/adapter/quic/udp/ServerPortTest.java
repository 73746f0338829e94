package network.wcn.adapter.quic.udp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.ByteBuffer;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which first packets a server answers (RFC 9000 sections 6.1 and 17.2). */
class ServerPortTest extends RpcFixture {
  private static final int ID_SIZE_OFFSET = 5;
  private static final int LEGAL_ID_BYTES = 20;

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    return QuicLibrary.NETTY.open(QuicSettings.of(identity));
  }

  @ParameterizedTest
  @CsvSource({"0, 8, 8", "1, 21, 8", "1, 8, 21"})
  void versionNegotiationAndOverlongIdsGetNoAnswer(int version, int serverIdSize, int clientIdSize)
      throws IOException {
    try (DatagramSocket client = new DatagramSocket()) {
      client.connect(address(serve(TestService.database()).port()));
      client.setSoTimeout((int) LONG.toMillis());

      client.send(initial(version, serverIdSize, clientIdSize));
      client.send(initial(1, LEGAL_ID_BYTES, LEGAL_ID_BYTES));

      byte[] firstAnswer = new byte[QuicEngine.MIN_PACKET_BYTES];
      client.receive(new DatagramPacket(firstAnswer, firstAnswer.length));
      assertEquals(LEGAL_ID_BYTES, firstAnswer[ID_SIZE_OFFSET]);
    }
  }

  private static DatagramPacket initial(int version, int serverIdSize, int clientIdSize) {
    ByteBuffer packet = ByteBuffer.allocate(QuicEngine.MIN_PACKET_BYTES);
    packet.put((byte) 0xc0).putInt(version);
    packet.put((byte) serverIdSize).put(new byte[serverIdSize]);
    packet.put((byte) clientIdSize).put(new byte[clientIdSize]);
    return new DatagramPacket(packet.array(), packet.capacity());
  }
}
