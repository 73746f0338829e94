package network.wcn.adapter.quic.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import network.wcn.adapter.quic.BytesChunk;
import network.wcn.adapter.quic.OpenAcceptor;
import network.wcn.adapter.quic.QuicConnection;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.QuicStack;
import network.wcn.adapter.quic.QuicStream;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.rpc.RecordedOutcome;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.wire.handshake.FrameHeader;
import network.wcn.wire.handshake.HandshakeSuffix;
import network.wcn.wire.handshake.IssuedCertificate;
import network.wcn.wire.handshake.Preamble;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Replays the server's half of recorded conversations to our client. The client must ask what was
 * recorded, and whatever the server says ends the call.
 */
class RecordedAnswerTest extends RpcFixture {
  private final BlockingQueue<Bytes> asked = new LinkedBlockingQueue<>();
  private volatile List<JsonNode> answer = List.of();

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    throw new IllegalStateException("each test opens its own");
  }

  @ParameterizedTest
  @EnumSource
  void aClientAsksAndIsAnsweredAsRecorded(QuicLibrary library) throws Exception {
    QuicSettings settings = QuicSettings.of(CLIENT_KEY).withSharedStreams(false);
    QuicStack.Parameters parameters = new QuicStack.Parameters(Priority.HIGH, 100, 1 << 20, LONG);
    try (NettyStack server = new NettyStack(IssuedCertificate.issue(SERVER_KEY));
        RpcTransport client = library.open(settings)) {
      QuicStack.ServerSocket socket = server.listen(0, parameters, new Acceptor());
      RpcLink link = client.dial(target(socket.port()), patientLink());
      assertTrue(link.awaitOpen(in(LONG)));
      // The reference ignores what follows the preamble.
      assertEquals(
          Preamble.encode(Api.DATABASE.wireName()), asked.take().slice(0, Preamble.SIZE_BYTES));
      for (JsonNode recorded : RecordedConversationTest.calls(11).toList()) {
        assertConversation(recorded, link);
      }
      socket.close();
    }
  }

  private void assertConversation(JsonNode recorded, RpcLink link) throws InterruptedException {
    String name = recorded.path("name").asText();
    Bytes request = RecordedConversationTest.saidBy("client", recorded);
    answer =
        recorded
            .required("stream")
            .valueStream()
            .filter(event -> event.path("from").asText().equals("server"))
            .toList();
    RpcMethod method = Api.DATABASE.method(request.at(0)).orElseThrow();
    Duration limit = answer.isEmpty() ? SHORT : LONG;

    RecordedOutcome heard = call(link, method, request.slice(5, request.size()), limit);

    assertEquals(request, asked.take(), name);
    Bytes said = RecordedConversationTest.saidBy("server", recorded);
    int size = said.size() < 4 ? Integer.MAX_VALUE : ByteBuffer.wrap(said.toArray()).getInt();
    if (size <= said.size() - FrameHeader.SIZE_BYTES) {
      assertEquals(said.slice(4, 4 + size), heard.answer(), name);
    } else {
      assertNotNull(heard.fault(), name);
    }
  }

  /** Accepts everybody, and says on each stream what was recorded. */
  private final class Acceptor implements OpenAcceptor, QuicConnection.Listener {
    @Override
    public QuicConnection.Listener accept(QuicConnection connection, InetAddress address) {
      return this;
    }

    @Override
    public void opened(Bytes certificate) {}

    @Override
    public void streamOpened(QuicStream stream) {
      stream.start(new Reader(stream));
    }

    @Override
    public void closed(LinkException cause) {}
  }

  private final class Reader implements QuicStream.Listener {
    private final QuicStream stream;
    private Bytes heard = Bytes.empty();

    Reader(QuicStream stream) {
      this.stream = stream;
    }

    @Override
    public void received(ByteBuffer in) {
      heard = heard.concat(Bytes.of(in));
      if (stream.id() == 0
          && heard.size() == Preamble.SIZE_BYTES + HandshakeSuffix.MAX_SIZE_BYTES) {
        asked.add(heard);
        stream.write(new BytesChunk(Bytes.fromHex("00000000")));
      }
    }

    @Override
    public void finished() {
      if (stream.id() == 0) {
        return;
      }
      asked.add(heard);
      answer.forEach(this::say);
    }

    private void say(JsonNode event) {
      if (event.has("bytes")) {
        stream.write(new BytesChunk(Bytes.fromHex(event.path("bytes").asText())));
      } else if (event.has("fin")) {
        stream.finish();
      } else {
        stream.reset();
      }
    }

    @Override
    public void broken(Throwable cause) {}

    @Override
    public void closed() {}
  }
}
