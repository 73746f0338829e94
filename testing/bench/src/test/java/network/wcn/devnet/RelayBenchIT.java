package network.wcn.devnet;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.wcn.devnet.RelayStage.Running;
import network.wcn.domain.Bytes;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures messages from a publisher on one relay to a subscriber on another: their rate, their
 * cost after a history, and their delay between regions. Also the memory of idle connections.
 *
 * <p>{@code -Dwcn.warmup=120} and {@code -Dwcn.seconds=10} are the times of the warm-up and of each
 * round, and {@code -Dwcn.connections=10000} is the number of idle connections.
 */
class RelayBenchIT {
  private static final Duration WARM_UP = Duration.ofSeconds(Long.getLong("wcn.warmup", 120));
  private static final Duration ROUND = Duration.ofSeconds(Long.getLong("wcn.seconds", 10));
  private static final int CONNECTIONS = Integer.getInteger("wcn.connections", 10_000);
  private static final int CONNECTING_AT_ONCE = 50;
  private static final int USUAL_BYTES = 500;
  private static final int MESSAGES_PER_TOPIC = 20;

  /** A cost is the mean of so many messages. */
  private static final int COSTED_MESSAGES = 1_000;

  /** It sends the next message when the last one is delivered and confirmed. */
  private static final class Pair implements AutoCloseable {
    private final RelayPeer app;
    private final RelayPeer wallet;
    private String topic = "";
    private int sent;

    Pair(Running from, Running to) {
      app = new RelayPeer(from.url());
      wallet = new RelayPeer(to.url());
    }

    void changeTopic() throws IOException, InterruptedException {
      topic = newTopic();
      wallet.subscribe(topic);
    }

    /** Returns the nanoseconds until the delivery. */
    long send(int bytes) throws IOException, InterruptedException {
      String text = HexFormat.of().toHexDigits(sent++) + randomText(bytes - 8);
      long began = System.nanoTime();
      app.publish(topic, text);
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
  }

  @Test
  void onThreeMachines(@TempDir Path directory) throws Exception {
    try (RelayStage stage = new RelayStage(directory)) {
      Map<String, String> client = stage.startMachines();
      Running from = stage.startRelay(client);
      Running to = stage.startRelay(client);
      System.out.println("warm-up, " + round(from, to, 32, USUAL_BYTES, WARM_UP));
      System.out.println(round(from, to, 1, USUAL_BYTES, ROUND));
      System.out.println(round(from, to, 32, USUAL_BYTES, ROUND));
      System.out.println(round(from, to, 32, 2_000, ROUND));
      System.out.println(round(from, to, 200, USUAL_BYTES, ROUND));
      costAfter(10, from, to);
      costAfter(10_000, from, to);
      idleConnections(from);
    }
  }

  /** A devnet delays only the packets of nodes, so the way of the wake-up is named beside it. */
  @Test
  void betweenThreeRegions(@TempDir Path directory) throws Exception {
    try (TestDevnet network =
            new TestDevnet(
                directory.resolve("devnet"),
                "--chain",
                "raft",
                "--regions",
                "eu,us,ap",
                "--replicas",
                "3");
        RelayStage stage = new RelayStage(directory)) {
      List<Region> regions =
          Stream.of("eu", "us", "ap").map(name -> Region.find(name).orElseThrow()).toList();
      List<Running> relays = new ArrayList<>();
      for (Region region : regions) {
        Map<String, String> client = new HashMap<>(Map.of("REGION", region.toString()));
        new DevnetApps(network.file()).putRelay(client, ServerName.relay(1));
        relays.add(stage.startRelay(client));
      }
      for (int from = 0; from < regions.size(); from++) {
        int to = (from + 1) % regions.size();
        System.out.printf(
            "%s to %s, %s, and %d ms for the wake-up%n",
            regions.get(from),
            regions.get(to),
            round(relays.get(from), relays.get(to), 4, USUAL_BYTES, ROUND),
            regions.get(from).roundTripTo(regions.get(to)).toMillis() / 2);
      }
    }
  }

  private static String newTopic() {
    return Bytes.utf8(randomText(32)).toHex();
  }

  private static String randomText(int length) {
    byte[] bytes = new byte[length];
    ThreadLocalRandom.current().nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes).substring(0, length);
  }

  private static String round(Running from, Running to, int count, int bytes, Duration time)
      throws Exception {
    Queue<Pair> pairs =
        new ConcurrentLinkedQueue<>(
            Stream.generate(() -> new Pair(from, to)).limit(count).toList());
    Queue<Long> nanos = new ConcurrentLinkedQueue<>();
    long began = System.nanoTime();
    inParallel(
        count,
        () -> {
          try (Pair pair = pairs.remove()) {
            for (int n = 0; System.nanoTime() - began < time.toNanos(); n++) {
              if (n % MESSAGES_PER_TOPIC == 0) {
                pair.changeTopic();
              }
              nanos.add(pair.send(bytes));
            }
          }
          return true;
        });
    double seconds = (System.nanoTime() - began) / 1e9;
    long[] sorted = nanos.stream().mapToLong(Long::longValue).sorted().toArray();
    return String.format(
        Locale.ROOT,
        "%d pairs, %d bytes: %.0f messages a second, p50 %.1f ms, p99 %.1f ms",
        count,
        bytes,
        sorted.length / seconds,
        sorted[sorted.length / 2] / 1e6,
        sorted[sorted.length * 99 / 100] / 1e6);
  }

  private static void costAfter(int history, Running from, Running to) throws Exception {
    String metric = "wcn_relay_store_operations_total";
    try (Pair pair = new Pair(from, to)) {
      pair.changeTopic();
      for (int n = 0; n < history; n++) {
        long _ = pair.send(USUAL_BYTES);
      }
      double operations = -from.metric(metric) - to.metric(metric);
      long bytes = -loopbackBytes();
      for (int n = 0; n < COSTED_MESSAGES; n++) {
        long _ = pair.send(USUAL_BYTES);
      }
      bytes += loopbackBytes();
      operations += from.metric(metric) + to.metric(metric);
      System.out.printf(
          Locale.ROOT,
          "after %d messages, each takes %.2f operations and moves %.1f kB%n",
          history,
          operations / COSTED_MESSAGES,
          bytes / 1e3 / COSTED_MESSAGES);
    }
  }

  private static long loopbackBytes() throws IOException {
    return Long.parseLong(
        Files.readString(Path.of("/sys/class/net/lo/statistics/tx_bytes")).strip());
  }

  private static void inParallel(int count, Callable<Boolean> work) throws Exception {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Boolean> each : threads.invokeAll(Collections.nCopies(count, work))) {
        assertTrue(each.get());
      }
    }
  }

  private static void idleConnections(Running relay) throws Exception {
    long pid = relay.process().pid();
    await("connections stay").until(() -> relay.metric("wcn_app_connections") == 0);
    long heapBefore = liveHeapBytes(pid);
    long residentBefore = residentBytes(pid);
    Queue<RelayPeer> peers = new ConcurrentLinkedQueue<>();
    AtomicInteger left = new AtomicInteger(CONNECTIONS);
    try {
      inParallel(
          CONNECTING_AT_ONCE,
          () -> {
            while (left.getAndDecrement() > 0) {
              RelayPeer peer = new RelayPeer(relay.url());
              peers.add(peer);
              peer.subscribe(newTopic());
            }
            return true;
          });
      assertEquals(CONNECTIONS, relay.metric("wcn_app_connections"));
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
