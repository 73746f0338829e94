package network.wcn.adapter.quic.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.handler.codec.quic.QuicConnectionCloseEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.adapter.quic.netty.RawConnection.RawStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.port.rpc.Admission;
import network.wcn.port.rpc.InboundCall;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.handshake.Preamble;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Replays the client's half of recorded conversations to our server, which must answer as recorded.
 * What a request means is not at stake here, so the service knows the answers by heart.
 */
@ParameterizedClass
@EnumSource(QuicLibrary.class)
class RecordedConversationTest extends RpcFixture {
  private final QuicLibrary library;

  RecordedConversationTest(QuicLibrary library) {
    this.library = library;
  }

  private static final Set<String> STREAMED = Set.of("read_data", "write_data");
  private static final Bytes PREAMBLE = Bytes.fromHex("0000000044617461626173650000000000000000");

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    return library.open(QuicSettings.of(identity));
  }

  /** Returns the recorded calls with one request and at most one answer. */
  static Stream<JsonNode> calls(int group) throws IOException {
    return recorded(group, "streams")
        .filter(each -> each.has("stream"))
        .filter(each -> STREAMED.stream().noneMatch(each.path("name").asText()::startsWith));
  }

  @Tag("quic")
  @Test
  void callsAreAnsweredAsRecorded() throws Exception {
    AtomicReference<Bytes> answer = new AtomicReference<>(Bytes.empty());
    // Databases and replicas of ours know more calls than those recorded.
    TestService coordinator =
        new TestService(Api.COORDINATOR)
            .limiting(Duration.ofMillis(500))
            .serving(call -> answerByHeart(call, answer.get()));
    try (RawConnection client = new RawConnection(CLIENT_KEY, address(serve(coordinator).port()))) {
      RawStream first = client.open();
      first.send(Preamble.encode(Api.COORDINATOR.wireName()));
      first.await(4);
      for (JsonNode recorded : calls(0).skip(1).toList()) {
        answer.set(saidBy("server", recorded));
        RawStream stream = client.open();
        say(stream, recorded);

        assertEquals(answer.get(), stream.awaitFinish(), recorded.path("name").asText());
      }
    }
  }

  @Tag("quic")
  @Test
  void preamblesAreTakenOrRefusedAsRecorded() throws Exception {
    ServerSettings roomy = roomyServer(0);
    ServerSettings impatient =
        new ServerSettings(
            roomy.name(),
            0,
            Duration.ofSeconds(1),
            100,
            100,
            100,
            100,
            roomy.idleTimeout(),
            roomy.priority());
    int port = serverTransport().serve(impatient, List.of(TestService.database())).port();
    List<JsonNode> all =
        recorded(1, "streams").filter(each -> each.has("connection_afterwards")).toList();
    List<RawConnection> clients = new ArrayList<>();
    List<RawStream> streams = new ArrayList<>();
    for (JsonNode recorded : all) {
      clients.add(new RawConnection(CLIENT_KEY, address(port)));
      streams.add(clients.getLast().open());
      say(streams.getLast(), recorded);
    }

    for (int i = 0; i < all.size(); i++) {
      String name = all.get(i).path("name").asText();
      if (all.get(i).required("connection_afterwards").asText().equals("open")) {
        assertEquals(Bytes.fromHex("00000000"), streams.get(i).await(4), name);
      } else {
        QuicConnectionCloseEvent close = clients.get(i).awaitClose();
        assertTrue(close.isApplicationClose(), name);
        assertEquals(0, close.error(), name);
      }
    }
    clients.forEach(RawConnection::close);
  }

  @Test
  void aRefusedPeerReadsWhyBeforeItIsSentAway() throws Exception {
    TestService database = TestService.database().admitting(new Admission.Rejected(1));
    try (RawConnection client = new RawConnection(CLIENT_KEY, address(serve(database).port()))) {
      RawStream first = client.open();
      first.send(PREAMBLE);

      assertEquals(Bytes.fromHex("fffffc17"), first.await(4));
      assertEquals(0, client.awaitClose().error());
    }
  }

  @Test
  void aCallBeforeTheStatusIsServedAfterThePreamble() throws Exception {
    try (RawConnection client =
        new RawConnection(CLIENT_KEY, address(serve(TestService.database()).port()))) {
      RawStream first = client.open();
      RawStream call = client.open();
      call.send(Bytes.fromHex("000000000161"));
      first.send(PREAMBLE);

      assertEquals(Bytes.fromHex("0000000161"), call.awaitFinish());
    }
  }

  @Test
  void aServerWithoutThatApiSaysSo() throws Exception {
    TestService metrics = new TestService(Api.METRICS);
    try (RawConnection client = new RawConnection(CLIENT_KEY, address(serve(metrics).port()))) {
      RawStream first = client.open();
      first.send(PREAMBLE);

      assertEquals(Bytes.fromHex("fffffffe"), first.await(4));
    }
  }

  private static void answerByHeart(InboundCall call, Bytes answer) {
    if (answer.isEmpty()) {
      call.fail();
    } else {
      call.answer(answer.slice(4, answer.size()));
    }
  }

  private static void say(RawStream stream, JsonNode recorded) throws InterruptedException {
    for (JsonNode event : recorded.required("stream")) {
      if (event.has("connection_closed")) {
        return;
      }
      if (!event.path("from").asText().equals("client")) {
        continue;
      }
      if (event.has("bytes")) {
        stream.send(Bytes.fromHex(event.path("bytes").asText()));
      } else if (event.has("fin")) {
        stream.finish();
      } else if (event.has("reset_stream")) {
        stream.reset(event.path("reset_stream").asInt());
      }
    }
  }

  static Bytes saidBy(String peer, JsonNode recorded) {
    Bytes all = Bytes.empty();
    for (JsonNode event : recorded.required("stream")) {
      if (event.has("bytes") && event.path("from").asText().equals(peer)) {
        all = all.concat(Bytes.fromHex(event.path("bytes").asText()));
      }
    }
    return all;
  }

  private static Stream<JsonNode> recorded(int group, String array) throws IOException {
    Path file =
        Path.of(
            System.getProperty("wcn.vectors", "../testing/tck/vectors"), "rpc-transcripts.json");
    JsonNode cases =
        new ObjectMapper().readTree(file.toFile()).required("groups").get(group).required(array);
    return StreamSupport.stream(cases.spliterator(), false);
  }
}
