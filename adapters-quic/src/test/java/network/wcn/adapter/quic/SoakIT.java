package network.wcn.adapter.quic;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.util.internal.PlatformDependent;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.harness.Extended;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.rpc.ServerSettings;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.tck.process.TestTier;
import network.wcn.tck.rpc.RecordedOutcome;
import network.wcn.tck.rpc.RpcFixture;
import network.wcn.tck.rpc.TestService;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that many calls leave nothing behind: threads, open files and memory are back where they
 * began.
 *
 * <p>Each QUIC library has one small round of it with itself. With {@code -Dwcn.long=true} every
 * pair has up to two minutes.
 */
@ParameterizedClass
@MethodSource("pairs")
@Extended
class SoakIT extends RpcFixture {
  private static final Duration TIME = Duration.ofMinutes(TestTier.size(0, 2));
  private static final int CALLS = TestTier.size(4_000, 10_000);
  private static final int ABANDONED = 1_000;

  /**
   * Keeps the connection below 900,000 streams, after which {@code ConnectionRecycler} closes it
   * and calls fail. A fast machine opens that many in two minutes.
   */
  private static final int MAX_ROUNDS = 800_000 / (CALLS + ABANDONED);

  private static final int CROWDS = TestTier.size(3, 5);
  private static final int CROWD = 100;
  private static final int FRAMES = TestTier.size(24, 64);
  private static final Bytes FRAME = pattern(1 << 20);

  /** More than a new connection may send at once, so that it is closed in the middle. */
  private static final Bytes SMALL_FRAME = pattern(1 << 16);

  /** Many, since Netty's QUIC does not say that it closes a connection while much is in flight. */
  private static final int MAX_CONNECTIONS = 4 * CROWDS * CROWD;

  private static final ServerSettings SERVER =
      new ServerSettings(
          "primary",
          0,
          LONG,
          MAX_CONNECTIONS,
          MAX_CONNECTIONS,
          10_000,
          2 * CALLS,
          Duration.ofSeconds(30),
          Priority.HIGH);
  private static final LinkSettings LINK =
      new LinkSettings(
          LONG, Duration.ofMillis(50), 2 * CALLS, Duration.ofSeconds(5), Priority.HIGH);

  private final StackPair pair;

  SoakIT(StackPair pair) {
    this.pair = pair;
  }

  static List<StackPair> pairs() {
    return TestTier.isLong()
        ? List.of(StackPair.values())
        : List.of(StackPair.NETTY_TO_NETTY_SHARED, StackPair.KWIK_TO_KWIK);
  }

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    return pair.open(identity, SERVER_KEY);
  }

  @Test
  void loadLeavesNothingBehind() throws Exception {
    TestService database = TestService.database().streaming(stream -> echo(stream.frames()));
    int port = serverTransport().serve(SERVER, List.of(database)).port();
    RpcTransport client = clientTransport();
    RpcLink link = client.dial(target(port), LINK);
    assertTrue(link.awaitOpen(in(LONG)));
    work(client, link); // Loads classes and fills pools.
    Use before = Use.now();
    int rounds = 0;
    Deadline end = in(TIME);
    do {
      work(client, link);
      rounds++;
    } while (rounds < MAX_ROUNDS && !end.hasPassed(Ticker.system()));

    // A server keeps some closed connections for a while.
    Use after =
        await("more is in use than before the load: " + before)
            .atMost(LONG)
            .pollInterval(Duration.ofMillis(200))
            .until(Use::now, use -> use.isNoMoreThan(before));
    System.out.printf("%s: %d rounds, before %s, after %s%n", pair, rounds, before, after);
  }

  private static void echo(FrameStream frames) {
    try {
      for (Optional<Bytes> next = frames.receive(); next.isPresent(); next = frames.receive()) {
        frames.send(next.get());
      }
      frames.finish();
    } catch (LinkException _) {
      // The client has left, as it does with most streams here.
    }
  }

  private void work(RpcTransport client, RpcLink link) throws InterruptedException {
    List<RecordedOutcome> calls = calls(link, CALLS, LONG);
    List<RecordedOutcome> abandoned = calls(link, ABANDONED, Duration.ofMillis(1));
    for (RecordedOutcome call : calls) {
      assertEquals(10, call.answer().size());
    }
    abandoned.forEach(RecordedOutcome::isAnswered); // Or not: it has to end.
    for (int i = 0; i < CROWDS; i++) {
      connect(client, link.target());
    }
    copy(link);
  }

  /** Connects many times at once, and leaves while data is in flight. */
  private void connect(RpcTransport client, LinkTarget target) throws InterruptedException {
    List<RpcLink> crowd = Stream.generate(() -> client.dial(target, LINK)).limit(CROWD).toList();
    for (RpcLink link : crowd) {
      assertTrue(link.awaitOpen(in(LONG)));
      link.open(StorageMethod.READ_DATA, in(LONG)).send(SMALL_FRAME);
    }
    crowd.forEach(RpcLink::close);
  }

  private List<RecordedOutcome> calls(RpcLink link, int count, Duration limit) {
    return IntStream.range(0, count)
        .mapToObj(_ -> call(link, StorageMethod.GET, pattern(10), limit))
        .toList();
  }

  /** Sends and receives at the same time. */
  private void copy(RpcLink link) throws InterruptedException {
    try (FrameStream frames = link.open(StorageMethod.WRITE_DATA, in(LONG))) {
      Thread writer =
          Thread.ofVirtual()
              .start(() -> {
                for (int i = 0; i < FRAMES; i++) {
                  frames.send(FRAME);
                }
                frames.finish();
              });
      for (int i = 0; i < FRAMES; i++) {
        assertEquals(Optional.of(FRAME), frames.receive());
      }
      writer.join();
    }
  }

  /** What this process uses. */
  private record Use(int threads, long files, long heapMib, long directMib) {
    boolean isNoMoreThan(Use before) {
      return threads <= before.threads + 2
          && files <= before.files
          && heapMib <= before.heapMib + 32
          && directMib <= before.directMib + 16;
    }

    /** Returns the size of all reachable objects: the total at the end of the class histogram. */
    private static long liveHeapBytes() throws JMException {
      String histogram =
          (String)
              ManagementFactory.getPlatformMBeanServer()
                  .invoke(
                      new ObjectName("com.sun.management:type=DiagnosticCommand"),
                      "gcClassHistogram",
                      new Object[] {new String[0]},
                      new String[] {String[].class.getName()});
      return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ')).strip());
    }

    static Use now() throws JMException {
      return new Use(
          ManagementFactory.getThreadMXBean().getThreadCount(),
          ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
              .getOpenFileDescriptorCount(),
          liveHeapBytes() >> 20,
          PlatformDependent.usedDirectMemory() >> 20);
    }
  }
}
