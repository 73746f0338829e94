package network.wcn.tck.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.InboundStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcServer;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that every RPC transport must pass: calls with many frames. */
public abstract class RpcStreamSuite extends RpcFixture {
  private static final int FRAME_BYTES = 100_000;
  private static final int FRAME_COUNT = 200;

  @Test
  void framesTravelBothWaysInOrder() {
    TestService echo = TestService.database().streaming(RpcStreamSuite::echo);
    RpcLink link = openLink(serve(echo).port());

    try (FrameStream frames = link.open(StorageMethod.READ_DATA, in(LONG))) {
      for (int i = 0; i < 100; i++) {
        frames.send(Bytes.utf8("frame " + i));
      }
      frames.finish();

      for (int i = 0; i < 100; i++) {
        assertEquals(Optional.of(Bytes.utf8("frame " + i)), frames.receive());
      }
      assertEquals(Optional.empty(), frames.receive());
      assertEquals(Optional.empty(), frames.receive());
    }
  }

  @Test
  void aServerMaySendTheFirstFrame() {
    TestService greetingService =
        TestService.database()
            .streaming(stream -> {
              stream.frames().send(Bytes.utf8("welcome " + stream.peer()));
              stream.frames().finish();
            });
    RpcLink link = openLink(serve(greetingService).port());

    try (FrameStream frames = link.open(StorageMethod.READ_DATA, in(LONG))) {
      assertEquals(Optional.of(Bytes.utf8("welcome " + CLIENT_KEY.peerId())), frames.receive());
      assertEquals(Optional.empty(), frames.receive());
    }
  }

  @Test
  void aServerDetectsADisconnectWithoutSending() {
    CompletableFuture<Boolean> couldSendAtFirst = new CompletableFuture<>();
    CompletableFuture<Boolean> canSendAtLast = new CompletableFuture<>();
    TestService waitingService =
        TestService.database()
            .streaming(stream -> {
              couldSendAtFirst.complete(stream.frames().canSend());
              boolean _ =
                  in(LONG)
                      .await(
                          Ticker.system(), Duration.ofMillis(1), () -> !stream.frames().canSend());
              canSendAtLast.complete(stream.frames().canSend());
            });
    RpcLink link = openLink(serve(waitingService).port());

    FrameStream frames = link.open(StorageMethod.READ_DATA, in(LONG));
    frames.finish();
    assertFalse(frames.canSend());
    assertTrue(couldSendAtFirst.join());
    link.close();

    assertFalse(canSendAtLast.join());
    assertThrows(LinkException.class, () -> link.open(StorageMethod.READ_DATA, in(SHORT)));
  }

  @Test
  void aStreamIsFreedEvenIfItsEndIsNeverRead() {
    TestService answering =
        TestService.database()
            .streaming(stream -> {
              stream.frames().receive().ifPresent(stream.frames()::send);
              stream.frames().finish();
            });
    RpcServer server = serve(answering);
    RpcLink link = openLink(server.port());

    for (int i = 0; i < 100; i++) {
      try (FrameStream frames = link.open(StorageMethod.READ_DATA, in(LONG))) {
        frames.send(pattern(10 + 1_000 * i));
        frames.finish();
        assertTrue(frames.receive().isPresent());
      }
    }

    assertTrue(server.drain(in(Duration.ofSeconds(10))), "no stream is left");
  }

  @Test
  void aStreamIsFreedIfTheServerFinishesAfterTheCallerCloses() {
    CompletableFuture<Boolean> hasLeft = new CompletableFuture<>();
    TestService late =
        TestService.database()
            .streaming(stream -> {
              stream.frames().receive().ifPresent(stream.frames()::send);
              assertEquals(Optional.empty(), stream.frames().receive());
              hasLeft.join();
              stream.frames().finish();
            });
    RpcServer server = serve(late);
    RpcLink link = openLink(server.port());

    try (FrameStream frames = link.open(StorageMethod.READ_DATA, in(LONG))) {
      frames.send(pattern(10));
      frames.finish();
      assertTrue(frames.receive().isPresent());
    }
    for (int i = 0; i < 3; i++) {
      // The reply proves that the server has received what was sent before.
      RecordedOutcome outcome = new RecordedOutcome();
      link.call(StorageMethod.GET, pattern(10), in(LONG), outcome);
      assertEquals(pattern(10), outcome.answer());
    }
    hasLeft.complete(true);

    assertTrue(server.drain(in(Duration.ofSeconds(10))), "no stream is left");
  }

  @Test
  void aFrameMayHaveEightMebibytesAndNoMore() {
    TestService echo = TestService.database().streaming(RpcStreamSuite::echo);
    RpcLink link = openLink(serve(echo).port());
    Bytes largest = pattern(8 * 1024 * 1024);

    try (FrameStream frames = link.open(StorageMethod.WRITE_DATA, in(LONG))) {
      LinkException fault =
          assertThrows(LinkException.class, () -> frames.send(largest.concat(Bytes.utf8("x"))));
      assertEquals(LinkException.Kind.CODEC, fault.kind());
      frames.send(largest);
      frames.finish();

      assertEquals(Optional.of(largest), frames.receive());
    }
  }

  @Test
  void aSlowReaderHoldsTheWriterBack() throws InterruptedException {
    CompletableFuture<Boolean> mayRead = new CompletableFuture<>();
    AtomicInteger received = new AtomicInteger();
    TestService slow =
        TestService.database()
            .streaming(stream -> {
              mayRead.join();
              while (stream.frames().receive().isPresent()) {
                received.incrementAndGet();
              }
              stream.frames().send(Bytes.utf8("all read"));
              stream.frames().finish();
            });
    RpcLink link = openLink(serve(slow).port());

    try (FrameStream frames = link.open(StorageMethod.WRITE_DATA, in(LONG))) {
      AtomicInteger sent = new AtomicInteger();
      Thread writer =
          Thread.ofVirtual()
              .start(() -> {
                for (int i = 0; i < FRAME_COUNT; i++) {
                  frames.send(pattern(FRAME_BYTES));
                  sent.incrementAndGet();
                }
                frames.finish();
              });
      awaitBlocked(writer, sent);

      assertTrue(sent.get() < FRAME_COUNT, "sent " + sent + " frames that nobody reads");
      assertEquals(0, received.get());
      mayRead.complete(true);
      assertEquals(Optional.of(Bytes.utf8("all read")), frames.receive());
      writer.join();
      assertEquals(FRAME_COUNT, received.get());
    }
  }

  @Tag("concurrent-calls")
  @Test
  void aStalledStreamDoesNotBlockOtherCalls() throws InterruptedException {
    CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
    TestService database = TestService.database().streaming(_ -> mayEnd.join());
    RpcLink link = openLink(serve(database).port());

    FrameStream frames = link.open(StorageMethod.WRITE_DATA, in(LONG));
    AtomicInteger sent = new AtomicInteger();
    Thread writer =
        Thread.ofVirtual()
            .start(() -> {
              try {
                while (true) {
                  frames.send(pattern(FRAME_BYTES));
                  sent.incrementAndGet();
                }
              } catch (LinkException _) {
                sent.incrementAndGet();
              }
            });
    awaitBlocked(writer, sent);

    assertEquals(Bytes.utf8("x"), answerTo(link, Bytes.utf8("x")));
    frames.close();
    writer.join();
    mayEnd.complete(true);
  }

  @Test
  void resettingAStreamFailsThePeersRead() {
    CompletableFuture<LinkException> serverFailure = new CompletableFuture<>();
    TestService reader =
        TestService.database()
            .streaming(stream -> {
              try {
                while (stream.frames().receive().isPresent()) {
                  stream.frames().send(Bytes.utf8("got it"));
                }
              } catch (LinkException fault) {
                serverFailure.complete(fault);
              }
            });
    RpcLink link = openLink(serve(reader).port());
    FrameStream frames = link.open(StorageMethod.WRITE_DATA, in(LONG));
    frames.send(Bytes.utf8("first"));
    assertEquals(Optional.of(Bytes.utf8("got it")), frames.receive());

    frames.close();
    frames.close();

    assertTrue(serverFailure.join().getMessage() != null);
    assertThrows(LinkException.class, () -> frames.send(Bytes.utf8("second")));
    assertThrows(LinkException.class, frames::receive);
    assertEquals(Bytes.utf8("x"), answerTo(link, Bytes.utf8("x")));
  }

  @Test
  void aStreamFailsIfItsHandlerReturnsWithoutFinishing() {
    TestService returningService =
        TestService.database().streaming(stream -> stream.frames().send(Bytes.utf8("bye")));
    RpcLink link = openLink(serve(returningService).port());

    try (FrameStream frames = link.open(StorageMethod.READ_DATA, in(LONG))) {
      assertThrows(
          LinkException.class,
          () -> {
            while (frames.receive().isPresent()) {
              frames.send(Bytes.utf8("still there?"));
            }
          });
    }
  }

  @Test
  void aLostConnectionBreaksItsStreams() throws InterruptedException {
    CountDownLatch arrived = new CountDownLatch(2);
    CompletableFuture<LinkException> serverFailure = new CompletableFuture<>();
    TestService reader =
        TestService.database()
            .streaming(stream -> {
              arrived.countDown();
              try {
                while (stream.frames().receive().isPresent()) {
                  // The caller never ends its side.
                }
              } catch (LinkException fault) {
                serverFailure.complete(fault);
              }
            });
    RpcServer server = serve(reader);
    RpcLink link = openLink(server.port());
    FrameStream frames = link.open(StorageMethod.WRITE_DATA, in(LONG));
    frames.send(Bytes.empty());
    FrameStream second = link.open(StorageMethod.WRITE_DATA, in(LONG));
    // Wait for both streams: one that arrives during the close is refused, not broken.
    arrived.await();

    server.close();

    assertThrows(LinkException.class, second::receive);
    assertThrows(LinkException.class, frames::receive);
    assertNotNull(serverFailure.join());
  }

  private static void echo(InboundStream stream) {
    for (Optional<Bytes> frame = stream.frames().receive();
        frame.isPresent();
        frame = stream.frames().receive()) {
      stream.frames().send(frame.get());
    }
    stream.frames().finish();
  }

  /** Waits until {@code writer} has been blocked, without sending, for 1,000 consecutive polls. */
  private void awaitBlocked(Thread writer, AtomicInteger sent) {
    int last = -1;
    int blockedPolls = 0;
    Deadline deadline = in(LONG);
    while (blockedPolls < 1_000) {
      assertFalse(deadline.hasPassed(Ticker.system()), "the writer is never blocked");
      boolean isBlocked = writer.getState() == Thread.State.WAITING && sent.get() == last;
      blockedPolls = isBlocked ? blockedPolls + 1 : 0;
      last = sent.get();
      LockSupport.parkNanos(100_000);
    }
  }
}
