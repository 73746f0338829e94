package network.wcn.adapter.quic.udp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which first packets a server answers (RFC 9000 sections 6.1 and 17.2). */
class ServerPortTest extends RpcFixture {
  private static final int ID_SIZE_OFFSET = 5;
  private static final int LEGAL_ID_BYTES = 20;
  private static final int TAG_BYTES = 16;
  private static final byte[] NO_TOKEN = {};

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    return QuicLibrary.NETTY.open(QuicSettings.of(identity));
  }

  @ParameterizedTest
  @CsvSource({"0, 8, 8", "1, 21, 8", "1, 8, 21"})
  void versionNegotiationAndOverlongIdsGetNoAnswer(int version, int serverIdSize, int clientIdSize)
      throws IOException {
    try (DatagramSocket client = connectToNewServer()) {
      client.send(initial(version, serverIdSize, clientIdSize, NO_TOKEN));
      client.send(initial(1, LEGAL_ID_BYTES, LEGAL_ID_BYTES, NO_TOKEN));

      assertEquals(LEGAL_ID_BYTES, receive(client)[ID_SIZE_OFFSET]);
    }
  }

  @Test
  void aRestartedServerSendsNoSecondRetryPacketWhichWouldKeepTheClientWaiting() throws IOException {
    byte[] tokenOfEarlierServer;
    try (DatagramSocket client = connectToNewServer()) {
      client.send(initial(1, Route.ID_BYTES, Route.ID_BYTES, NO_TOKEN));
      byte[] retry = receive(client);
      int tokenOffset = ID_SIZE_OFFSET + 2 * (1 + Route.ID_BYTES);
      tokenOfEarlierServer = Arrays.copyOfRange(retry, tokenOffset, retry.length - TAG_BYTES);
    }

    try (DatagramSocket client = connectToNewServer()) {
      client.send(initial(1, Route.ID_BYTES, Route.ID_BYTES, tokenOfEarlierServer));
      client.send(initial(1, LEGAL_ID_BYTES, LEGAL_ID_BYTES, NO_TOKEN));

      assertEquals(LEGAL_ID_BYTES, receive(client)[ID_SIZE_OFFSET]);
    }
  }

  @Test
  void aTokenThatAnotherImplementationIssuedForLaterUseGetsARetryPacket() throws IOException {
    try (DatagramSocket client = connectToNewServer()) {
      client.send(initial(1, Route.ID_BYTES, Route.ID_BYTES, new byte[40]));

      assertEquals(Route.ID_BYTES, receive(client)[ID_SIZE_OFFSET]);
    }
  }

  private DatagramSocket connectToNewServer() throws IOException {
    DatagramSocket client = new DatagramSocket();
    client.connect(address(serve(TestService.database()).port()));
    client.setSoTimeout((int) LONG.toMillis());
    return client;
  }

  private static byte[] receive(DatagramSocket client) throws IOException {
    byte[] bytes = new byte[QuicEngine.MIN_PACKET_BYTES];
    DatagramPacket packet = new DatagramPacket(bytes, bytes.length);
    client.receive(packet);
    return Arrays.copyOf(bytes, packet.getLength());
  }

  private static DatagramPacket initial(
      int version, int serverIdSize, int clientIdSize, byte[] token) {
    ByteBuffer packet = ByteBuffer.allocate(QuicEngine.MIN_PACKET_BYTES);
    packet.put((byte) 0xc0).putInt(version);
    packet.put((byte) serverIdSize).put(new byte[serverIdSize]);
    packet.put((byte) clientIdSize).put(new byte[clientIdSize]);
    packet.put((byte) token.length).put(token);
    return new DatagramPacket(packet.array(), packet.capacity());
  }
}
