package network.wcn.devnet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.tck.process.ChildProcess;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures two relays on a devnet: messages from a publisher on one to a subscriber on the other,
 * and the memory of idle connections.
 *
 * <p>{@code -Dwcn.seconds=8} is the time of each round, and {@code -Dwcn.connections=10000} the
 * number of idle connections.
 */
class RelayBenchIT {
  private static final Duration ROUND = Duration.ofSeconds(Long.getLong("wcn.seconds", 8));
  private static final int CONNECTIONS = Integer.getInteger("wcn.connections", 10_000);
  private static final int MESSAGE_BYTES = 500;
  private static final int MAX_PAIRS = 32;
  private static final int CONNECTING_AT_ONCE = 50;

  /** A topic takes so many messages, as a busy session does. Then its callers take a new one. */
  private static final int MESSAGES_PER_TOPIC = 100;

  /** One caller's work on one topic. */
  private interface Steps extends AutoCloseable {
    /** Runs one step, and returns the nanoseconds that count. */
    long run(String text) throws IOException, InterruptedException;

    @Override
    default void close() {}
  }

  @Test
  void messagesAndIdleConnectionsAreMeasuredWithoutALossOrAnError(@TempDir Path directory)
      throws Exception {
    try (TestDevnet network =
            new TestDevnet(directory, "--relay", "--chain", "raft", "--voters", "1");
        WcnClient client = network.connect()) {
      List<String> urls = new DevnetApps(network.file()).relayUrls();
      Records records = network.records(client);
      System.out.println("round                     callers  a second   p50 ms   p99 ms");
      round("warm-up", MAX_PAIRS, () -> pair(urls));
      round("hset, then hscan", 1, () -> twoRoundTrips(records));
      round("publish to delivery", 1, () -> pair(urls));
      round("publish to delivery", MAX_PAIRS, () -> pair(urls));
      idleConnections(network, urls.getFirst());
    }
  }

  private static String newTopic() {
    return SecretKey.random().publicKey().toHex();
  }

  /** What a relay asks of the network between a publication and its delivery. */
  private static Steps twoRoundTrips(Records records) {
    String key = newTopic();
    return text -> {
      long began = System.nanoTime();
      records.hset(key, "message", text, Duration.ofMinutes(5));
      assertEquals(1, records.hscan(key, 100, Optional.empty()).entries().size());
      return System.nanoTime() - began;
    };
  }

  private static Steps pair(List<String> urls) throws IOException, InterruptedException {
    String topic = newTopic();
    RelayPeer app = new RelayPeer(urls.getFirst(), topic);
    RelayPeer wallet = new RelayPeer(urls.getLast(), topic);
    return new Steps() {
      @Override
      public long run(String text) throws IOException, InterruptedException {
        long began = System.nanoTime();
        app.publish(text);
        assertEquals(text, wallet.receive());
        long nanos = System.nanoTime() - began;
        app.awaitAnswer();
        return nanos;
      }

      @Override
      public void close() {
        app.close();
        wallet.close();
      }
    };
  }

  private static void round(String name, int callers, Callable<Steps> onNewTopic) throws Exception {
    Queue<Long> nanos = new ConcurrentLinkedQueue<>();
    long began = System.nanoTime();
    Deadline end = Deadline.after(Ticker.system(), ROUND);
    inParallel(
        callers,
        () -> {
          while (!end.hasPassed(Ticker.system())) {
            try (Steps steps = onNewTopic.call()) {
              for (int n = 0; n < MESSAGES_PER_TOPIC && !end.hasPassed(Ticker.system()); n++) {
                nanos.add(steps.run(("%0" + MESSAGE_BYTES + "d").formatted(n)));
              }
            }
          }
          return true;
        });
    double seconds = (System.nanoTime() - began) / 1e9;
    long[] sorted = nanos.stream().mapToLong(Long::longValue).sorted().toArray();
    if (sorted.length > 0) {
      System.out.printf(
          Locale.ROOT,
          "%-25s %7d %9.0f %8.1f %8.1f%n",
          name,
          callers,
          sorted.length / seconds,
          sorted[sorted.length / 2] / 1e6,
          sorted[sorted.length * 99 / 100] / 1e6);
    }
  }

  private static void inParallel(int count, Callable<Boolean> work) throws Exception {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Boolean> each : threads.invokeAll(Collections.nCopies(count, work))) {
        assertTrue(each.get());
      }
    }
  }

  private static void idleConnections(TestDevnet network, String url) throws Exception {
    DevnetFile.NamedServer relay = network.file().find(DevnetApps.RELAYS.getFirst());
    long pid = Objects.requireNonNull(network.devnet().running().get(relay.name())).pid();
    TestDevnet.await(
        () -> TestDevnet.metric(relay, "wcn_app_connections") == 0, "connections stay");
    long heapBefore = liveHeapBytes(pid);
    long residentBefore = residentBytes(pid);
    Queue<RelayPeer> peers = new ConcurrentLinkedQueue<>();
    AtomicInteger left = new AtomicInteger(CONNECTIONS);
    try {
      inParallel(
          CONNECTING_AT_ONCE,
          () -> {
            while (left.getAndDecrement() > 0) {
              peers.add(new RelayPeer(url, newTopic()));
            }
            return true;
          });
      assertEquals(CONNECTIONS, TestDevnet.metric(relay, "wcn_app_connections"));
      long resident = residentBytes(pid);
      System.out.printf(
          Locale.ROOT,
          "%d idle connections with one topic each: %.1f kB of live heap and %.1f kB of resident memory each; %d MB in all%n",
          CONNECTIONS,
          (liveHeapBytes(pid) - heapBefore) / 1e3 / CONNECTIONS,
          (resident - residentBefore) / 1e3 / CONNECTIONS,
          resident / 1_000_000);
    } finally {
      peers.forEach(RelayPeer::close);
    }
  }

  private static long liveHeapBytes(long pid) throws IOException, InterruptedException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    try (ChildProcess histogram =
        ChildProcess.start(new ProcessBuilder(jcmd, String.valueOf(pid), "GC.class_histogram"))) {
      return Long.parseLong(histogram.awaitLine(Pattern.compile("^Total +\\d+ +(\\d+)")).group(1));
    }
  }

  private static long residentBytes(long pid) throws IOException {
    Matcher kib =
        Pattern.compile("VmRSS:\\s+(\\d+)")
            .matcher(Files.readString(Path.of("/proc/" + pid + "/status")));
    assertTrue(kib.find());
    return Long.parseLong(kib.group(1)) * 1024;
  }
}
