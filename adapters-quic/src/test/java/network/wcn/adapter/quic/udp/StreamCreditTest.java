package network.wcn.adapter.quic.udp;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.kwik.KwikStack;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.adapter.quic.netty.NettyStack;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.handshake.IssuedCertificate;
import network.wcn.wire.handshake.Preamble;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that a server gives a stream's credit back, however the stream ends. Each test opens
 * several times as many streams as may be open at once, so a leak stops it.
 */
@ParameterizedClass
@CsvSource({"NETTY, NETTY", "KWIK, NETTY", "NETTY, KWIK", "KWIK, KWIK"})
class StreamCreditTest extends RpcFixture {
  private static final int MAX_STREAMS = 8;
  private static final int ROUNDS = 3 * MAX_STREAMS;
  private static final Bytes UNKNOWN_METHOD = Bytes.of((byte) 200);
  private static final Bytes GET = request(StorageMethod.GET, Bytes.utf8("key"));

  /** What the handler of a call with many frames does; the first frame says which. */
  private enum Handler {
    ANSWERS_ONCE,
    ANSWERS_FOR_EVER,
    WAITS_UNTIL_STOPPED,
    GIVES_UP
  }

  private enum Step {
    SEND_METHOD,
    SEND_UNKNOWN_METHOD,
    SEND_HALF_A_REQUEST,
    SEND_REQUEST,
    ASK_FOR_ONE_FRAME,
    ASK_FOR_ENDLESS_FRAMES,
    SUBSCRIBE,
    MAKE_HANDLER_GIVE_UP,
    SEND_MORE_THAN_THE_WINDOW,
    FLUSH,
    READ_SOME,
    READ_TO_END,
    FIN,
    RESET_STREAM,
    STOP_SENDING
  }

  /** What a client does with a stream. */
  enum Ending {
    FINISHED_BEFORE_THE_METHOD("FIN READ_TO_END"),
    RESET_BEFORE_THE_METHOD("RESET_STREAM READ_TO_END"),
    DROPPED_BEFORE_THE_METHOD("FIN STOP_SENDING"),
    STOPPED_BEFORE_THE_METHOD("STOP_SENDING FLUSH SEND_REQUEST FIN"),
    FINISHED_AFTER_THE_METHOD("SEND_METHOD FIN READ_TO_END"),
    RESET_AFTER_THE_METHOD("SEND_METHOD FLUSH RESET_STREAM STOP_SENDING"),
    RESET_INSIDE_THE_REQUEST("SEND_HALF_A_REQUEST FLUSH RESET_STREAM READ_TO_END"),
    RESET_AFTER_ITS_FIN("SEND_REQUEST FIN FLUSH RESET_STREAM STOP_SENDING"),
    REFUSED("SEND_UNKNOWN_METHOD READ_TO_END"),
    REFUSED_WHILE_SENDING("SEND_UNKNOWN_METHOD SEND_MORE_THAN_THE_WINDOW READ_TO_END"),
    ANSWERED_AND_FINISHED_LATE("SEND_REQUEST READ_TO_END FLUSH FIN"),
    ANSWERED_AND_RESET_LATE("SEND_REQUEST READ_TO_END FLUSH RESET_STREAM"),
    ANSWER_NEVER_READ("SEND_REQUEST FIN STOP_SENDING"),
    ANSWER_HALF_READ("SEND_REQUEST FIN READ_SOME STOP_SENDING"),
    /** What the reference does with each shard of a migration. */
    FRAMES_DROPPED_BEFORE_THEIR_FIN("ASK_FOR_ONE_FRAME FIN READ_SOME STOP_SENDING"),
    FRAMES_READ_WITHOUT_FINISHING("ASK_FOR_ONE_FRAME READ_TO_END"),
    FRAMES_DROPPED_HALF_WAY("ASK_FOR_ENDLESS_FRAMES FIN READ_SOME STOP_SENDING"),
    FRAMES_RESET_HALF_WAY("ASK_FOR_ENDLESS_FRAMES READ_SOME STOP_SENDING RESET_STREAM"),
    QUIET_SUBSCRIPTION_DROPPED("SUBSCRIBE FIN READ_SOME STOP_SENDING"),
    ENDED_BY_THE_HANDLER("MAKE_HANDLER_GIVE_UP READ_TO_END"),
    ENDED_BY_THE_HANDLER_AFTER_FIN("MAKE_HANDLER_GIVE_UP FIN READ_TO_END");

    private final String steps;

    Ending(String steps) {
      this.steps = steps;
    }

    private List<Step> steps() {
      return Stream.of(steps.split(" ")).map(Step::valueOf).toList();
    }
  }

  private final QuicLibrary server;
  private final UdpStack client;
  private final TestService service = TestService.database().streaming(s -> handle(s.frames()));
  private final Semaphore stoppedSubscriptions = new Semaphore(0);

  StreamCreditTest(QuicLibrary client, QuicLibrary server) {
    IssuedCertificate certificate = IssuedCertificate.issue(CLIENT_KEY);
    this.server = server;
    this.client =
        client == QuicLibrary.NETTY ? new NettyStack(certificate) : new KwikStack(certificate);
  }

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    return server.open(QuicSettings.of(identity));
  }

  @AfterEach
  void closeClient() {
    client.close();
  }

  @ParameterizedTest
  @EnumSource
  void everyEndingGivesTheCreditBack(Ending ending) throws IOException {
    try (ScriptedPeer peer = connect(MAX_STREAMS, Priority.HIGH)) {
      for (int i = 0; i < ROUNDS; i++) {
        play(ending, peer);
      }
      assertIsServed(peer);
    }
  }

  @Test
  void aHandlerLearnsOfStopSendingWithoutWriting() throws IOException {
    try (ScriptedPeer peer = connect(MAX_STREAMS, Priority.HIGH)) {
      play(Ending.QUIET_SUBSCRIPTION_DROPPED, peer);
      peer.await("the handler's end", stoppedSubscriptions::tryAcquire);
    }
  }

  @Test
  void aStreamThatItsHandlerGivesUpDoesNotLookComplete() throws IOException {
    try (ScriptedPeer peer = connect(MAX_STREAMS, Priority.HIGH)) {
      long id = peer.open();
      perform(Step.MAKE_HANDLER_GIVE_UP, peer, id);
      assertFalse(peer.readToEnd(id));
    }
  }

  /** It would count as a new stream, again and again. */
  @Test
  void aStreamThatHasEndedIsNotReportedAgain() throws IOException {
    try (ScriptedPeer peer = connect(MAX_STREAMS, Priority.HIGH)) {
      long id = peer.open();
      perform(Step.SEND_UNKNOWN_METHOD, peer, id);
      peer.await("STOP_SENDING", () -> peer.abandoned.contains(id));
      peer.readToEnd(id);
      perform(Step.FIN, peer, id);
      peer.abandoned.clear();

      long next = peer.open();
      perform(Step.SEND_UNKNOWN_METHOD, peer, next);
      peer.await("STOP_SENDING", () -> peer.abandoned.contains(next));

      assertFalse(peer.abandoned.contains(id));
    }
  }

  @Test
  void aConnectionOutlastsManyResets() throws IOException {
    resetStreams(12_000);
  }

  @Test
  @EnabledIfSystemProperty(named = "wcn.long", matches = "true")
  void aConnectionOutlastsMillionsOfResets() throws IOException {
    resetStreams(2_000_000);
  }

  private void resetStreams(int count) throws IOException {
    try (ScriptedPeer peer = connect(2_000, Priority.LOW)) {
      for (int i = 0; i < count; i++) {
        long id = peer.open();
        peer.engine.stopReading(id);
        peer.engine.reset(id);
      }
      assertIsServed(peer);
    }
  }

  private ScriptedPeer connect(int maxStreams, Priority priority) throws IOException {
    ServerSettings settings =
        new ServerSettings("primary", 0, LONG, 100, 100, 1000, maxStreams, LONG, priority);
    int port = serverTransport().serve(settings, List.of(service)).port();
    ScriptedPeer peer = new ScriptedPeer(client, address(port));
    long first = peer.open();
    peer.write(first, Preamble.encode(Api.DATABASE.wireName()), false);
    peer.readSome(first);
    return peer;
  }

  private static void assertIsServed(ScriptedPeer peer) {
    long id = peer.open();
    peer.write(id, GET, true);
    assertTrue(peer.readToEnd(id));
  }

  private static void play(Ending ending, ScriptedPeer peer) {
    long id = peer.open();
    ending.steps().forEach(step -> perform(step, peer, id));
    peer.flush();
  }

  private static void perform(Step step, ScriptedPeer peer, long id) {
    switch (step) {
      case SEND_METHOD -> peer.write(id, Bytes.of(GET.unsafeArray(), 0, 1), false);
      case SEND_UNKNOWN_METHOD -> peer.write(id, UNKNOWN_METHOD, false);
      case SEND_HALF_A_REQUEST -> peer.write(id, Bytes.of(GET.unsafeArray(), 0, 6), false);
      case SEND_REQUEST -> peer.write(id, GET, false);
      case ASK_FOR_ONE_FRAME -> peer.write(id, callOf(Handler.ANSWERS_ONCE), false);
      case ASK_FOR_ENDLESS_FRAMES -> peer.write(id, callOf(Handler.ANSWERS_FOR_EVER), false);
      case SUBSCRIBE -> peer.write(id, callOf(Handler.WAITS_UNTIL_STOPPED), false);
      case MAKE_HANDLER_GIVE_UP -> peer.write(id, callOf(Handler.GIVES_UP), false);
      case SEND_MORE_THAN_THE_WINDOW -> peer.write(id, pattern(300_000), false);
      case FLUSH -> peer.flush();
      case READ_SOME -> peer.readSome(id);
      case READ_TO_END -> peer.readToEnd(id);
      case FIN -> peer.write(id, Bytes.empty(), true);
      case RESET_STREAM -> peer.engine.reset(id);
      case STOP_SENDING -> peer.engine.stopReading(id);
    }
  }

  private static Bytes callOf(Handler handler) {
    return request(StorageMethod.READ_DATA, Bytes.utf8(handler.name()));
  }

  private static Bytes request(RpcMethod method, Bytes frame) {
    ByteBuffer header = ByteBuffer.allocate(5).put((byte) method.id()).putInt(frame.size());
    return Bytes.wrap(header.array()).concat(frame);
  }

  private void handle(FrameStream frames) {
    try {
      switch (Handler.valueOf(frames.receive().orElseThrow().toUtf8())) {
        case ANSWERS_ONCE -> {
          frames.send(pattern(100));
          frames.finish();
        }
        case ANSWERS_FOR_EVER -> Stream.generate(() -> pattern(10_000)).forEach(frames::send);
        case WAITS_UNTIL_STOPPED -> {
          frames.send(pattern(100));
          await().until(() -> !frames.canSend());
          stoppedSubscriptions.release();
        }
        case GIVES_UP -> frames.close();
      }
    } catch (LinkException _) {
      // The client has left.
    }
  }
}
